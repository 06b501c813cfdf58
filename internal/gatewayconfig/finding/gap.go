// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Gap is a part of the inputs in which the checks could not see mistakes, or could not be certain of them. Rollout
// records store it.
type Gap struct {
	// Domain and Rule are empty if the gap affects all domains or all rules.
	Domain string `json:"domain,omitempty"`
	Rule   string `json:"rule,omitempty"`
	// Cause is [Limit], [HiddenCommands], the result of [Doubt], or the URL of an unread file.
	Cause string `json:"cause"`
	// Count is the number of the commands that hide other commands.
	Count int `json:"count,omitempty"`
}

const (
	// HiddenCommands is the cause of a gap if a domain has includes or conditions.
	HiddenCommands = "hidden commands"

	doubtPrefix = "uncertain "
	// maxCauseLength bounds what a rollout record stores.
	maxCauseLength = 200
)

// storedSources are the causes that the editions up to 5 stored for initCmds, and for an image or a volume.
var storedSources = []string{"initCmds", "other sources"}

// Cause returns a text as the cause of a gap.
func Cause(whole string) string { return text.Cut(whole, maxCauseLength) }

// Doubt returns the cause of the gap that a doubtful finding leaves. name is that of the finding's subject. The cause
// has only a hash, because a subject can be a password in the wrong place.
func Doubt(name string) string { return doubtPrefix + doubtHash(name) }

// doubtHash is the hash of the cause that the editions up to 5 stored, which had the name itself.
func doubtHash(name string) string { return datapower.ShortHash(Cause(doubtPrefix + name)) }

// Spot says where a mistake is, and so which gaps can hide the mistake. Rollout records store it.
type Spot struct {
	Rule string `json:"rule,omitempty"`
	// Domain is empty if the mistake belongs to no single domain.
	Domain string `json:"domain,omitempty"`
	// DoubtHash is the hash in the mistake's [Doubt], and FileHash is a hash of [Finding.NamedFile]. An empty hash fits
	// each gap.
	DoubtHash string `json:"doubtHash,omitempty"`
	FileHash  string `json:"fileHash,omitempty"`
}

// SpotOf returns the spot of a finding.
func SpotOf(f Finding) Spot {
	spot := Spot{Rule: f.Rule, Domain: f.Subject.Domain, DoubtHash: doubtHash(f.Subject.Name)}
	if f.NamedFile != "" {
		spot.FileHash = datapower.ShortHash(Cause(f.NamedFile))
	}
	return spot
}

// Hides reports whether the gap can hide a mistake.
func (g Gap) Hides(spot Spot) bool {
	fitsDomain := g.Domain == "" || spot.Domain == "" || g.Domain == spot.Domain
	fitsRule := g.Rule == "" || g.Rule == spot.Rule
	hasCause := func(hash string) bool { return hash == "" || hash == datapower.ShortHash(g.Cause) }
	switch {
	case !fitsDomain || !fitsRule:
		return false
	case g.Cause == Limit:
		return true
	case slices.Contains(storedSources, g.Cause):
		return spot.Rule == UnservedPort // Each other check has left a doubtful finding.
	case g.isOfCommands():
		return spot.Rule != RemovedValue // The search for markers reads every file, whatever the commands do.
	case strings.HasPrefix(g.Cause, doubtPrefix):
		return g.Cause == doubtPrefix+spot.DoubtHash || hasCause(spot.DoubtHash)
	}
	return hasCause(spot.FileHash) // An unread file hides its own mistakes, and those of the files that it imports.
}

// isOfCommands is true for [HiddenCommands]. The editions up to 5 stored one gap for each command, named by its place.
func (g Gap) isOfCommands() bool {
	return g.Rule == "" && g.Cause != Limit && !slices.Contains(storedSources, g.Cause)
}

// Closed returns the gaps of an earlier revision in which a later revision may show old mistakes. A gap that both
// revisions have hides the same mistakes in both, except that any change can shift what a limit hides.
func Closed(earlier, later []Gap) []Gap {
	before := hidingCommands(earlier)
	after := hidingCommands(later)
	return slices.DeleteFunc(slices.Clone(earlier), func(g Gap) bool {
		if g.isOfCommands() {
			return after[g.Domain] >= before[g.Domain]
		}
		return g.Cause != Limit && slices.Contains(later, g)
	})
}

// hidingCommands counts the commands of each domain that hide other commands.
func hidingCommands(gaps []Gap) map[string]int {
	counts := map[string]int{}
	for _, g := range gaps {
		if g.isOfCommands() {
			counts[g.Domain] += max(g.Count, 1)
		}
	}
	return counts
}
