// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// maxManifestBytes is enough for all inputs of a service as Base64.
const maxManifestBytes = 64 << 20

// Layer is one kustomization of a build, such as a base or an overlay.
type Layer struct {
	types.Kustomization
	// Folder has the kustomization, and File is the kustomization's path.
	Folder, File string
}

// Generator makes a ConfigMap or a Secret.
type Generator struct {
	types.GeneratorArgs
	Kind string
	// Keys are the keys that come from files.
	Keys []KeyFile
}

// KeyFile is a key of a [Generator], and the path of the key's file.
type KeyFile struct{ Key, Path string }

// ReadLayer reads the kustomization of a folder. An invalid kustomization is empty, and [Read] reports its mistake.
func ReadLayer(folder string) (layer Layer, exists bool) {
	layer = Layer{Folder: folder, File: kustomizationIn(folder)}
	data, err := os.ReadFile(layer.File)
	if err == nil && layer.Unmarshal(data) == nil {
		layer.FixKustomization()
	}
	return layer, layer.File != ""
}

// Layers returns the local kustomizations that a folder builds on, and then the folder's own kustomization. It reads no
// other file.
func Layers(folder string) []Layer {
	return layersOf(folder, func(l Layer) []string { return l.paths(l.Resources, l.Components) })
}

// layersWithPlugins is like [Layers], and also has the kustomizations that configure plugins.
func layersWithPlugins(folder string) []Layer {
	return layersOf(folder, func(l Layer) []string { return l.paths(l.Resources, l.Components, l.plugins()) })
}

func layersOf(folder string, listed func(Layer) []string) (layers []Layer) {
	seen := map[string]bool{}
	var visit func(folder string)
	visit = func(folder string) {
		layer, exists := ReadLayer(folder)
		if !exists || seen[RealPath(folder)] {
			return
		}
		seen[RealPath(folder)] = true
		for _, resource := range listed(layer) {
			visit(resource)
		}
		layers = append(layers, layer)
	}
	visit(folder)
	return layers
}

// IsComponent reports whether the layer changes the objects of the kustomization that lists it.
func (l Layer) IsComponent() bool { return l.Kind == types.ComponentKind }

// Depth orders the layers of a build from the general to the specific. A base has the depth 0. An overlay follows all
// layers that it builds on, and its components come between those layers and the overlay.
func (l Layer) Depth(build string) int {
	if !l.IsComponent() {
		bases := len(slices.DeleteFunc(Layers(l.Folder), Layer.IsComponent)) - 1
		return 2 * bases
	}
	isOwn := func(other Layer) bool { return RealPath(other.Folder) == RealPath(l.Folder) }
	for _, user := range Layers(build) { // The first layer that has the component is the one that lists it.
		if !user.IsComponent() && slices.ContainsFunc(Layers(user.Folder), isOwn) {
			return max(1, user.Depth(build)-1)
		}
	}
	return 1
}

// RealPath returns the same path for all names of a file.
func RealPath(name string) string {
	if absolute, err := filepath.Abs(name); err == nil {
		name = absolute
	}
	if target, err := filepath.EvalSymlinks(name); err == nil {
		return target
	}
	return name
}

// Folders returns a path and, if it is a kustomization, the local ones that it builds on.
func Folders(source string) (folders []string) {
	if !IsKustomization(source) {
		return []string{source}
	}
	for _, layer := range Layers(source) {
		folders = append(folders, layer.Folder)
	}
	return folders
}

func (l Layer) path(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(l.Folder, name)
}

func (l Layer) paths(lists ...[]string) (paths []string) {
	for _, name := range slices.Concat(lists...) {
		if name != "" {
			paths = append(paths, l.path(name))
		}
	}
	return paths
}

// DataGenerators returns the generators of ConfigMaps and Secrets.
func (l Layer) DataGenerators() (generators []Generator) {
	add := func(kind string, args types.GeneratorArgs) {
		generator := Generator{GeneratorArgs: args, Kind: kind}
		for _, source := range args.FileSources {
			key, name, named := strings.Cut(source, "=")
			if !named {
				key = path.Base(source)
				name = source
			}
			generator.Keys = append(generator.Keys, KeyFile{Key: key, Path: l.path(name)})
		}
		generators = append(generators, generator)
	}
	for _, generator := range l.ConfigMapGenerator {
		add(v1beta3.KindConfigMap, generator.GeneratorArgs)
	}
	for _, generator := range l.SecretGenerator {
		add(v1beta3.KindSecret, generator.GeneratorArgs)
	}
	return generators
}

// Files returns the paths of all files and folders that the kustomization lists.
func (l Layer) Files() []string {
	files := l.paths(l.entries())
	for _, generator := range l.DataGenerators() {
		files = append(files, l.filesOf(generator)...)
	}
	return files
}

