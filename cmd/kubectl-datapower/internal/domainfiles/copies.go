// SPDX-License-Identifier: Apache-2.0

package domainfiles

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
)

// copiesInOverlays returns the files beside an overlay's kustomization that have the name of an applied file of a base.
// If the overlay forgets to list such a copy, its environment silently gets the original.
func copiesInOverlays(folder string, originals []File) (copies []File) {
	isOriginal := map[string]bool{}
	for _, file := range originals {
		isOriginal[file.Path()] = true
	}
	for _, overlay := range manifest.Layers(folder) {
		inherited := inheritedKeys(overlay, isOriginal)
		entries, _ := os.ReadDir(overlay.Folder) // An unreadable folder has no files.
		for _, entry := range entries {
			if configMaps := inherited[entry.Name()]; len(configMaps) > 0 && !entry.IsDir() {
				copies = append(copies, File{layer: &overlay, name: entry.Name(), originalIn: configMaps})
			}
		}
	}
	return copies
}

// inheritedKeys returns the ConfigMaps of an overlay's bases by their keys. Only keys from the given paths count.
func inheritedKeys(overlay manifest.Layer, paths map[string]bool) map[string][]manifest.Generator {
	configMaps := map[string][]manifest.Generator{}
	isOverlay := func(layer manifest.Layer) bool { return layer.Folder == overlay.Folder }
	for _, base := range slices.DeleteFunc(manifest.Layers(overlay.Folder), isOverlay) {
		for _, generator := range base.DataGenerators() {
			for _, key := range generator.Keys {
				if generator.Kind == v1beta3.KindConfigMap && paths[key.Path] {
					configMaps[key.Key] = append(configMaps[key.Key], generator)
				}
			}
		}
	}
	return configMaps
}

// howToReplace returns the step that applies an overlay's copy. If several ConfigMaps have a file of that name, the
// user must choose one.
func (f File) howToReplace() string {
	var lines []string
	for _, configMap := range f.originalIn {
		namespace := ""
		if configMap.Namespace != "" {
			namespace = fmt.Sprintf(", namespace: '%s'", configMap.Namespace)
		}
		line := fmt.Sprintf(`"- {name: %s%s, behavior: merge, files: [%s]}"`, configMap.Name, namespace, f.name)
		lines = append(lines, line)
	}
	return fmt.Sprintf("add the line %s to configMapGenerator in %s", strings.Join(lines, " or "), f.layer.File)
}
