// SPDX-License-Identifier: Apache-2.0

package store

import (
	"encoding/json"
	"errors"
	"os"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/support"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

func TestTheForgedRecordFillsEveryField(t *testing.T) {
	text, err := os.ReadFile("../../testdata/forged-record.yaml")
	require.NoError(t, err)
	var (
		record   rolloutstate.Record
		needs    support.Needs
		arranged support.Arrangement
		cache    checkpoint
	)
	require.NoError(t, yaml.Unmarshal(text, &record))
	require.NoError(t, errors.Join(json.Unmarshal(record.Desired.Support, &needs),
		json.Unmarshal(record.Arranged, &arranged), json.Unmarshal(record.Checkpoint, &cache)))

	for _, part := range []any{record, record.Desired, needs, needs.Entries[0], arranged, cache, cache.Names} {
		for _, field := range reflect.VisibleFields(reflect.TypeOf(part)) {
			isStored := field.IsExported() && field.Tag.Get("json") != "-"
			assert.False(t, isStored && reflect.ValueOf(part).FieldByIndex(field.Index).IsZero(),
				"give %T.%s a foreign value in testdata/forged-record.yaml", part, field.Name)
		}
	}
}
