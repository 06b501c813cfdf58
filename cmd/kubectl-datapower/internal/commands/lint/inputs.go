// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// inputs are the ConfigMaps and Secrets of one service. They map the places of the assembly to the user's files.
type inputs struct {
	// content has the objects of each kind.
	content map[string]gatewayconfig.Objects
	sources map[revision.Ref]manifest.Object
	// isIncomplete is true if the files lack a ConfigMap of the service.
	isIncomplete bool
	// objectSizes has the results of [inputs.objectSizesIn].
	objectSizes map[finding.Place]map[string]int
	// unpacked has the files of the archive that [inputs.unpack] has read last.
	unpacked     map[string][]byte
	unpackedFrom finding.Place
}

func newInputs() *inputs {
	return &inputs{
		content: map[string]gatewayconfig.Objects{v1beta3.KindConfigMap: {}, v1beta3.KindSecret: {}},
		sources: map[revision.Ref]manifest.Object{}, objectSizes: map[finding.Place]map[string]int{},
	}
}

func (in *inputs) source(at finding.Place) (source manifest.Object, isKnown bool) {
	source, isKnown = in.sources[revision.Ref{Kind: at.Kind, Name: at.Name}]
	return source, isKnown
}

// keysOf yields the keys of some ConfigMaps, and their content.
func (in *inputs) keysOf(configMaps []string) iter.Seq2[finding.Place, []byte] {
	return func(yield func(finding.Place, []byte) bool) {
		for _, name := range configMaps {
			data := in.content[v1beta3.KindConfigMap][name]
			for _, key := range slices.Sorted(maps.Keys(data)) {
				if !yield(finding.Place{Kind: v1beta3.KindConfigMap, Name: name, Key: key}, data[key]) {
					return
				}
			}
		}
	}
}

func keyOf(at finding.Place) finding.Place {
	return finding.Place{Kind: at.Kind, Name: at.Name, Key: at.Key}
}

// layerOf returns the folder and the [manifest.Layer.Depth] of the kustomization that provides a key.
func (in *inputs) layerOf(at finding.Place) (folder string, depth int) {
	if source, exists := in.source(at); exists {
		return source.LayerOf(at.Key)
	}
	return "", 0
}

func (in *inputs) depth(at finding.Place) int {
	_, depth := in.layerOf(at)
	return depth
}

// unpack returns the files of a key by their paths. It returns no files if the key is not an archive.
func (in *inputs) unpack(at finding.Place) map[string][]byte {
	if in.unpackedFrom == keyOf(at) {
		return in.unpacked
	}
	files, _, _ := archive.Read(in.content[at.Kind][at.Name][at.Key], archive.NewBudget()) // Assemble reports errors.
	in.unpackedFrom = keyOf(at)
	in.unpacked = map[string][]byte{}
	for _, file := range files {
		in.unpacked[file.Path] = file.Data
	}
	return in.unpacked
}

// filesOf returns the content of each file that a key stands for.
func (in *inputs) filesOf(at finding.Place, data []byte) [][]byte {
	if text, err := textfile.Decode(data); err == nil {
		return [][]byte{[]byte(text)}
	}
	return slices.Collect(maps.Values(in.unpack(at)))
}

// position returns the user's file and line for a place in a known object.
func (in *inputs) position(at finding.Place) manifest.Position {
	if packed, isInFolder := in.positionInLocal(at); isInFolder {
		return packed
	}
	source, _ := in.source(at)
	return source.Key(at.Key, at.Line)
}

// positionInLocal returns the position of a packed file in the folder local beside its archive. The lines of an edited
// file would be wrong, so the file must equal the packed one.
func (in *inputs) positionInLocal(at finding.Place) (position manifest.Position, isInFolder bool) {
	if at.Packed.Path == "" {
		return manifest.Position{}, false
	}
	source, _ := in.source(at)
	file := filepath.Join(filepath.Dir(source.Key(at.Key, 0).File), domainfiles.Local, at.Packed.Path)
	if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() {
		return manifest.Position{}, false
	}
	data, err := os.ReadFile(file)
	isEqual := err == nil && bytes.Equal(data, in.unpack(at)[at.Packed.Path])
	return manifest.Position{File: file, Line: at.Packed.Line}, isEqual
}
