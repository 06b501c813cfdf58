// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// This file reads the gaps in the rollout records of releases 0.1.0 to 0.8.0, which have the editions 1 to 6.

// Migrate returns a gap with its kind. edition is the [Edition] that has found the gap.
func (g Gap) Migrate(edition int) Gap {
	const firstWithHashedDoubts = 6
	if g.Kind != "" {
		return g
	}
	cause := g.LegacyCause
	g.LegacyCause = ""
	subject, isDoubt := strings.CutPrefix(cause, doubtSalt)
	switch {
	case cause == "limit":
		g.Kind = GapLimit
	case cause == "initCmds", cause == "other sources": // Each rule but this one has left a gap of its own.
		g.Kind = GapDoubt
		g.Rule = UnservedPort
	case g.Rule == "": // The editions up to 5 stored one gap for each command, named by its place.
		g.Kind = GapHiddenCommands
		g.Count = max(g.Count, 1)
	case isDoubt && edition >= firstWithHashedDoubts:
		g.Kind = GapDoubt
		g.Hash = subject
	case isDoubt:
		g.Kind = GapDoubt
		g.Hash = datapower.ShortHash(cause)
	default:
		g.Kind = GapUnreadFile
		g.Hash = datapower.ShortHash(cause)
	}
	return g
}
