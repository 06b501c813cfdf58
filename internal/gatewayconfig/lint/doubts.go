// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// mistakef reports a mistake with which the gateway still starts. f.Certain is false if the inputs cannot prove it.
// The table of rules gives the severity, unless a doubtful finding has one already.
func (l *Linter) mistakef(f finding.Finding, format string, args ...any) {
	traits := finding.TraitsOf(f.Rule)
	switch {
	case !f.Certain:
		f.Severity = cmp.Or(f.Severity, traits.Doubtful)
		l.gaps.add(finding.Doubt(f.Subject.Domain, f.Subject.Name), f.Rule)
	case l.Strict:
		f.Severity = traits.Certain
	default:
		f.Severity = finding.Warning
	}
	l.Report.Addf(f, format, args...)
}

var (
	// gatewayFolder matches a part of the path of each folder that the gateway reads.
	gatewayFolder = regexp.MustCompile(`(?i)/opt/ibm|drouter|root/secure|certs\b|\b(config|local)\b`)
	// scriptCall matches a program that runs other programs, or a command that begins with a path or a variable.
	scriptCall = regexp.MustCompile(`\b(sh|bash|dash|source|eval|exec|xargs|find|node|perl|python[\d.]*)\b|` +
		`(^|[;&|({\n` + "`" + `]|(!|\b(` + beforeCommand + `))\s)\s*(\w+=\S*\s+)*["']?([.$]|[\w.-]*/)`)
)

// beforeCommand matches the words of a shell that a command follows.
const beforeCommand = `if|then|else|while|until|do|env|sudo|nohup|time|timeout\s+\S+|command`

// MayEditFiles reports whether initCmds may change the files before the gateway reads them. That is the case if a
// command names a folder of the gateway, or runs a script. programs are the names of the files of spec.extraExe.
func MayEditFiles(spec *v1beta3.DataPowerServiceSpec, programs []string) bool {
	return slices.ContainsFunc(spec.InitCmds, func(line string) bool {
		runsProgram := slices.ContainsFunc(programs, func(name string) bool { return strings.Contains(line, name) })
		return runsProgram || gatewayFolder.MatchString(line) || scriptCall.MatchString(line)
	})
}

// noteVisibleDomains records the domains whose local: the domain of a statement may read.
func (l *Linter) noteVisibleDomains(s command.Statement) {
	const maxVisible = 100 // This bounds the work for each missing file.
	for _, c := range s.Settings {
		if name := s.Word(1); s.Is("domain") && c.Word(0) == "visible-domain" && len(l.visible[name]) < maxVisible {
			l.visible[name] = append(l.visible[name], c.Word(1))
		}
	}
}
