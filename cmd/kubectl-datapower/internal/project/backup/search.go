// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxSearchDepth bounds the folders within folders that are searched.
const maxSearchDepth = 32

// layout is the way in which a tree has a configuration.
type layout int

const (
	noLayout layout = iota
	// looseFiles are .cfg files whose domain is not stated.
	looseFiles
	// container has the folders config and local of a gateway.
	container
	// exported is a backup or an export of objects.
	exported
	secureBackup
)

func layoutOf(t Tree) layout {
	switch {
	case t.has("backupmanifest.xml") || t.has("root.tgz"):
		return secureBackup
	case t.has(indexFile):
		return exported
	}
	config := configOf(t)
	switch {
	case startFile(Default, config) != "" || len(nestedDomains(config)) > 0:
		return container
	case len(commandFiles(config)) > 0:
		return looseFiles
	}
	return noLayout
}

// search adds the input itself if it is a configuration, and otherwise the configurations below it.
func (b *Backup) search(in input) error {
	in = unwrapped(in)
	if layoutOf(in.tree) >= exported {
		return b.addInput(in)
	}
	var below findings
	b.findBelow(in, &below, 0)
	if layoutOf(in.tree) != noLayout {
		b.Skipped = append(b.Skipped, origins(slices.Concat(below.stated, below.loose))...)
		return b.addInput(in)
	}
	switch {
	case len(below.stated) > 0:
		b.Skipped = append(b.Skipped, origins(below.loose)...)
	case len(below.loose) == 0:
		return ErrNone
	case len(below.loose) > 1:
		return fmt.Errorf("several folders have .cfg files (%s): name those to import, each as DOMAIN=FOLDER",
			listed(origins(below.loose)))
	default:
		below.stated = below.loose
	}
	return b.addFound(below.stated)
}

// addFound adds the configurations below a folder. It skips an empty export, unless the folder has nothing else.
func (b *Backup) addFound(all []input) error {
	empty := 0
	for _, found := range all {
		found.isFound = true
		b.guessf("%s belongs to the service", found.origin)
		err := b.addInput(found)
		if errors.Is(err, errEmptyExport) && empty < len(all)-1 {
			delete(b.added, found.origin)
			b.Skipped, b.Guesses, empty = append(b.Skipped, found.origin), b.Guesses[:len(b.Guesses)-1], empty+1
		} else if err != nil {
			return fmt.Errorf("%s: %w", found.origin, err)
		}
	}
	return nil
}

// unwrapped removes the folders that unpacking and packing again have added.
func unwrapped(in input) input {
	for range maxSearchDepth {
		files, folders := in.tree.split()
		if len(files) > 0 || len(folders) != 1 || layoutOf(in.tree) != noLayout {
			break
		}
		for name, inner := range folders {
			in.origin, in.tree = filepath.Join(in.origin, name), inner
		}
	}
	return in
}

// findings are the configurations below a folder: those that state their domains, and folders of loose files.
type findings struct{ stated, loose []input }

func (b *Backup) findBelow(in input, found *findings, depth int) {
	files, folders := in.tree.split()
	for _, name := range files {
		b.findInFile(in, name, found, depth)
	}
	if layoutOf(in.tree) != noLayout { // These folders are part of the configuration itself.
		for _, name := range append(nestedDomains(configOf(in.tree)), "config", "local") {
			delete(folders, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(folders)) {
		inner := input{origin: filepath.Join(in.origin, name), domain: in.domain, tree: folders[name]}
		layout := layoutOf(inner.tree)
		if layout == exported && !objectexport.IsExport(inner.tree.head(indexFile)) {
			layout = noLayout // The file belongs to another program.
		}
		switch {
		case layout > looseFiles:
			found.stated = append(found.stated, inner)
		case layout == looseFiles:
			found.loose = append(found.loose, inner)
		}
		if layout < exported && depth < maxSearchDepth {
			b.findBelow(inner, found, depth+1)
		}
	}
}

// otherArchives matches the archives that the plugin does not search.
var otherArchives = regexp.MustCompile(`(?i)\.(7z|rar|tar|tgz|tar\.\w+)$`)

// findInFile finds the configurations that a file is or contains. A ZIP file counts like a folder.
func (b *Backup) findInFile(folder input, name string, found *findings, depth int) {
	inner, isExport := b.openExport(folder, name)
	switch {
	case isExport:
		found.stated = append(found.stated, inner)
	case otherArchives.MatchString(name), isArchive(name) && depth >= maxSearchDepth:
		b.Skipped = append(b.Skipped, inner.origin)
	case isArchive(name):
		var within findings
		if layoutOf(inner.tree) == looseFiles {
			within.loose = []input{inner}
		}
		b.findBelow(inner, &within, depth+1)
		found.stated, b.Skipped = append(found.stated, within.stated...), append(b.Skipped, origins(within.loose)...)
	}
}

// openExport opens a file of a folder. A file that cannot be read counts as an export, so that its error is reported.
func (b *Backup) openExport(folder input, name string) (in input, isExport bool) {
	in = input{origin: filepath.Join(folder.origin, name), domain: folder.domain}
	switch {
	case isArchive(name):
		in.tree, in.err = b.openArchive(folder.tree, name)
		in = unwrapped(in)
	case isXML(name) && objectexport.IsExport(folder.tree.head(name)):
		in.tree, in.err = b.openXML(folder.tree, name)
	default:
		return in, false
	}
	return in, in.err != nil || layoutOf(in.tree) > looseFiles
}

func (b *Backup) addInput(in input) error {
	if in.err != nil {
		return in.err
	}
	b.added[in.origin] = true
	switch layoutOf(in.tree) {
	case secureBackup:
		return ErrSecure
	case exported:
		return b.addExported(in)
	default:
		return b.addFolder(in)
	}
}

var errSeveralDomains = errors.New("this input names its domains itself: remove DOMAIN=, and choose with --domain")

func isArchive(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

func isXML(name string) bool {
	return strings.EqualFold(path.Ext(name), ".xml") || strings.EqualFold(path.Ext(name), ".xcfg")
}

func origins(inputs []input) []string {
	var paths []string
	for _, in := range inputs {
		paths = append(paths, in.origin)
	}
	return paths
}

func listed(names []string) string {
	const shown = 10
	return text.Join(names, shown, text.MaxNote)
}
