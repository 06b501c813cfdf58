// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"
)

// This file finds the patches whose target selects nothing, which Kustomize skips without a message. Kustomize itself
// gives the answer: the layer is built again, with a patch that fails for each selected object.

// failingPatch fails for every object.
const failingPatch = `[{"op": "test", "path": "/kind", "value": "no kind"}]`

// IdlePatches returns the positions of the layer's patches that are meant for a service, but select no object.
// Kustomize must have built the layer.
func (l Layer) IdlePatches() (idle []Position) {
	hasTarget := func(p types.Patch) bool { return p.Target != nil }
	if !slices.ContainsFunc(l.patches(), hasTarget) {
		return nil
	}
	layers := Layers(l.Folder)
	if slices.ContainsFunc(layers, Layer.hasRemoteBase) { // Another build would download that base again.
		return nil
	}
	var services []string
	for _, layer := range layers {
		services = append(services, layer.Services()...)
	}
	selects := map[types.Selector]bool{}
	for i, patch := range slices.Concat(l.Patches, l.PatchesJson6902) {
		if !l.mayMissService(patch, services) || selects[*patch.Target] {
			continue
		}
		if l.withFailingPatch(i).buildsWithoutData(layers) {
			idle = append(idle, l.positionOfPatch(i))
		} else {
			selects[*patch.Target] = true
		}
	}
	return idle
}

func (l Layer) hasRemoteBase() bool {
	return slices.ContainsFunc(slices.Concat(l.Resources, l.Components), notAPath.MatchString)
}

// mayMissService reports whether a patch is meant for one of some services, and has a target that needs a check.
func (l Layer) mayMissService(patch types.Patch, services []string) bool {
	if patch.Target == nil || len(services) == 0 {
		return false
	}
	conditions := *patch.Target
	if conditions.Kind == ServiceKind {
		conditions.Kind = ""
	}
	if slices.Contains(services, conditions.Name) { // A target always selects an object by its original name.
		conditions.Name = ""
	}
	switch {
	case conditions == types.Selector{}:
		return false
	case patch.Target.Kind == "":
		return patch.Path != "" && PatchTypeOf(l.path(patch.Path), services) != NoPatch
	}
	return strings.EqualFold(patch.Target.Kind, ServiceKind)
}

// withFailingPatch replaces the content of one patch. The index counts patches, and then patchesJson6902.
func (l Layer) withFailingPatch(index int) Layer {
	all := slices.Concat(l.Patches, l.PatchesJson6902)
	all[index] = types.Patch{Target: all[index].Target, Patch: failingPatch}
	count := len(l.Patches)
	l.Patches = all[:count]
	l.PatchesJson6902 = all[count:]
	return l
}

// positionOfPatch returns the line of a patch's target. The index is that of [Layer.withFailingPatch].
func (l Layer) positionOfPatch(index int) Position {
	list := "patches"
	if index >= len(l.Patches) {
		list = "patchesJson6902"
		index -= len(l.Patches)
	}
	at := Position{File: l.File}
	for _, d := range definitionsIn(l.File) {
		line, _ := descend(d.node, list, strconv.Itoa(index), "target")
		at.Line = cmp.Or(at.Line, line)
	}
	return at
}

// buildsWithoutData reports whether Kustomize can build the layer as it is in memory. The files of the generators count
// as empty, because they take most of the time.
func (l Layer) buildsWithoutData(layers []Layer) bool {
	kustomization, err := yaml.Marshal(l.Kustomization)
	if err != nil {
		return false
	}
	files := editedFiles{FileSystem: filesys.MakeFsOnDisk(), edits: map[string][]byte{RealPath(l.File): kustomization}}
	for _, layer := range layers {
		for _, generator := range layer.DataGenerators() {
			for _, key := range generator.Keys {
				files.edits[RealPath(key.Path)] = nil
			}
		}
	}
	_, err = kustomize(files, l.Folder)
	return err == nil
}

// editedFiles shows the disk with another content for some files.
type editedFiles struct {
	filesys.FileSystem
	// edits has that content by [RealPath].
	edits map[string][]byte
}

// ReadFile prefers the edited content.
func (f editedFiles) ReadFile(path string) ([]byte, error) {
	if content, isEdited := f.edits[RealPath(path)]; isEdited {
		return content, nil
	}
	return f.FileSystem.ReadFile(path)
}
