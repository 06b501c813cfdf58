// SPDX-License-Identifier: Apache-2.0

package domainfiles

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// This file compares the folder of an overlay with what the overlay inherits. If an overlay forgets to list a file, its
// environment silently gets the original.

var (
	// programFile matches the names of commands, scripts and stylesheets.
	programFile  = regexp.MustCompile(`(?i)\.(cfg|[cm]?js|xslt?)$`)
	manifestFile = regexp.MustCompile(`(?i)\.(ya?ml|json)$`)
)

// layer is a kustomization and what it inherits. A layer that inherits a service is an overlay.
type layer struct {
	manifest.Layer
	services   []string
	configMaps []configMap
	// enclosesBase is true if the base of a service is below the layer's folder, as at the top of a repository.
	enclosesBase bool
}

// configMap is a ConfigMap that a base generates.
type configMap struct {
	name, namespace string
	// domain is empty if no file of the ConfigMap is below [Folder].
	domain string
	// keys are the keys that come from files. packed has the paths of the files in the ConfigMap's archives.
	keys, packed []string
	// hasCommands is true if the first generator lists a .cfg file. A later layer may have misplaced its own files.
	hasCommands bool
}

// layersOf returns the layers of a build, and the folder's own layer as the last one.
func layersOf(folder string) (layers []*layer) {
	all := manifest.Layers(folder)
	for i, own := range all {
		bases := manifest.Layers(own.Folder)
		bases = bases[:len(bases)-1]
		if own.IsComponent() {
			bases = all[:i]
		}
		l := &layer{Layer: own}
		for _, base := range bases {
			l.inherit(base)
		}
		layers = append(layers, l)
	}
	return layers
}

// inherit adds the services and the ConfigMaps of a base. It skips the bases of other applications.
func (l *layer) inherit(base manifest.Layer) {
	services := base.Services()
	l.services = append(l.services, services...)
	isBelow := strings.HasPrefix(manifest.RealPath(base.Folder), manifest.RealPath(l.Folder)+string(filepath.Separator))
	if isBelow && len(services) > 0 {
		l.enclosesBase = true
	}
	for _, generator := range base.DataGenerators() {
		if generator.Kind != v1beta3.KindConfigMap {
			continue
		}
		added := configMapOf(base, generator)
		switch at := slices.IndexFunc(l.configMaps, func(c configMap) bool { return c.name == added.name }); {
		case at >= 0:
			l.configMaps[at].keys = append(l.configMaps[at].keys, added.keys...)
			l.configMaps[at].packed = append(l.configMaps[at].packed, added.packed...)
		case len(services) > 0, added.domain != "":
			l.configMaps = append(l.configMaps, added)
		}
	}
}

func configMapOf(base manifest.Layer, generator manifest.Generator) configMap {
	c := configMap{name: generator.Name, namespace: generator.Namespace}
	for _, key := range generator.Keys {
		file := fileAt(&layer{Layer: base}, key.Path)
		if file.Domain() != "" {
			c.domain = file.Domain()
		}
		if file.IsPacked() {
			c.packed = append(c.packed, file.packedPaths()...)
		} else {
			c.keys = append(c.keys, key.Key)
		}
	}
	c.hasCommands = slices.ContainsFunc(c.keys, isCommands)
	return c
}

// packedPaths returns the paths within the folder [Local] beside an archive.
func (f File) packedPaths() (paths []string) {
	tree, _ := backup.ReadFolder(filepath.Join(filepath.Dir(f.Path()), Local)) // An archive may lack its folder.
	for name := range tree {
		paths = append(paths, name)
	}
	slices.Sort(paths)
	return paths
}

// filesOfOverlay returns the files of an overlay's whole folder that are meant for the gateways.
func filesOfOverlay(overlay *layer) (files []File) {
	if len(overlay.services) == 0 {
		return nil
	}
	// A folder that is unreadable has no files.
	_ = fs.WalkDir(os.DirFS(overlay.Folder), ".", func(name string, entry fs.DirEntry, err error) error {
		file := File{layer: overlay, name: name}
		switch {
		case err != nil, name == ".":
		case entry.IsDir() && (isIgnored(overlay, name) || manifest.IsKustomization(file.Path())):
			return fs.SkipDir
		case entry.IsDir(), isIgnored(overlay, name):
		case file.mayBeOfOtherProgram():
		case file.IsMeantForGateways(), file.patchType() != manifest.NoPatch:
			files = append(files, file)
		}
		return nil
	})
	return files
}

