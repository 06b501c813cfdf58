// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"iter"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// This file finds the commands that switch to a domain which the service lacks. No record shows what a gateway does
// with the rest of such a file, so the operator has no such rule.

// reportSwitches warns of each command of a domain that switches to a missing domain.
func (l *Linter) reportSwitches(domain v1beta3.Domain, spec v1beta3.DataPowerServiceSpec, in *inputs) {
	var hasDomain func(name string) bool
	reported := 0
	for at, c := range in.commandsOf(domain) {
		target := switchTarget(c)
		if target == "" {
			continue
		}
		if hasDomain == nil {
			hasDomain = in.domainTest(spec)
		}
		if hasDomain(target) || reported == finding.MaxListed {
			continue
		}
		reported++
		l.warn(in.position(at), RuleMisplacedFile, fmt.Sprintf(
			"the command switches from the domain %s to the domain %.200q, which the service lacks: "+
				"remove the command, or add that domain to spec.domains and move the file there", domain.Name, target))
	}
}

// switchTarget returns the domain of "switch [domain] NAME", whose first two words may be abbreviated. It returns ""
// for any other command.
func switchTarget(c command.Command) string {
	abbreviates := func(word, full string) bool { return strings.HasPrefix(full, strings.ToLower(word)) }
	switch {
	case len(c.Word(0)) < len("sw") || !abbreviates(c.Word(0), "switch"):
		return ""
	case len(c.Words) > 2 && abbreviates(c.Word(1), "domain"):
		return c.Word(2)
	case strings.EqualFold(c.Word(1), "domain"): // The gateway asks for the name.
		return ""
	}
	return c.Word(1)
}

// domainTest returns a function that reports whether the gateways may have a domain. Commands can create domains too.
func (in *inputs) domainTest(spec v1beta3.DataPowerServiceSpec) func(name string) bool {
	known := map[string]bool{command.DefaultDomain: true}
	mayHaveOthers := spec.Image != ""
	for _, domain := range spec.Domains {
		known[domain.Name] = true
		if domain.Name != command.DefaultDomain || domain.DPApp == nil {
			continue
		}
		mayHaveOthers = mayHaveOthers || !in.hasAllFilesOf(domain) || in.mayLoadObjects(domain)
		for _, c := range in.commandsOf(domain) {
			if c.Word(0) == "domain" {
				known[c.Word(1)] = true
			}
		}
	}
	return func(name string) bool { return mayHaveOthers || known[name] }
}

// commandsOf yields the commands in dpApp.config of a domain, each with its place.
func (in *inputs) commandsOf(domain v1beta3.Domain) iter.Seq2[finding.Place, command.Command] {
	return func(yield func(finding.Place, command.Command) bool) {
		for at, data := range in.keysOf(domain.DPApp.Config) {
			text, _ := textfile.Decode(data) // Assemble reports a file that is not text.
			for c := range command.All(text) {
				if !yield(at.WithLine(c.Line), c) {
					return
				}
			}
		}
	}
}
