// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxGaps and maxCauseLength bound what a rollout record stores.
const maxGaps, maxCauseLength = 1000, 200

// gaps collects the places in which the checks may miss mistakes.
type gaps struct {
	list []finding.Gap
	has  map[finding.Gap]bool
	// hiding counts the commands of each input that hide other commands.
	hiding map[finding.Place]int
}

func (g *gaps) add(domain, cause string, rules ...string) {
	if len(rules) == 0 {
		rules = []string{""}
	}
	for _, rule := range rules {
		gap := finding.Gap{Domain: domain, Rule: rule, Cause: text.Cut(cause, maxCauseLength)}
		if !g.has[gap] && len(g.list) <= maxGaps {
			g.has[gap], g.list = true, append(g.list, gap)
		}
	}
}

// noteHiddenCommands records a command behind which the checks cannot see, such as an include. The cause has neither
// the line, which other edits change, nor the words, which may have a password.
func (d *Domain) noteHiddenCommands(at finding.Place) {
	at.Line = 0
	d.gaps.hiding[at]++
	d.gaps.add(d.domain, fmt.Sprintf("%d in %s", d.gaps.hiding[at], at))
}

// Gaps says where the service may have mistakes that are not among the certain findings. Call it after all checks.
func (l *Linter) Gaps() []finding.Gap {
	if l.MayEditFiles {
		l.gaps.add("", "initCmds")
	}
	if l.HasOtherSources {
		l.gaps.add("", "other sources")
	}
	if l.parseCost > l.MaxParseCost {
		l.gaps.add("", finding.Limit, finding.FileSyntax, finding.MissingImport,
			finding.InvalidCertificate, finding.KeyMismatch, finding.CertificateDates)
	}
	if len(l.gaps.list) > maxGaps || l.Report.HasUnlistedWarnings() {
		return []finding.Gap{{Cause: finding.Limit}}
	}
	return slices.Clone(l.gaps.list)
}
