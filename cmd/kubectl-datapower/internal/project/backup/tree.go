// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// Limits of what is read. They apply to the stated sizes, before anything is unpacked; a file cannot exceed its stated size.
const (
	maxDomains     = 500 // as spec.domains
	maxFiles       = 200_000
	maxDomainBytes = 256 << 20
	maxTotalBytes  = 2 << 30
)

const lessInput = "remove logs and other large files from local:, or import fewer domains at a time with --domain"

// Tree has the files of a folder or archive by their path. They are read on demand.
type Tree map[string]file

type file struct {
	size uint64
	// open is nil for a link or another special file.
	open func() (io.ReadCloser, error)
	// path is "" unless the file is on a disk.
	path string
}

func diskFile(path string, size int64) file {
	return file{uint64(size), func() (io.ReadCloser, error) { return os.Open(path) }, path}
}

// diskReader opens its file for each read, so that a folder with many archives keeps no file open.
type diskReader string

func (path diskReader) ReadAt(buffer []byte, offset int64) (int, error) {
	f, err := os.Open(string(path))
	if err != nil {
		return 0, err
	}
	defer f.Close()
	return f.ReadAt(buffer, offset)
}

// Add adds a file.
func (t Tree) Add(name string, data []byte) {
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil }
	t[name] = file{size: uint64(len(data)), open: open}
}

var (
	litterNames = []string{"__MACOSX", ".DS_Store", "Thumbs.db", ".git", ".idea", ".vscode"}
	// litterPattern matches the resource forks of macOS, and the swap, lock and backup files of editors.
	litterPattern = regexp.MustCompile(
		`^(\._|\.#|\.~lock\.|~\$|#.*#$|\..*\.sw[a-p]$)|(~|\.sw[op]|\.kate-swp|___jb_(tmp|old|bak)___)$`)
)

// IsLitter reports whether a file manager, an editor or Git has added a path, or one of the path's folders.
func IsLitter(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		if slices.Contains(litterNames, part) || litterPattern.MatchString(part) {
			return true
		}
	}
	return false
}

// ReadFolder lists a folder. It follows no link.
func ReadFolder(folder string) (Tree, error) {
	t, root := Tree{}, os.DirFS(folder)
	return t, fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case len(t) >= maxFiles:
			return fmt.Errorf("more than %d files: name the folder of the backup itself", maxFiles)
		case entry.IsDir() && IsLitter(entry.Name()):
			return fs.SkipDir
		case entry.IsDir() || IsLitter(entry.Name()):
		case !entry.Type().IsRegular():
			t[name] = file{}
		default:
			info, err := entry.Info()
			if err != nil {
				return err
			}
			t[name] = diskFile(filepath.Join(folder, name), info.Size())
		}
		return nil
	})
}

// openZIP lists a ZIP archive of the tree. An archive within an archive is read into memory.
func (t Tree) openZIP(name string) (Tree, error) {
	if f := t[name]; f.path != "" {
		return readZIP(diskReader(f.path), int64(f.size))
	}
	data, err := t.read(name)
	if err != nil {
		return nil, err
	}
	return readZIP(bytes.NewReader(data), int64(len(data)))
}

func readZIP(from io.ReaderAt, size int64) (Tree, error) {
	archive, err := zip.NewReader(from, size)
	if err != nil {
		return nil, fmt.Errorf("%w: download the backup again, or unpack it and import the folder", err)
	}
	if len(archive.File) > maxFiles {
		return nil, fmt.Errorf("more than %d files: remove logs and other unused files from local:, and back up again", maxFiles)
	}
	t := Tree{}
	for _, f := range archive.File {
		slashed := strings.ReplaceAll(f.Name, `\`, "/") // as PowerShell writes them
		switch name := path.Clean(slashed); {
		case strings.HasSuffix(slashed, "/") || IsLitter(name):
		case !fs.ValidPath(name):
			return nil, fmt.Errorf("the path %q leads out of the archive or is not valid UTF-8: rename or remove that file", f.Name)
		case f.Flags&1 != 0:
			return nil, fmt.Errorf("%q is encrypted: unpack the archive with its password and import the folder", f.Name)
		case f.Mode()&fs.ModeSymlink != 0:
			t[name] = file{}
		default:
			t[name] = file{size: f.UncompressedSize64, open: f.Open}
		}
	}
	return t, nil
}

func (t Tree) has(name string) bool { return t[name].open != nil }

func (t Tree) names() []string { return slices.Sorted(maps.Keys(t)) }

// matching returns the sorted paths that match a pattern of path.Match.
func (t Tree) matching(pattern string) []string {
	var names []string
	for name := range t {
		if matches, _ := path.Match(pattern, name); matches { // the patterns are constants
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// below returns the files in a folder.
func (t Tree) below(folder string) Tree {
	sub, prefix := Tree{}, folder+"/"
	for name, f := range t {
		if rest, ok := strings.CutPrefix(name, prefix); ok {
			sub[rest] = f
		}
	}
	return sub
}

// without returns the files outside of some folders.
func (t Tree) without(folders []string) Tree {
	rest := maps.Clone(t)
	maps.DeleteFunc(rest, func(name string, _ file) bool {
		folder, _, nested := strings.Cut(name, "/")
		return nested && slices.Contains(folders, folder)
	})
	return rest
}

// split returns the sorted files at the top, and the folders by name.
func (t Tree) split() (files []string, folders map[string]Tree) {
	folders = map[string]Tree{}
	for name, f := range t {
		switch folder, rest, nested := strings.Cut(name, "/"); {
		case !nested:
			files = append(files, name)
		case folders[folder] == nil:
			folders[folder] = Tree{rest: f}
		default:
			folders[folder][rest] = f
		}
	}
	slices.Sort(files)
	return files, folders
}

// head returns the start of a file, to recognise its format. It returns what it could read before an error.
func (t Tree) head(name string) []byte {
	if !t.has(name) {
		return nil
	}
	reader, err := t[name].open()
	if err != nil {
		return nil
	}
	defer reader.Close()
	data, _ := io.ReadAll(io.LimitReader(reader, objectexport.HeadBytes))
	return data
}

func (t Tree) size() (sum uint64) {
	for _, f := range t {
		sum += min(f.size, maxTotalBytes) // a stated size cannot overflow the sum
	}
	return sum
}

func (t Tree) read(name string) ([]byte, error) {
	f := t[name]
	if f.open == nil {
		return nil, fmt.Errorf("%s is a link: put the file itself there", name)
	}
	if f.size > maxDomainBytes {
		return nil, fmt.Errorf("%s is larger than %d MiB: %s", name, maxDomainBytes>>20, lessInput)
	}
	data := bytes.NewBuffer(make([]byte, 0, f.size+bytes.MinRead))
	reader, err := f.open()
	if err == nil {
		defer reader.Close()
		_, err = data.ReadFrom(reader) // to the end, where ZIP verifies the checksum
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	return data.Bytes(), nil
}

// ReadAll reads all files. It also returns the links, which it skips.
func (t Tree) ReadAll() (files map[string][]byte, links []string, err error) {
	if t.size() > maxDomainBytes {
		return nil, nil, fmt.Errorf("the files are larger than %d MiB: %s", maxDomainBytes>>20, lessInput)
	}
	files = map[string][]byte{}
	for _, name := range t.names() {
		if !t.has(name) {
			links = append(links, name)
		} else if files[name], err = t.read(name); err != nil {
			return nil, nil, err
		}
	}
	return files, links, nil
}
