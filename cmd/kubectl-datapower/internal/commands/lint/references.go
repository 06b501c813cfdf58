// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

func isExtra(ref v1beta3.Reference) bool {
	return strings.HasPrefix(ref.Path, "spec.extraVolumes") || strings.HasPrefix(ref.Path, "spec.extraInitContainers")
}

// absentInput reports a ConfigMap that no file has. [Linter.staleReferences] reports one that was only renamed.
func (l *Linter) absentInput(service manifest.Object, ref v1beta3.Reference, all []manifest.Object) {
	if ref.Kind != v1beta3.KindConfigMap || ref.Optional {
		return
	}
	if _, isRenamed := l.findRenamed(service, ref.Kind, ref.Name, all); !isRenamed {
		l.warn(service.Field(ref.Path), finding.MissingObject, "ConfigMap "+ref.Name+
			" is in none of the files, so it was not checked: name its file too, or correct the name")
	}
}

// staleReferences reports the fields of a service or a monitor in which Kustomize has left an old name.
func (l *Linter) staleReferences(object manifest.Object, all []manifest.Object) {
	references := manifest.AllReferences()
	for _, target := range references.NameReference {
		for _, field := range target.FieldSpecs {
			for _, value := range object.Values(field) {
				if renamed, isRenamed := l.findRenamed(object, target.Kind, value.Text, all); isRenamed {
					l.warn(object.Field(value.Field), finding.MissingObject, fmt.Sprintf(
						"Kustomize renames %s %s, but not this reference, %s",
						target.Kind, value.Text, l.whyStale(object, renamed, field)))
				}
			}
		}
	}
	for _, field := range references.Images {
		for _, value := range object.Values(field) {
			l.staleImage(object, field, value)
		}
	}
}

// findRenamed returns the object that a reference would name if Kustomize had not renamed that object.
func (l *Linter) findRenamed(from manifest.Object, kind, name string, all []manifest.Object) (manifest.Object, bool) {
	if _, exists := manifest.Find(all, kind, from.GetNamespace(), name); exists {
		return manifest.Object{}, false
	}
	for _, object := range all {
		if object.GetKind() != kind {
			continue
		}
		earlierNames := object.EarlierNames(l.project.layers)
		if !slices.Contains(earlierNames, name) {
			continue
		}
		// One build may have several environments, of which only some generate the object. So the object does not
		// count if only another environment uses it.
		isOnlyHashed := earlierNames[0] == name && object.IsHashed() && namespaceOf(object) == namespaceOf(from)
		isUsedBy := func(users ...manifest.Object) bool { return strings.Contains(specsOf(users...), object.GetName()) }
		if isOnlyHashed || isUsedBy(from) || !isUsedBy(all...) {
			return object, true
		}
	}
	return manifest.Object{}, false
}

// namespaceOf returns the namespace as Kustomize compares it.
func namespaceOf(object manifest.Object) string { return cmp.Or(object.GetNamespace(), "default") }

// whyStale returns the cause of a stale reference, and the remedy.
func (l *Linter) whyStale(from, renamed manifest.Object, field types.FieldSpec) string {
	kind := renamed.GetKind()
	switch {
	case namespaceOf(from) != namespaceOf(renamed) && from.GetNamespace() == "":
		return fmt.Sprintf("because only the %s has a namespace: remove the namespace from its generator", kind)
	case namespaceOf(from) != namespaceOf(renamed):
		return fmt.Sprintf(`because the %s is not in the namespace %s: set "namespace: %[2]s" in %s`,
			kind, from.GetNamespace(), l.project.kustomizationOf(renamed))
	case !manifest.Configures(l.project.layers, field):
		return l.project.howToConfigure(field, "the fieldSpecs of "+kind)
	}
	return "because the reference and the renaming are in unrelated kustomizations: move both into one kustomization"
}

// staleImage reports an image that the field images of a kustomization should have changed.
func (l *Linter) staleImage(object manifest.Object, field types.FieldSpec, value manifest.Value) {
	name, _, _ := strings.Cut(value.Text, "@")
	if at := strings.LastIndex(name, ":"); at > strings.LastIndex(name, "/") {
		name = name[:at]
	}
	for _, layer := range l.project.layers {
		for _, image := range layer.Images {
			keepsName := image.NewName == "" || image.NewName == name
			isChanged := keepsName && strings.HasSuffix(value.Text, cmp.Or(image.Digest, image.NewTag))
			if image.Name == name && !isChanged && !manifest.Configures(l.project.layers, field) {
				l.warn(object.Field(value.Field), RuleDiscardedSetting, fmt.Sprintf(
					"%s changes the image %s, but not in this field, %s",
					layer.File, name, l.project.howToConfigure(field, "the list images")))
			}
		}
	}
}

// howToConfigure returns the cause and the remedy for a field that no file in configurations lists.
func (p project) howToConfigure(field types.FieldSpec, list string) string {
	file := "name-references.yaml, and list that file under configurations"
	for _, layer := range p.layers {
		for _, listed := range layer.Configurations {
			if filepath.Base(listed) == "name-references.yaml" {
				file = filepath.Join(layer.Folder, listed)
			}
		}
	}
	return fmt.Sprintf("because no configuration lists the field: add {kind: %s, path: %s} to %s in %s",
		field.Kind, field.Path, list, file)
}

// kustomizationOf returns the path of the first kustomization that generates an object.
func (p project) kustomizationOf(object manifest.Object) string {
	names := object.EarlierNames(p.layers)
	generates := func(g manifest.Generator) bool {
		return g.Kind == object.GetKind() && slices.Contains(names, g.Name)
	}
	for _, layer := range p.layers {
		if slices.ContainsFunc(layer.DataGenerators(), generates) {
			return layer.File
		}
	}
	return "its kustomization"
}

// keysOfExtras reports the missing keys of extra containers and volumes, which the assembly does not read.
func (l *Linter) keysOfExtras(
	object manifest.Object, service *v1beta3.DataPowerService, content map[string]gatewayconfig.Objects,
) {
	for _, ref := range v1beta3.AllReferences(service) {
		data, isKnown := content[ref.Kind][ref.Name]
		needsKey := isExtra(ref) && ref.Key != "" && !ref.Optional
		if _, hasKey := data[ref.Key]; isKnown && needsKey && !hasKey {
			l.Error(object.Field(ref.Path), finding.InvalidValue,
				fmt.Sprintf("%s %s has no key %q: add the key, or correct its name", ref.Kind, ref.Name, ref.Key))
		}
	}
}
