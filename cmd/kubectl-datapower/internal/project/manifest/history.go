// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"slices"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// This file follows the generators of ConfigMaps through a build, because the result of a build does not show the files
// that a later layer has replaced. Kustomize applies the resources of a layer first, then its generators, and then its
// components.

// GeneratedFile is a file that a layer lists for a ConfigMap.
type GeneratedFile struct {
	KeyFile
	Layer Layer
	// IsOfOverlay is true if the layer is an overlay or a component.
	IsOfOverlay bool
	// DroppedBy is the later layer that has replaced the whole ConfigMap, or nil.
	DroppedBy *Layer
}

// history has all files that the layers have listed for one ConfigMap.
type history struct {
	// names has each name that the ConfigMap has had. The last one is the present name, without the hash.
	names     []string
	namespace string
	files     []GeneratedFile
}

// accumulation is the state of a build after some layers.
type accumulation struct {
	configMaps []*history
	hasService bool
}

// History returns the files that the layers have listed for a generated ConfigMap, in Kustomize's order. The files that
// a later layer has replaced are among them. It returns nothing if a patch or a plugin has renamed the ConfigMap.
func (o Object) History() []GeneratedFile {
	if o.origin.built == nil {
		o.origin.built = &accumulation{}
		o.origin.built.apply(o.origin.source)
	}
	name := nameHash.ReplaceAllString(o.GetName(), "")
	for _, h := range o.origin.built.configMaps {
		if h.name() == name && h.namespace == o.GetNamespace() {
			return h.files
		}
	}
	return nil
}

func (h *history) name() string { return h.names[len(h.names)-1] }

// apply adds the kustomization of a folder. Kustomize must have built the folder, so that the layers have no cycle.
func (a *accumulation) apply(folder string) {
	layer, exists := ReadLayer(folder)
	if !exists {
		return
	}
	for _, resource := range layer.paths(layer.Resources) {
		var base accumulation
		base.apply(resource)
		a.configMaps = append(a.configMaps, base.configMaps...)
		a.hasService = a.hasService || base.hasService
	}
	for _, generator := range layer.DataGenerators() {
		if generator.Kind == v1beta3.KindConfigMap {
			a.generate(layer, generator)
		}
	}
	a.hasService = a.hasService || len(layer.Services()) > 0
	for _, component := range layer.paths(layer.Components) {
		a.apply(component)
	}
	for _, h := range a.configMaps {
		h.names = append(h.names, layer.NamePrefix+h.name()+layer.NameSuffix)
		h.namespace = cmp.Or(layer.Namespace, h.namespace)
	}
}

func (a *accumulation) generate(layer Layer, generator Generator) {
	behavior := types.NewGenerationBehavior(generator.Behavior)
	changesBase := behavior == types.BehaviorMerge || behavior == types.BehaviorReplace
	var target *history
	if changesBase {
		target = a.find(generator)
	}
	if target == nil {
		target = &history{names: []string{generator.Name}, namespace: generator.Namespace}
		a.configMaps = append(a.configMaps, target)
	}
	if behavior == types.BehaviorReplace {
		for i, file := range target.files {
			target.files[i].DroppedBy = cmp.Or(file.DroppedBy, &layer)
		}
	}
	isOfOverlay := a.hasService || changesBase || layer.IsComponent()
	for _, key := range generator.Keys {
		target.files = append(target.files, GeneratedFile{KeyFile: key, Layer: layer, IsOfOverlay: isOfOverlay})
	}
}

// find returns the ConfigMap that a generator changes. It returns nil unless exactly one ConfigMap fits.
func (a *accumulation) find(generator Generator) *history {
	fitting := slices.DeleteFunc(slices.Clone(a.configMaps), func(h *history) bool {
		return !slices.Contains(h.names, generator.Name)
	})
	if len(fitting) > 1 {
		fitting = slices.DeleteFunc(fitting, func(h *history) bool { return h.namespace != generator.Namespace })
	}
	if len(fitting) != 1 {
		return nil
	}
	return fitting[0]
}
