// SPDX-License-Identifier: Apache-2.0

package store

import (
	"encoding/json"
	"os"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

func TestTheForgedRecordFillsEveryField(t *testing.T) {
	text, err := os.ReadFile("../testdata/forged-record.yaml")
	require.NoError(t, err)
	var record rolloutrecord.Record
	require.NoError(t, yaml.Unmarshal(text, &record))
	var cache checkpoint
	require.NoError(t, json.Unmarshal(record.Checkpoint, &cache))
	needs := record.Desired.Needs()
	arranged := *record.Arranged

	for _, part := range []any{record, record.Desired, needs, needs.Entries[0], arranged, cache, cache.Names} {
		for _, field := range reflect.VisibleFields(reflect.TypeOf(part)) {
			isStored := field.IsExported() && field.Tag.Get("json") != "-"
			assert.False(t, isStored && reflect.ValueOf(part).FieldByIndex(field.Index).IsZero(),
				"give %T.%s a foreign value in testdata/forged-record.yaml", part, field.Name)
		}
	}
}
