// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
)

// Outdated returns the folders domains/*/local of an import whose archives have other files.
func Outdated(folder string) ([]string, error) {
	names, err := fs.Glob(os.DirFS(folder), domainsFolder+"/*/"+localFolder)
	if err != nil {
		return nil, err
	}
	var outdated []string
	for _, name := range names {
		local := filepath.Join(folder, name)
		files, err := readLocal(local)
		if err != nil {
			return nil, err
		}
		packed, err := unpack(archivesOf(local))
		if err != nil {
			return nil, err
		}
		if !maps.EqualFunc(files, packed, bytes.Equal) {
			outdated = append(outdated, local)
		}
	}
	return outdated, nil
}

// unpack returns the files in some archives.
func unpack(archives []archivePath) (map[string][]byte, error) {
	packed, budget := map[string][]byte{}, archive.NewBudget()
	for _, one := range archives {
		data, err := os.ReadFile(one.files()[0])
		if err != nil {
			return nil, err
		}
		content, _, _ := archive.Read(data, budget) // a damaged archive is outdated
		for _, file := range content {
			if !backup.IsLitter(file.Path) { // An earlier version may have packed an editor's file.
				packed[file.Path] = file.Data
			}
		}
	}
	return packed, nil
}

// IsImport reports whether Import wrote a folder.
func IsImport(folder string) bool {
	return exists(filepath.Join(folder, serviceFile)) && exists(filepath.Join(folder, domainsFolder))
}

// HasPackedFolder reports whether Repack has written an archive into a folder.
func HasPackedFolder(folder string) bool {
	names, _ := fs.Glob(os.DirFS(folder), domainsFolder+"/*/"+localFolder+appliedSuffix) // The pattern is valid.
	return len(names) > 0
}

// Repack writes the archives of a folder of Outdated again. It returns those that are new, which the kustomization lacks.
func Repack(local string) (added []string, err error) {
	files, err := readLocal(local)
	if err != nil {
		return nil, err
	}
	for name, data := range files {
		if credentials.IsPrivateKey(name, data) {
			return nil, fmt.Errorf("%s is a private key: move it into a Secret of certs", filepath.Join(local, name))
		}
	}
	archives, tooLarge, err := export.Pack(files)
	if err != nil {
		return nil, err
	}
	if len(tooLarge) > 0 {
		return nil, fmt.Errorf("%s does not fit into a ConfigMap: move it into your own image or onto a volume",
			filepath.Join(local, tooLarge[0]))
	}
	existing := len(archivesOf(local))
	for len(archives) < existing { // the kustomization names them
		empty, err := archive.Write(nil)
		if err != nil {
			return nil, err
		}
		archives = append(archives, empty)
	}
	for i, data := range archives {
		packed := archiveAt(filepath.Dir(local), i)
		if err = errors.Join(err, packed.write(data)); i >= existing {
			added = append(added, packed.applied())
		}
	}
	return added, err
}

func readLocal(local string) (map[string][]byte, error) {
	tree, err := backup.ReadFolder(local)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", local, err)
	}
	files, links, err := tree.ReadAll()
	if len(links) > 0 {
		return nil, fmt.Errorf("%s is a link: put the file itself there", filepath.Join(local, links[0]))
	}
	return files, err
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}