// mayBeOfOtherProgram reports whether a script or a .cfg file is in an overlay at a repository's top, where other
// programs have their files too. Only copies, and DataPower commands in the top folder, are certainly for the gateways.
func (f File) mayBeOfOtherProgram() bool {
	if !f.layer.enclosesBase || !programFile.MatchString(f.name) || f.IsCopy() {
		return false
	}
	return strings.Contains(f.name, "/") || !f.IsCommands() || !f.hasDataPowerCommand()
}

// hasDataPowerCommand reports whether a file has a command such as top or exit, which the .cfg files of other programs
// lack.
func (f File) hasDataPowerCommand() bool {
	text, _ := textfile.Decode(f.beginning()) // A file that is not text has no commands.
	for c := range command.All(text) {
		if command.IsBoundary(c) && !c.Indented && c.Word(1) != "=" {
			return true
		}
	}
	return false
}

// IsMeantForGateways reports whether a file of an overlay is a program, an archive of a folder [Local] or a copy.
func (f File) IsMeantForGateways() bool {
	if len(f.layer.services) == 0 {
		return false
	}
	return programFile.MatchString(f.name) || f.IsPacked() || f.IsCopy()
}

// IsCopy reports whether a file of an overlay has the name of a base's key or packed file.
func (f File) IsCopy() bool {
	isReadme := strings.EqualFold(f.name, "README.md")
	return !isReadme && len(f.withSameKey())+len(f.packedOriginals()) > 0
}

// ReplacesIn reports whether a key with the file's name replaces a file that a base has in a domain.
func (f File) ReplacesIn(domain string) bool {
	name := path.Base(f.name)
	return slices.ContainsFunc(f.layer.configMaps, func(c configMap) bool {
		mayBeInDomain := c.domain == "" || export.Name(c.domain) == export.Name(domain)
		return mayBeInDomain && (slices.Contains(c.keys, name) || slices.Contains(c.packed, name))
	})
}

func (f File) patchType() manifest.PatchType {
	if len(f.layer.services) == 0 || !manifestFile.MatchString(f.name) {
		return manifest.NoPatch
	}
	return manifest.PatchTypeOf(f.Path(), f.layer.services)
}

// inherited returns the ConfigMaps of the file's domain. It returns all ConfigMaps if the bases lack that domain.
func (f File) inherited() []configMap {
	own := slices.DeleteFunc(slices.Clone(f.layer.configMaps), func(c configMap) bool { return c.domain != f.Domain() })
	if f.Domain() == "" || len(own) == 0 {
		return slices.Clone(f.layer.configMaps)
	}
	return own
}

// withSameKey returns the inherited ConfigMaps that have a key with the file's name.
func (f File) withSameKey() []configMap {
	lacksKey := func(c configMap) bool { return !slices.Contains(c.keys, path.Base(f.name)) }
	return slices.DeleteFunc(f.inherited(), lacksKey)
}

// packedOriginals returns the inherited packed files with the file's name, each as a path such as
// domains/shop/local/lib/util.js. If the end of the file's path matches some of them, it returns only those.
func (f File) packedOriginals() []string {
	var sameName, samePath []string
	for _, c := range f.inherited() {
		for _, packed := range c.packed {
			if path.Base(packed) != path.Base(f.name) {
				continue
			}
			original := path.Join(Folder, c.domain, Local, packed)
			sameName = append(sameName, original)
			if strings.HasSuffix("/"+f.name, "/"+packed) {
				samePath = append(samePath, original)
			}
		}
	}
	if len(samePath) > 0 {
		sameName = samePath
	}
	slices.Sort(sameName)
	return slices.Compact(sameName)
}
