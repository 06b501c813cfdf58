// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// This file finds an overlay that sets the backend of a gateway service (mpgw) under a wrong name. DataPower then
// creates a second object without a handler, and the real service keeps the backend of the base.

// opensGateway captures the name in the command that opens a gateway service.
var opensGateway = regexp.MustCompile(`mpgw[ \t]+"?([\w.-]+)`)

// reportMisnamedGateways warns of each gateway service whose backend an overlay's file sets, although no other file of
// the domain has that service.
func (l *Linter) reportMisnamedGateways(file finding.Place, domain v1beta3.Domain, in *inputs) {
	const maxShown = 5
	data := in.content[file.Kind][file.Name][file.Key]
	definesService := bytes.Contains(data, []byte("front-protocol"))
	if definesService || in.isIncomplete || !opensGateway.Match(data) {
		return
	}
	existing := in.gatewaysBeside(file, domain)
	objects := objectsIn(data)
	for _, object := range slices.Sorted(maps.Keys(objects)) {
		backend := objects[object]["backend-url"]
		isNew := strings.HasPrefix(object, "mpgw ") && !slices.Contains(existing, object)
		isMisnamed := isNew && len(backend) > 0 && len(existing) > 0
		if !isMisnamed || in.mayLoadObjects(domain) {
			continue
		}
		l.warn(in.position(file.WithLine(backend[0].at.Line)), RuleDiscardedSetting, fmt.Sprintf(
			"the setting backend-url has no effect, because %.200s is a new object without a front-protocol: "+
				"correct the name; the domain has %s", object, strings.Join(text.First(existing, maxShown), ", ")))
	}
}

// gatewaysBeside returns the gateway services in the other files of a domain, in the spelling of [objectOf].
func (in *inputs) gatewaysBeside(file finding.Place, domain v1beta3.Domain) (objects []string) {
	for at, data := range in.keysOf(domain.DPApp.Config) {
		if at == file {
			continue
		}
		for _, content := range in.filesOf(at, data) {
			for _, match := range opensGateway.FindAllSubmatch(content, -1) {
				objects = append(objects, "mpgw "+command.Quote(string(match[1])))
			}
		}
	}
	slices.Sort(objects)
	return slices.Compact(objects)
}

// mayLoadObjects reports whether a domain may have objects that its files of commands do not show.
func (in *inputs) mayLoadObjects(domain v1beta3.Domain) bool {
	for at, data := range in.keysOf(domain.DPApp.Config) {
		if slices.ContainsFunc(in.filesOf(at, data), loadsObjects) {
			return true
		}
	}
	return false
}
