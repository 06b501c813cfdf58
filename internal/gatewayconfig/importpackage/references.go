// SPDX-License-Identifier: Apache-2.0

package importpackage

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// Reference names an object that another object of an export needs.
type Reference struct{ Class, Name string }

// Title returns the class and the name, like [objectexport.Element.Title].
func (r Reference) Title() string { return r.Class + " " + r.Name }

// providedClasses have objects that come from the spec or the firmware, or that belong to the domain default.
var providedClasses = []string{"", "User", "Domain", "LogLabel", "HostAlias", "AccessControlList", "GeneratedPolicy"}

// builtInSLMActions are in each domain that a gateway has saved.
var builtInSLMActions = []string{"notify", "shape", "throttle"}

// References returns the objects that the domain must define for an object. A disabled object needs none.
func References(object *objectexport.Element) []Reference {
	if object.Disabled() {
		return nil
	}
	var all []Reference
	for _, value := range object.Values {
		r := Reference{value.Attribute("class"), value.Text}
		if !r.isProvided() {
			all = append(all, r)
		}
	}
	return all
}

func (r Reference) isProvided() bool {
	isBuiltInAction := r.Class == "SLMAction" && slices.Contains(builtInSLMActions, r.Name)
	return isBuiltInAction || slices.Contains(providedClasses, r.Class) || command.IsFirmwareName(r.Name)
}
