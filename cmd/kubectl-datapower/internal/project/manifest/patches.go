// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// ServiceKind is the kind of a service.
const ServiceKind = "DataPowerService"

// outputName is a part of the name that kustomize build --output FOLDER gives the file of a service.
const outputName = "_datapowerservice_"

// PatchType says how a file changes a service.
type PatchType int

// The types of patches.
const (
	NoPatch PatchType = iota
	// MergePatch is a part of a service with that service's name.
	MergePatch
	// TargetedPatch does not name its service, so the kustomization must give it a target.
	TargetedPatch
)

// Services returns the names of the services in the files that the layer itself lists as resources.
func (l Layer) Services() (names []string) {
	for _, file := range l.paths(l.Resources) {
		data, _ := os.ReadFile(file) // A folder has no content.
		if !bytes.Contains(data, []byte(ServiceKind)) {
			continue
		}
		for _, d := range definitionsIn(file) {
			if d.kind == ServiceKind {
				names = append(names, d.name)
			}
		}
	}
	return names
}

// PatchTypeOf says whether a file is a patch for one of some services. The output of a build, a copy of a live
// service and the manifest of another service are no patches.
func PatchTypeOf(file string, services []string) PatchType {
	isOutput := strings.Contains(filepath.Base(file), outputName)
	if isOutput || sizeOf(file) > maxManifestBytes {
		return NoPatch
	}
	found := NoPatch
	definitions := definitionsIn(file)
	hasKind := slices.ContainsFunc(definitions, func(d definition) bool { return d.kind != "" })
	if !hasKind && isMalformedService(file) {
		return MergePatch
	}
	for _, d := range definitions {
		_, uid := descend(d.node, "metadata", "uid")
		_, license := descend(d.node, "spec", "license")
		switch isService := d.kind == ServiceKind; {
		case d.kind == v1beta3.KindConfigMap, uid != nil:
			return NoPatch
		case isService && slices.Contains(services, d.name):
			found = MergePatch
		case isService && license == nil, slices.ContainsFunc(d.node.Content, changesSpec):
			found = TargetedPatch
		}
	}
	return found
}

var serviceKindLine = regexp.MustCompile(`(?m)^kind:[\s\p{Zs}]*` + ServiceKind + `\b`)

// isMalformedService reports whether a file without a readable kind is meant to be a service, and is not a template.
func isMalformedService(file string) bool {
	data, _ := os.ReadFile(file) // An unreadable file has no content.
	text, _ := textfile.Decode(data)
	return serviceKindLine.MatchString(text) && !strings.Contains(text, "{{")
}

func definitionsIn(file string) []definition {
	o := origin{source: file}
	o.parse(file)
	return o.definitions
}

// changesSpec reports whether a node is an operation of a JSON patch for a field of a service's spec.
func changesSpec(node *yaml.Node) bool {
	_, op := descend(node, "op")
	_, pointer := descend(node, "path")
	if op == nil || pointer == nil {
		return false
	}
	for field := range reflect.TypeFor[v1beta3.DataPowerServiceSpec]().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if strings.HasPrefix(pointer.Value+"/", "/spec/"+name+"/") {
			return true
		}
	}
	return false
}
