// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"os"
	"path/filepath"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
)

// The kustomization reads an archive from NAME.tgz, because Flux omits *.tar.gz from a repository. The key in the
// ConfigMap is NAME.tar.gz. A stored project may have a file of that name too, or only that file.
//
// A .sourceignore file in the folder would also keep the archive. But Flux drops its default patterns for the whole
// repository as soon as it finds one pattern, and may then try to apply files such as .sops.yaml.
const (
	appliedSuffix = ".tgz"
	keySuffix     = ".tar.gz"
)

// archivePath is the path of an archive without the suffix, for example domains/shop/local-2.
type archivePath string

// archiveAt returns the path of a domain's archive, for the indexes from 0.
func archiveAt(domainFolder string, index int) archivePath {
	return archivePath(filepath.Join(domainFolder, export.Numbered(localFolder, index)))
}

// archivesOf returns the archives beside a folder named local.
func archivesOf(local string) (archives []archivePath) {
	for {
		next := archiveAt(filepath.Dir(local), len(archives))
		if len(next.files()) == 0 {
			return archives
		}
		archives = append(archives, next)
	}
}

func (a archivePath) applied() string { return string(a) + appliedSuffix }

func (a archivePath) tarGz() string { return string(a) + keySuffix }

// files returns the existing files that must have the archive's content. In a stored project, NAME.tar.gz is the
// archive, a copy of NAME.tgz or a link to it. Where Git cannot create links, it writes the link's target as text, and
// that file must stay as it is.
func (a archivePath) files() (files []string) {
	if exists(a.applied()) {
		files = append(files, a.applied())
	}
	if data, _ := os.ReadFile(a.tarGz()); exists(a.tarGz()) && string(data) != filepath.Base(a.applied()) {
		files = append(files, a.tarGz())
	}
	return files
}

// write replaces the content of an archive, or creates the archive.
func (a archivePath) write(data []byte) error {
	files := a.files()
	if len(files) == 0 {
		files = []string{a.applied()}
	}
	for _, file := range files {
		if err := os.WriteFile(file, data, 0o644); err != nil {
			return err
		}
	}
	return nil
}
