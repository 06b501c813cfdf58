// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAnUndoSaysWhetherItSoaks(t *testing.T) {
	for name, c := range map[string]struct {
		mark                        rolloutrecord.Mark
		hasSoak, isOnTrial, isNoted bool
	}{
		"a return":                  {mark: rolloutrecord.MarkWayBack, hasSoak: true},
		"the undo of a return":      {mark: rolloutrecord.MarkTakenBack, hasSoak: true, isNoted: true},
		"a record without the mark": {hasSoak: true, isNoted: true},
		"a service without a soak":  {mark: rolloutrecord.MarkTakenBack},
		"an edit on trial":          {hasSoak: true, isOnTrial: true},
	} {
		shop := NewShop(t).Deploy("image: two").Promote()
		if c.isOnTrial {
			shop.Deploy("image: three")
		}
		shop.Record.PreviousMark = c.mark
		shop.Record.Policy.Gate = &v1beta3.RolloutGate{AutoPromote: new(!c.hasSoak)}
		u := shop.Terminal(newTerminal)
		require.NoError(t, u.Run("rollout", "undo", "gw", "--yes", rolloutstate.ToPrevious), name)
		assert.Equal(t, c.isNoted, strings.Contains(u.Problem.String(), "This undo soaks"), name)
	}
}
