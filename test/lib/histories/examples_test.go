// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// The tests of fieldclass make sure that its table has exactly the fields of the spec.
func TestEveryFieldOfTheSpecHasAnExample(t *testing.T) {
	assert.ElementsMatch(t, slices.Collect(maps.Keys(fieldclass.Spec)), slices.Collect(maps.Keys(histories.Examples)),
		"give each field of the spec one entry in Examples")
	for field, example := range histories.Examples {
		assert.NotEmpty(t, example.Value, field)
		assert.True(t, example.KeepsPods || fieldclass.Spec[field] != fieldclass.Operation, "%s replaces pods", field)
	}
}

// The explorer shows for each example whether it replaces pods.
func TestTheUsersPartHasExactlyTheFieldsThatReplacePods(t *testing.T) {
	for field, example := range histories.Examples {
		isIgnored := assert.ObjectsAreEqual(fieldclass.PodFields(nil), fieldclass.PodFields(map[string]any{field: 1}))
		assert.Equal(t, example.KeepsPods, isIgnored, field)
	}
}

func TestTheGeneratorChangesEveryField(t *testing.T) {
	changed := map[string]bool{}
	for seed := range uint64(2 * seeds) {
		for _, event := range histories.Generate(seed).Events {
			if event.Kind == histories.Field {
				changed[event.Subject] = true
			}
		}
	}
	assert.Len(t, changed, len(histories.Examples))
}
