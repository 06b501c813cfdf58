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
	"slices"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
	"github.com/datapower-operator/datapower-operator/internal/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
)

func archiveName(index int) string { return export.Numbered(localFolder, index) + ".tar.gz" }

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
		packed, budget := map[string][]byte{}, archive.NewBudget()
		for _, key := range archivesOf(local) {
			data, err := os.ReadFile(key)
			if err != nil {
				return nil, err
			}
			content, _, _ := archive.Read(data, budget) // a damaged archive is outdated
			for _, file := range content {
				packed[file.Path] = file.Data
			}
		}
		if !maps.EqualFunc(files, packed, bytes.Equal) {
			outdated = append(outdated, local)
		}
	}
	return outdated, nil
}

// Unlisted returns the archives of an import that its kustomization does not name, so that they are never applied.
func Unlisted(folder string) ([]string, error) {
	names, err := fs.Glob(os.DirFS(folder), domainsFolder+"/*/"+localFolder+"*.tar.gz")
	if err != nil {
		return nil, err
	}
	generated := manifest.GeneratedFrom(folder)
	var unlisted []string
	for _, name := range names {
		if file := filepath.Join(folder, name); manifest.IsKustomization(folder) && !slices.Contains(generated, file) {
			unlisted = append(unlisted, file)
		}
	}
	return unlisted, nil
}

// IsImport reports whether Import wrote a folder.
func IsImport(folder string) bool {
	return exists(filepath.Join(folder, serviceFile)) && exists(filepath.Join(folder, domainsFolder))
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
		name := filepath.Join(filepath.Dir(local), archiveName(i))
		if err = errors.Join(err, os.WriteFile(name, data, 0o644)); i >= existing {
			added = append(added, name)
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

func archivesOf(local string) (names []string) {
	for {
		name := filepath.Join(filepath.Dir(local), archiveName(len(names)))
		if !exists(name) {
			return names
		}
		names = append(names, name)
	}
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}
