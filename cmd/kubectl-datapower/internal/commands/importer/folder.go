// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
)

// writeFolder lets fill write into an absent or empty folder. After an error or a signal, it removes what was written.
func writeFolder(ctx context.Context, o Options, fill func(*importer) error) error {
	entries, err := os.ReadDir(o.Folder)
	if len(entries) > 0 || (err != nil && !errors.Is(err, os.ErrNotExist)) {
		const remedy = "remove it, or name another with --output-dir"
		return errors.Join(fmt.Errorf("%s is not an empty folder: %s", o.Folder, remedy), err)
	}
	newFolders := missingFolders(o.Folder)
	im := &importer{Options: o, guard: interrupt.GuardOf(ctx), names: export.Names{}, shared: map[string]bool{}}
	discard := sync.OnceValue(func() error { return im.discard(newFolders) })
	im.guard.OnSignal(discard)
	defer im.guard.OnSignal(nil)
	if err := im.guard.Step(im.openFolder); err != nil {
		return err
	}
	if err := fill(im); err != nil {
		return errors.Join(err, discard())
	}
	im.guard.OnSignal(nil)
	return im.root.Close()
}

func (im *importer) openFolder() (err error) {
	if err := os.MkdirAll(im.Folder, 0o755); err != nil {
		return err
	}
	im.root, err = os.OpenRoot(im.Folder)
	return err
}

// discard removes what the command has created, and closes the folder.
func (im *importer) discard(newFolders []string) (err error) {
	if im.root == nil {
		return nil
	}
	for _, name := range slices.Backward(im.created) {
		// A folder stays if another program has written into it.
		failure := im.root.Remove(name)
		if !errors.Is(failure, os.ErrExist) && !errors.Is(failure, os.ErrNotExist) {
			err = errors.Join(err, failure)
		}
	}
	err = errors.Join(err, im.root.Close())
	for _, folder := range newFolders {
		if failure := os.Remove(folder); !errors.Is(failure, os.ErrExist) {
			err = errors.Join(err, failure)
		}
	}
	return err
}

// missingFolders returns a folder and then its parents, as far as they do not exist.
func missingFolders(folder string) (missing []string) {
	folder = filepath.Clean(folder)
	for !exists(folder) && folder != filepath.Dir(folder) {
		missing = append(missing, folder)
		folder = filepath.Dir(folder)
	}
	return missing
}

// write creates a file and its folders.
func (im *importer) write(name string, data []byte, mode os.FileMode) error {
	return im.guard.Step(func() error { return im.createFile(name, data, mode) })
}

func (im *importer) createFile(name string, data []byte, mode os.FileMode) error {
	name = filepath.FromSlash(name)
	if err := im.makeFolder(filepath.Dir(name)); err != nil {
		return err
	}
	file, err := im.root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if errors.Is(err, os.ErrExist) {
		return fmt.Errorf("%w: another program writes into the folder, or two names differ only in case: "+
			"name another folder with --output-dir, on a case-sensitive file system", err)
	} else if err != nil {
		return err
	}
	im.created = append(im.created, name)
	_, err = file.Write(data)
	return errors.Join(err, file.Close())
}

// makeFolder makes a folder and its parents, and records those that are new.
func (im *importer) makeFolder(name string) error {
	folder := ""
	for part := range strings.SplitSeq(name, string(filepath.Separator)) {
		folder = filepath.Join(folder, part)
		if err := im.root.Mkdir(folder, 0o755); err == nil {
			im.created = append(im.created, folder)
		} else if !errors.Is(err, os.ErrExist) {
			return err
		}
	}
	return nil
}
