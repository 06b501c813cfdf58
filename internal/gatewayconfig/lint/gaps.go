// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// cryptoRules are the rules that read the files of keys and certificates.
var cryptoRules = []string{
	finding.InvalidCertificate, finding.KeyMismatch, finding.CertificateDates, finding.EmptyCertificate,
}

// gaps collects the places in which the checks may miss mistakes.
type gaps struct {
	list  []finding.Gap
	has   map[finding.Gap]bool
	limit finding.PerRuleLimit
	// hiding counts the commands of each domain that hide other commands.
	hiding map[string]int
}

// add records a gap for each rule. If a rule has reached its limit, one gap stands for all further gaps of that rule.
func (g *gaps) add(place finding.Gap, rules ...string) {
	for _, rule := range rules {
		gap := place
		gap.Rule = rule
		if !g.has[gap] && !g.limit.Take(rule) {
			gap = finding.Gap{Kind: finding.GapLimit, Rule: rule}
		}
		if !g.has[gap] {
			g.has[gap] = true
			g.list = append(g.list, gap)
		}
	}
}

// noteHiddenCommands records a command behind which the checks cannot see, such as an include. The gap has only the
// number of such commands, because edits change their lines and the names of their ConfigMaps.
func (d *Domain) noteHiddenCommands() { d.gaps.hiding[d.domain]++ }

// noteInclude records unknown commands that run at this point, and that may add or change any object of the domain.
func (d *Domain) noteInclude() {
	d.hasInclude = true
	d.noteHiddenCommands()
	d.listeners.NoteInclude(d.domain)
}

// Gaps says where the service may have mistakes that are not among the certain findings. Call it after all checks.
func (l *Linter) Gaps() []finding.Gap {
	limit := finding.Gap{Kind: finding.GapLimit}
	l.gaps.add(limit, l.Report.Overflowing...)
	if l.parseCost > l.MaxParseCost {
		l.gaps.add(limit, cryptoRules...)
	}
	all := slices.Clone(l.gaps.list)
	for _, domain := range slices.Sorted(maps.Keys(l.gaps.hiding)) {
		all = append(all, finding.Gap{Kind: finding.GapHiddenCommands, Domain: domain, Count: l.gaps.hiding[domain]})
	}
	return all
}
