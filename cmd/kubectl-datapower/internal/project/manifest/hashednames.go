// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// nameHash matches the suffix that Kustomize derives from the content of a generated object.
var nameHash = regexp.MustCompile(`-[245-9bcdfghkmt]{10}$`)

// Predecessor returns the ConfigMap of a service whose name differs from name only in Kustomize's hash. It returns name
// if the service uses that name, or has no such ConfigMap.
func Predecessor(service *v1beta3.DataPowerService, name string) string {
	found := name
	for _, ref := range v1beta3.References(service) {
		switch {
		case ref.Kind != v1beta3.KindConfigMap:
		case ref.Name == name:
			return name
		case nameHash.ReplaceAllString(ref.Name, "") == nameHash.ReplaceAllString(name, ""):
			found = ref.Name
		}
	}
	return found
}

// CutHash returns a name without Kustomize's hash, and whether the name has one.
func CutHash(name string) (stem string, isHashed bool) {
	stem = nameHash.ReplaceAllString(name, "")
	return stem, stem != name
}

// IsHashed reports whether Kustomize has derived the end of an object's name from the object's content.
func (o Object) IsHashed() bool { return nameHash.MatchString(o.GetName()) }

// EarlierNames returns the names that an object had before Kustomize added a hash, and the prefixes and suffixes of
// some layers. The name that the user wrote is the last one.
func (o Object) EarlierNames(layers []Layer) []string {
	names := []string{o.GetName(), nameHash.ReplaceAllString(o.GetName(), "")}
	for _, layer := range slices.Backward(layers) {
		name := strings.TrimPrefix(names[len(names)-1], layer.NamePrefix)
		names = append(names, strings.TrimSuffix(name, layer.NameSuffix))
	}
	return slices.Compact(names)[1:]
}
