// SPDX-License-Identifier: Apache-2.0

package objectstatus

import (
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// LacksDependency reports whether the object refers to an object that does not exist. The gateway does not name the
// missing object.
func (f Finding) LacksDependency() bool { return f.Error == errorNoDependency }

// WithReferences returns the findings with more specific errors. If an object lacks a dependency, and lint finds an
// undefined name in the object's commands, the error gives that name and its line. configMaps has the configuration
// files by ConfigMap and key.
func WithReferences(findings []Finding, domains []v1beta3.Domain, configMaps gatewayconfig.Objects) []Finding {
	findings = slices.Clone(findings)
	for _, domain := range domains {
		needsName := func(f Finding) bool { return f.Domain == domain.Name && f.LacksDependency() }
		if domain.DPApp == nil || !slices.ContainsFunc(findings, needsName) {
			continue
		}
		for _, mistake := range undefinedReferences(domain, configMaps) {
			names := blockNames(configMaps[mistake.Name][mistake.Key], mistake.Line)
			at := slices.IndexFunc(findings, func(f Finding) bool {
				return needsName(f) && slices.Contains(names, f.Name)
			})
			if at >= 0 {
				findings[at].Error = fmt.Sprintf("%s, which ConfigMap %s uses in key %s, line %d",
					mistake.Message, mistake.Name, mistake.Key, mistake.Line)
			}
		}
	}
	return causesFirst(findings)
}

// undefinedReferences lints only the configuration files of one domain, so that no archive is unpacked.
func undefinedReferences(domain v1beta3.Domain, configMaps gatewayconfig.Objects) finding.List {
	filesOnly := v1beta3.Domain{Name: domain.Name, DPApp: &v1beta3.DPApp{Config: domain.DPApp.Config}}
	result := gatewayconfig.Assemble(gatewayconfig.Input{
		Spec: &v1beta3.DataPowerServiceSpec{Domains: []v1beta3.Domain{filesOnly}}, ConfigMaps: configMaps,
		Offline: true,
	})
	return slices.DeleteFunc(result.Findings, func(f finding.Finding) bool {
		return f.Rule != finding.UndefinedObject
	})
}

// blockNames returns the first argument of each command between the last "exit" and a line. One of these arguments is
// the name of the object that the line configures.
func blockNames(file []byte, line int) (names []string) {
	text, _ := textfile.Decode(file) // Lint has decoded the file already.
	for c := range command.All(text) {
		switch {
		case c.Line >= line:
			return names
		case c.Word(0) == "exit":
			names = nil
		default:
			names = append(names, c.Word(1))
		}
	}
	return names
}
