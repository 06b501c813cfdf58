// SPDX-License-Identifier: Apache-2.0

package reasons

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// constants returns the values of the constants of a package in api/ whose names have a prefix.
func constants(t *testing.T, folder, prefix string) sets.Set[string] {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "..", "..", "api", folder, "*.go"))
	require.NoError(t, err)
	declaration, found := regexp.MustCompile(`(?m)^(?:\t|const )`+prefix+`\w+ += "(\w+)"`), sets.New[string]()
	for _, file := range files {
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, match := range declaration.FindAllSubmatch(source, -1) {
			found.Insert(string(match[1]))
		}
	}
	return found
}

func TestEachReasonHasExactlyOneCompleteRow(t *testing.T) {
	c, err := Load()
	require.NoError(t, err)
	// The service's status uses the type of the condition Irreconcilable as a reason.
	service := constants(t, "datapower", "Reason").Insert(datapower.ConditionIrreconcilable)
	assert.ElementsMatch(t, sets.List(service), slices.Collect(maps.Keys(c.Service)))
	assert.ElementsMatch(t, sets.List(constants(t, "datapower", "Warning")), slices.Collect(maps.Keys(c.Warnings)))
	assert.ElementsMatch(t, sets.List(constants(t, "oda", "Reason")), slices.Collect(maps.Keys(c.API)))
	used := sets.New(undo, unknown)
	for _, rows := range []map[string]Row{c.Service, c.Warnings, c.API} {
		for name, row := range rows {
			assert.Regexp(t, `^[A-Z].*\.$`, row.Meaning, name)
			used.Insert(row.Next...)
		}
	}
	assert.Equal(t, sets.List(sets.KeySet(c.Steps)), sets.List(used))
}

func TestEachCommandCanBePasted(t *testing.T) {
	c, err := Load()
	require.NoError(t, err)
	for name, step := range c.Steps {
		assert.NotContains(t, step, Separator, name)
		_, command, hasCommand := strings.Cut(step, "kubectl ")
		if hasCommand {
			assert.Regexp(t, `^[a-z -]+ (NAME|SELECTOR)( [a-z0-9./=-]*[a-z0-9-]| --revision=NUMBER)?$`, command, name)
		}
	}
}

func TestUndoIsOfferedOnce(t *testing.T) {
	steps := NextStep(datapower.ReasonPeeringIncompatible, "")
	assert.Equal(t, steps, UndoFirst(steps))
}
