// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
)

func TestEachReasonIsListedOnceBesideItsNextStep(t *testing.T) {
	c, err := reasons.Load()
	require.NoError(t, err)
	const example = "exits soon after its start. | Read why the container exits: " +
		"`kubectl datapower logs --previous NAME` |"
	assert.Contains(t, table(c, c.Service), example)
	for _, rows := range []map[string]reasons.Row{c.Service, c.Warnings, c.API} {
		text := table(c, rows)
		for name, row := range rows {
			entry := "`" + name + "`: " + row.Meaning
			require.Equal(t, 1, strings.Count(text, entry), name)
			before, after, _ := strings.Cut(text, entry)
			if len(row.Next) == 0 {
				assert.Contains(t, before, "need no action", name)
				continue
			}
			restOfLine, _, _ := strings.Cut(after, "\n")
			assert.Contains(t, restOfLine, " | "+formatStep(c.Text(row))+" |", name)
		}
	}
}
