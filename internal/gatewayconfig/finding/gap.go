// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// GapKind says why the checks could not see a mistake.
type GapKind string

// The kinds of gaps.
const (
	// GapLimit means that the inputs have exceeded a limit of the checks.
	GapLimit GapKind = "Limit"
	// GapDoubt is left by a doubtful finding.
	GapDoubt GapKind = "Doubt"
	// GapUnreadFile hides the mistakes of a file, and those of the files that it imports.
	GapUnreadFile GapKind = "UnreadFile"
	// GapHiddenCommands means that a domain has includes or conditions.
	GapHiddenCommands GapKind = "HiddenCommands"
)

// Gap is a part of the inputs in which the checks could not see mistakes, or could not be certain of them. Rollout
// records store it.
type Gap struct {
	Kind GapKind `json:"kind,omitempty"`
	// Domain and Rule are empty if the gap affects all domains or all rules.
	Domain string `json:"domain,omitempty"`
	Rule   string `json:"rule,omitempty"`
	// Hash identifies the subject of a doubt, or an unread file. A gap has no name, because a subject can be a password
	// in the wrong place.
	Hash string `json:"hash,omitempty"`
	// Count is the number of the commands that hide other commands.
	Count int `json:"count,omitempty"`
	// LegacyCause is what the editions up to 6 stored instead of Kind and Hash. See [Gap.Migrate].
	LegacyCause string `json:"cause,omitempty"`
}

// Doubt returns the gap that a doubtful finding leaves. name is that of the finding's subject.
func Doubt(domain, name string) Gap {
	return Gap{Kind: GapDoubt, Domain: domain, Hash: hashOf(doubtSalt + name)}
}

// UnreadFile returns the gap of a file whose mistakes or imports are unknown.
func UnreadFile(domain, url string) Gap {
	return Gap{Kind: GapUnreadFile, Domain: domain, Hash: hashOf(url)}
}

// Stored hashes depend on these constants.
const doubtSalt, maxHashedLength = "uncertain ", 200

func hashOf(name string) string { return datapower.ShortHash(text.Cut(name, maxHashedLength)) }

// MistakeScope says where a mistake is, and so which gaps can hide the mistake. Rollout records store it.
type MistakeScope struct {
	Rule string `json:"rule,omitempty"`
	// Domain is empty if the mistake belongs to no single domain.
	Domain string `json:"domain,omitempty"`
	// DoubtHash is the hash of the mistake's [Doubt], and FileHash is a hash of [Finding.NamedFile]. An empty hash fits
	// each gap.
	DoubtHash string `json:"doubtHash,omitempty"`
	FileHash  string `json:"fileHash,omitempty"`
}

// ScopeOf returns the scope of a finding.
func ScopeOf(f Finding) MistakeScope {
	scope := MistakeScope{Rule: f.Rule, Domain: f.Subject.Domain, DoubtHash: hashOf(doubtSalt + f.Subject.Name)}
	if f.NamedFile != "" {
		scope.FileHash = hashOf(f.NamedFile)
	}
	return scope
}

// rulesOfFiles find mistakes in the content of a file. Commands that hide other commands excuse none of these mistakes.
var rulesOfFiles = []string{RemovedValue, FileSyntax, MissingImport}

// Hides reports whether the gap can hide a mistake.
func (g Gap) Hides(scope MistakeScope) bool {
	if !fits(g.Domain, scope.Domain) || (g.Rule != "" && g.Rule != scope.Rule) {
		return false
	}
	switch g.Kind {
	case GapLimit:
		return true
	case GapDoubt:
		return fits(g.Hash, scope.DoubtHash)
	case GapUnreadFile:
		return fits(g.Hash, scope.FileHash)
	case GapHiddenCommands:
		return !slices.Contains(rulesOfFiles, scope.Rule)
	}
	return false
}

// fits compares two values, of which an empty one stands for all values.
func fits(a, b string) bool { return a == "" || b == "" || a == b }

// Closed returns the gaps of an earlier revision in which a later revision may show old mistakes. A gap that both
// revisions have hides the same mistakes in both, except that any change can shift what a limit hides.
func Closed(earlier, later []Gap) []Gap {
	before := hidingCommands(earlier)
	after := hidingCommands(later)
	return slices.DeleteFunc(slices.Clone(earlier), func(g Gap) bool {
		if g.Kind == GapHiddenCommands {
			return after[g.Domain] >= before[g.Domain]
		}
		return g.Kind != GapLimit && slices.Contains(later, g)
	})
}

// hidingCommands counts the commands of each domain that hide other commands.
func hidingCommands(gaps []Gap) map[string]int {
	counts := map[string]int{}
	for _, g := range gaps {
		counts[g.Domain] += g.Count
	}
	return counts
}
