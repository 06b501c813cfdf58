// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/export"
)

// An archive has two names. The kustomization reads NAME.tgz, because Flux omits *.tar.gz from a repository.
// NAME.tar.gz is a symbolic link for the scripts of users. The folders of earlier versions have only NAME.tar.gz.
//
// A .sourceignore file in the folder would also keep the archive. But Flux drops its default patterns for the whole
// repository as soon as it finds one pattern, and may then try to apply files such as .sops.yaml.
const (
	appliedSuffix = ".tgz"
	linkSuffix    = ".tar.gz"
)

// archivePath is the path of an archive without the suffix, for example domains/shop/local-2.
type archivePath string

// archiveAt returns the path of a domain's archive, for the indexes from 0.
func archiveAt(domainFolder string, index int) archivePath {
	return archivePath(filepath.Join(domainFolder, export.Numbered(localFolder, index)))
}

// archiveNamed returns the archive that a file name stands for.
func archiveNamed(file string) archivePath {
	return archivePath(strings.TrimSuffix(strings.TrimSuffix(file, linkSuffix), appliedSuffix))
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

func (a archivePath) link() string { return string(a) + linkSuffix }

// files returns the existing files that must have the archive's content. A copy may have replaced the link. Where Git
// cannot create links, it writes the link's target as text, and that file must stay as it is.
func (a archivePath) files() (files []string) {
	if exists(a.applied()) {
		files = append(files, a.applied())
	}
	if data, _ := os.ReadFile(a.link()); exists(a.link()) && string(data) != filepath.Base(a.applied()) {
		files = append(files, a.link())
	}
	return files
}

// hasDiverged reports whether the two names of an archive differ in content.
func (a archivePath) hasDiverged() bool {
	if len(a.files()) < 2 {
		return false
	}
	applied, _ := os.ReadFile(a.applied())
	other, _ := os.ReadFile(a.link())
	return !bytes.Equal(applied, other)
}

// write replaces the content of an archive, or creates the archive with both names.
func (a archivePath) write(data []byte) error {
	files := a.files()
	if len(files) == 0 {
		files = []string{a.applied()}
		if os.Symlink(filepath.Base(a.applied()), a.link()) != nil { // On Windows, a link needs a privilege.
			files = append(files, a.link())
		}
	}
	for _, file := range files {
		if err := os.WriteFile(file, data, 0o644); err != nil {
			return err
		}
	}
	return nil
}
