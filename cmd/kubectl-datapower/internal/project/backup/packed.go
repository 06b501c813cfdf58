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

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
)

// This file reads the forms in which projects keep their inputs for an operator: ConfigMaps and tar archives.

var (
	tarArchive = regexp.MustCompile(`(?i)\.(tar|tgz|tar\.gz)$`)
	// localArchive matches the customary name of an archive with the files of local:. The group may name the domain.
	localArchive = regexp.MustCompile(`(?i)^(?:(.*)[-_.])?local\.(?:tar|tgz|tar\.gz)$`)
)

// openTar reads a tar archive of the tree into memory.
func (t Tree) openTar(name string) (Tree, error) {
	data, err := t.read(name)
	if err != nil {
		return nil, err
	}
	unpacked := Tree{}
	return unpacked, unpacked.addArchive("", data, archive.NewBudget())
}

// addArchive adds the files of an archive below a folder.
func (t Tree) addArchive(folder string, data []byte, budget *archive.Budget) error {
	files, links, err := archive.Read(data, budget)
	for _, f := range files {
		if !IsLitter(f.Path) {
			t.Add(path.Join(folder, f.Path), f.Data)
		}
	}
	for _, link := range links {
		t[path.Join(folder, link)] = file{}
	}
	return err
}

// readConfigMaps returns the keys of ConfigMaps as the folders config and local. It returns the domain only if
// kubectl datapower export has written the ConfigMaps, because only their keys are named after the domain.
func readConfigMaps(name string) (t Tree, domain string, _ error) {
	objects, err := manifest.Read(manifest.Sources{Files: []string{name}})
	if err != nil {
		return nil, "", err
	}
	// The output of helm template also has other kinds.
	objects = slices.DeleteFunc(objects, func(o manifest.Object) bool { return o.GetKind() != "ConfigMap" })
	if len(objects) == 0 {
		return nil, "", errors.New("this file has no ConfigMap: name the file with the gateway's ConfigMaps")
	}
	t, budget, parts := Tree{}, archive.NewBudget(), 0
	for _, object := range objects {
		data, err := manifest.Data(object.Unstructured)
		if err != nil {
			return nil, "", err
		}
		for _, key := range slices.Sorted(maps.Keys(data)) {
			if parts == 0 && export.HasWritten(object.GetAnnotations(), data[key]) {
				domain = strings.TrimSuffix(key, ".cfg")
			}
			if domain != "" && key == export.Numbered(domain, parts)+".cfg" { // export splits a large file.
				parts++
				earlier, _ := t.read("config/" + domain + ".cfg") // The first part has nothing before it.
				t.Add("config/"+domain+".cfg", append(earlier, data[key]...))
			} else if err := t.addKey(key, data[key], domain != "", budget); err != nil {
				return nil, "", fmt.Errorf("ConfigMap %s, key %s: %w", object.GetName(), key, err)
			}
		}
	}
	return t, domain, nil
}

// addKey adds a key of a ConfigMap as dpApp.config or dpApp.local would.
func (t Tree) addKey(key string, data []byte, isExported bool, budget *archive.Budget) error {
	switch isCommands := strings.EqualFold(path.Ext(key), ".cfg"); {
	case isCommands && isExported, t.has("config/" + key), t.has("local/" + key):
		return errors.New("this key may belong to another domain: put each domain into a file of its own")
	case isCommands:
		t.Add("config/"+key, data)
	case tarArchive.MatchString(key), isArchive(key):
		return t.addArchive("local", data, budget)
	default:
		t.Add("local/"+key, data)
	}
	return nil
}

// isOnlyLocal reports whether an input has the files of local:, and no configuration of its own.
func (b *Backup) isOnlyLocal(in input) bool {
	if !in.mayBeLocal {
		return false
	}
	if localArchive.MatchString(filepath.Base(in.origin)) { // local: may have .cfg files too.
		return len(in.tree.below("config")) == 0
	}
	var below findings
	b.findBelow(in, &below, 0)
	return layoutOf(in.tree) == noLayout && len(below.stated)+len(below.loose) == 0
}

// addLocalFiles adds an input for which [Backup.isOnlyLocal] is true. Call it after the other inputs, because it
// guesses the domain among theirs.
func (b *Backup) addLocalFiles(in input) error {
	if in.domain == "" {
		domains := slices.Collect(maps.Keys(b.domains))
		if named := localArchive.ReplaceAllString(filepath.Base(in.origin), "$1"); b.domains[named] != nil {
			domains = []string{named}
		}
		if len(domains) != 1 {
			return fmt.Errorf("%s has only files of local:, so name its domain: write it as DOMAIN=%[1]s", in.origin)
		}
		in.domain = domains[0]
		b.guessf("%s has files of local: of domain %s", in.origin, in.domain)
	}
	if inner := in.tree.below("local"); len(inner) == len(in.tree) {
		in.tree = inner
	}
	b.added[in.origin] = true
	b.add(in.domain, fragments, in.origin, folders{local: in.tree})
	return nil
}