// entries returns what the kustomization lists outside of its generators. An entry can also be a URL or inline YAML.
func (l Layer) entries() []string {
	entries := slices.Concat(l.Resources, l.Components, l.Configurations, l.Crds, l.plugins())
	for _, patch := range l.patches() {
		entries = append(entries, patch.Path)
	}
	for _, replacement := range l.Replacements {
		entries = append(entries, replacement.Path)
	}
	return entries
}

// plugins returns the entries that configure plugins. Each is a file, a folder or inline YAML.
func (l Layer) plugins() []string { return slices.Concat(l.Generators, l.Transformers, l.Validators) }

// FilesOfPlugins returns the paths that the configurations of plugins may name, such as a PatchTransformer's patch.
func (l Layer) FilesOfPlugins() []string {
	texts := l.plugins() // An entry can itself be the configuration.
	for _, entry := range l.paths(l.plugins()) {
		sources := []string{entry}
		for _, layer := range Layers(entry) {
			sources = append(sources, layer.paths(layer.Resources)...)
		}
		for _, source := range sources {
			data, _ := os.ReadFile(source) // A folder has no content.
			texts = append(texts, string(data))
		}
	}
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`"'=,[]{}`, r) }
	return l.paths(strings.FieldsFunc(strings.Join(texts, " "), isSeparator))
}

func (l Layer) filesOf(generator Generator) []string {
	files := l.paths(generator.EnvSources)
	for _, key := range generator.Keys {
		files = append(files, key.Path)
	}
	return files
}

func (l Layer) patches() []types.Patch {
	patches := slices.Concat(l.Patches, l.PatchesJson6902)
	for _, patch := range l.PatchesStrategicMerge {
		patches = append(patches, types.Patch{Path: string(patch)})
	}
	return patches
}

// changesValues reports whether the layer can change more of its objects than their names and metadata.
func (l Layer) changesValues() bool {
	overrides := func(g Generator) bool { return g.Behavior != "" }
	changes := len(l.patches()) + len(l.Replacements) + len(l.Transformers) + len(l.Replicas) + len(l.Images)
	return changes > 0 || slices.ContainsFunc(l.DataGenerators(), overrides)
}

// SizeError names a file that is too large.
type SizeError struct{ File, Problem string }

func (e SizeError) Error() string { return e.File + ": " + e.Problem }

// Oversized returns the files of a kustomization that cannot be applied because of their size. It does not read these
// files. Call it before a build, because Kustomize needs many times the size of its files in memory.
func Oversized(folder string) (found []SizeError) {
	layers := layersWithPlugins(folder)
	for i, layer := range layers {
		for _, generator := range layer.DataGenerators() {
			if !isOverridden(generator, layers[i+1:]) {
				found = append(found, layer.oversizedIn(generator)...)
			}
		}
		for _, file := range layer.Files() {
			isReported := slices.ContainsFunc(found, func(e SizeError) bool { return e.File == file })
			if !isReported && sizeOf(file) > maxManifestBytes {
				problem := fmt.Sprintf("this manifest is larger than %d MiB: split it", maxManifestBytes>>20)
				found = append(found, SizeError{file, problem})
			}
		}
	}
	return found
}

// isOverridden reports whether an overlay replaces a generator, or a file of the generator.
func isOverridden(base Generator, overlays []Layer) bool {
	isKeyOfBase := func(key KeyFile) bool {
		return slices.ContainsFunc(base.Keys, func(own KeyFile) bool { return own.Key == key.Key })
	}
	overrides := func(g Generator) bool {
		replacesFile := g.Behavior == "merge" && slices.ContainsFunc(g.Keys, isKeyOfBase)
		isSame := g.Kind == base.Kind && g.Name == base.Name
		return isSame && (g.Behavior == "replace" || replacesFile)
	}
	hasOverride := func(l Layer) bool { return slices.ContainsFunc(l.DataGenerators(), overrides) }
	return slices.ContainsFunc(overlays, hasOverride)
}

func (l Layer) oversizedIn(generator Generator) (found []SizeError) {
	var total int64
	for _, file := range l.filesOf(generator) {
		size := sizeOf(file)
		total += size
		if size > corev1.MaxSecretSize {
			found = append(found, SizeError{file, fmt.Sprintf("this file is larger than the 1 MiB that a %s can hold: "+
				"split the file, pack it into an archive, or move it into your own image", generator.Kind)})
		}
	}
	if len(found) == 0 && total > corev1.MaxSecretSize {
		return []SizeError{{l.File, generator.Kind + " " + generator.Name + " is larger than 1 MiB: split it"}}
	}
	return found
}

// sizeOf returns 0 for a missing file, which Kustomize reports.
func sizeOf(file string) int64 {
	info, err := os.Stat(file)
	if err != nil {
		return 0
	}
	return info.Size()
}
