// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

var (
	errPattern = errors.New("this is a pattern and not a configuration: " +
		"deploy the pattern on a gateway, and export the service that it creates")
	errEmptyExport = errors.New("this export has no objects, files or domains: if it is the index of a backup, " +
		"name the whole archive or folder")
	errMixedDomains = errors.New("this XML is a backup or has the objects of several domains: " +
		"back up in the ZIP format, or export each domain into its own file")
	errNoDomain = errors.New("this export does not name its domain: write the input as DOMAIN=PATH")
)

// addExported adds the domains of a backup, or the one domain of an export.
func (b *Backup) addExported(in input) error {
	x, err := readIndex(in.tree)
	if err != nil {
		return err
	}
	if x.embedsFiles {
		embedded, err := b.openXML(in.tree, indexFile)
		if err != nil {
			return err
		}
		maps.Copy(in.tree, embedded)
	}
	if x.domain == "" || x.listsDomains {
		if found, err := b.addBackup(in); found || err != nil {
			return err
		}
	}
	f, domain := savedFolders(x.domain, in.tree), cmp.Or(in.domain, x.domain)
	switch {
	case len(f.starts) == 0 && x.mixesDomains:
		return errMixedDomains
	case len(f.starts) == 0 && len(f.local) == 0 && (x.count == 0 || x.listsDomains):
		return errEmptyExport
	case domain == "":
		return errNoDomain
	case len(f.starts) > 0:
		b.add(domain, saved, in.origin, f)
	case x.isPattern():
		return errPattern
	default:
		f.isFound = in.isFound
		b.add(domain, objects, in.origin, f)
	}
	return nil
}

// addBackup adds the domains of a backup, which has an archive or an unpacked folder for each.
func (b *Backup) addBackup(in input) (found bool, err error) {
	trees := map[string]func() (Tree, error){}
	for _, name := range in.tree.matching("*.zip") {
		trees[strings.TrimSuffix(name, ".zip")] = func() (Tree, error) { return in.tree.openZIP(name) }
	}
	for _, name := range in.tree.matching("*/" + indexFile) { // The user may have edited these folders.
		inner := in.tree.below(path.Dir(name))
		x, err := readIndex(inner)
		if err != nil {
			return false, fmt.Errorf("%s: %w", path.Dir(name), err)
		}
		trees[cmp.Or(x.domain, path.Dir(name))] = func() (Tree, error) { return inner, nil }
	}
	if in.domain != "" && len(trees) > 1 {
		return false, errSeveralDomains
	}
	for domain, open := range trees {
		b.addSource(cmp.Or(in.domain, domain), source{saved, in.origin, func() (folders, error) {
			t, err := open()
			f := savedFolders(domain, t)
			if domain == Default {
				f.nested = slices.DeleteFunc(slices.Sorted(maps.Keys(trees)), isDefault)
			}
			return f, err
		}})
	}
	return len(trees) > 0, nil
}

func isDefault(domain string) bool { return domain == Default }

// savedFolders returns the folders of a domain, and its start-up file if the domain was saved.
func savedFolders(domain string, t Tree) folders {
	f := foldersOf(t)
	if start := startFile(domain, f.config); start != "" {
		f.starts = []string{start}
	}
	return f
}

// openXML returns an export in the XML format, which embeds its files, as the tree of the ZIP format.
func (b *Backup) openXML(folder Tree, name string) (Tree, error) {
	if err := b.hold(folder[name].size); err != nil {
		return nil, err
	}
	data, err := folder.read(name)
	if err != nil {
		return nil, err
	}
	export, err := importpackage.ParseExport(data)
	if err != nil {
		return nil, err
	}
	t := Tree{}
	for _, element := range export.Files() {
		export.Replace(element, "")
		scheme, inside, _ := strings.Cut(element.Name(), ":")
		isImported := scheme == "local" || scheme == "config"
		if !isImported || element.Text == "" || IsLitter(inside) {
			continue
		}
		if inside = path.Clean(strings.TrimLeft(inside, "/")); !fs.ValidPath(inside) || inside == "." {
			return nil, fmt.Errorf("line %d: the path %q leads out of its folder: rename or remove that file",
				element.Line, element.Name())
		}
		content, err := element.Content()
		if err != nil {
			return nil, err
		}
		t.Add(scheme+"/"+inside, content)
	}
	t.Add(indexFile, export.Bytes())
	return t, nil
}

// openArchive lists a ZIP file of a folder.
func (b *Backup) openArchive(folder Tree, name string) (Tree, error) {
	if folder[name].path == "" {
		if err := b.hold(folder[name].size); err != nil {
			return nil, err
		}
	}
	return folder.openZIP(name)
}

// hold accounts for an input that stays in memory.
func (b *Backup) hold(size uint64) error {
	if b.held += min(size, maxTotalBytes); b.held > maxDomainBytes {
		return fmt.Errorf("the limit is %d MiB for XML files and for exports within archives: "+
			"export in the ZIP format, or unpack the outer archive", maxDomainBytes>>20)
	}
	return nil
}
