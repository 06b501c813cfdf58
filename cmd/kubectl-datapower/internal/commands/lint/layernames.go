// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// This file names the files of commands of overlays and components. Each layer needs a name of its own, because a file
// replaces an earlier file of the same name. The files of a ConfigMap run in the order of their names.

// maxLayerNumber is the last number whose name sorts in the order of the numbers.
const maxLayerNumber = 9

// layerFile matches the names that the manual gives to the files of layers.
var layerFile = regexp.MustCompile(`^(environment|layer\d.*)\.cfg$`)

// layerFileAfter returns a name such as layer1-prod.cfg that sorts after a key. depth is the [manifest.Layer.Depth] of
// the layer in the folder.
func layerFileAfter(key, folder string, depth int) string {
	const maxLength = 40
	layer := export.Name(filepath.Base(manifest.RealPath(folder)))
	layer = layer[:min(len(layer), maxLength)]
	for number := max(1, (depth+1)/2); number <= maxLayerNumber; number++ {
		if prefix := fmt.Sprint("layer", number); prefix > key {
			return prefix + "-" + layer + ".cfg"
		}
	}
	return strings.TrimSuffix(key, ".cfg") + "_" + layer + ".cfg" // The underscore sorts after the dot.
}
