// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// input is a folder or file that the user has named, or that was found below one.
type input struct {
	origin string
	// domain is "" unless the user has stated it.
	domain string
	tree   Tree
	// isFound is true unless the user has named the input itself.
	isFound bool
	// mayBeLocal is true for a tar archive or for ConfigMaps, which may have nothing but the files of local:.
	mayBeLocal bool
	// err says why a file that was found cannot be read.
	err error
}

// readInput lists a folder, a ZIP or tar archive, an XML export, a .cfg file, or ConfigMaps.
func (b *Backup) readInput(argument string) (input, error) {
	in := input{origin: filepath.Clean(argument)}
	info, err := os.Stat(argument)
	if domain, rest, found := strings.Cut(argument, "="); err != nil && found && domainName.MatchString(domain) {
		in.domain, in.origin = domain, filepath.Clean(rest)
		info, err = os.Stat(rest)
	}
	if err != nil {
		return in, err
	}
	extension := strings.ToLower(filepath.Ext(in.origin))
	name := strings.TrimSuffix(info.Name(), filepath.Ext(in.origin)) + extension
	alone := Tree{name: diskFile(in.origin, info.Size())}
	switch {
	case info.IsDir():
		in.tree, err = ReadFolder(in.origin)
	case name == indexFile && hasUnpackedFiles(in.origin):
		in.origin = filepath.Dir(in.origin)
		in.tree, err = ReadFolder(in.origin)
	case isXML(name) || objectexport.IsExport(alone.head(name)):
		in.tree, err = b.openXML(alone, name)
	case extension == ".yaml" || extension == ".yml" || extension == ".json":
		var domain string
		in.tree, domain, err = readConfigMaps(in.origin)
		in.domain, in.mayBeLocal = cmp.Or(in.domain, domain), true
	case tarArchive.MatchString(name):
		in.tree, err = alone.openTar(name)
		in.mayBeLocal = true
	case extension == ".cfg":
		in.tree = alone
	default:
		in.tree, err = alone.openZIP(name)
	}
	return in, err
}

// hasUnpackedFiles reports whether an export.xml is part of an unpacked archive, whose files are beside it.
func hasUnpackedFiles(index string) bool {
	return slices.ContainsFunc([]string{"dp-aux", "local", "config"}, func(folder string) bool {
		info, err := os.Stat(filepath.Join(filepath.Dir(index), folder))
		return err == nil && info.IsDir()
	})
}
