// SPDX-License-Identifier: Apache-2.0

package domainfiles

import (
	"os"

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
	configMapOfKey := map[string]string{}
	for _, layer := range manifest.Layers(folder) { // A base comes before its overlays.
		entries, _ := os.ReadDir(layer.Folder) // An unreadable folder has no files.
		for _, entry := range entries {
			if configMap := configMapOfKey[entry.Name()]; configMap != "" && !entry.IsDir() {
				copies = append(copies, File{layer: &layer, name: entry.Name(), replaces: configMap})
			}
		}
		for _, generator := range layer.DataGenerators() {
			for _, key := range generator.Keys {
				if generator.Kind == v1beta3.KindConfigMap && isOriginal[key.Path] {
					configMapOfKey[key.Key] = generator.Name
				}
			}
		}
	}
	return copies
}
