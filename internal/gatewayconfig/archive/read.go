// SPDX-License-Identifier: Apache-2.0

// Package archive reads users' tar and ZIP archives within a budget, and writes reproducible archives.
package archive

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

const tarBlock = 512

// ErrNotArchive is returned for data in none of the supported formats.
var ErrNotArchive = errors.New("is not a tar, tar.gz or ZIP archive")

// File is a regular file of an archive.
type File struct {
	// Path is relative and clean, with slashes.
	Path       string
	Data       []byte
	Executable bool
}

// Content is what is in a tar or ZIP file.
type Content struct {
	Files            []File
	Folders, Skipped []string
	budget           *Budget
	// byPath finds the targets of hard links.
	byPath map[string][]byte
}

// Read returns the regular files of a tar, tar.gz or ZIP archive in their order. It skips and names symbolic links,
// devices and names with control characters. A path that leads outside is an error. Nested archives stay files.
func Read(data []byte, budget *Budget) (files []File, skipped []string, err error) {
	a, err := ReadContext(context.Background(), data, budget)
	if err != nil {
		return nil, nil, err
	}
	return a.Files, a.Skipped, nil
}

// IsZIP reports whether data begins like a ZIP archive.
func IsZIP(data []byte) bool {
	return bytes.HasPrefix(data, []byte("PK\x03\x04")) || bytes.HasPrefix(data, []byte("PK\x05\x06"))
}

// ReadContext is [Read] with cancellation. It also returns the folders.
func ReadContext(ctx context.Context, data []byte, budget *Budget) (*Content, error) {
	a := &Content{budget: budget, byPath: map[string][]byte{}}
	content := io.NewSectionReader(cancellable{ctx, bytes.NewReader(data)}, 0, int64(len(data)))
	switch {
	case IsZIP(data):
		return a, a.readZIP(content)
	case bytes.HasPrefix(data, []byte{0x1f, 0x8b}):
		return a, a.readGzip(content)
	}
	return a, a.readTar(content)
}

var errOverlap = errors.New("its members overlap")

func damaged(err error) error { return fmt.Errorf("is a damaged archive (%w): pack it again", err) }

// paddedGzip ignores what follows the last gzip member.
type paddedGzip struct{ *gzip.Reader }

func (p paddedGzip) Read(buffer []byte) (int, error) {
	n, err := p.Reader.Read(buffer)
	if errors.Is(err, gzip.ErrHeader) {
		err = io.EOF
	}
	return n, err
}

func (a *Content) readGzip(data io.Reader) error {
	// BSD tar pads its output with zeros. With enough of them, any padding ends the stream with gzip.ErrHeader.
	const gzipHeader = 10
	unzipped, err := gzip.NewReader(io.MultiReader(data, bytes.NewReader(make([]byte, gzipHeader))))
	if err != nil {
		return damaged(err)
	}
	// Headers and padding take time, too. What exceeds the usual amount for each file counts as content.
	const overhead = 4 * tarBlock
	room := func() int64 { return a.budget.Bytes + int64(a.budget.Files)*overhead }
	stream := &io.LimitedReader{R: paddedGzip{unzipped}, N: room() + 1}
	if err = a.readTar(stream); err == nil {
		// The checksum is at the end.
		if _, rest := io.Copy(io.Discard, stream); rest != nil {
			err = damaged(rest)
		}
	}
	if excess := room() + 1 - stream.N; excess > 0 && !a.budget.Exhausted() {
		if err := a.budget.Take(excess); err != nil {
			return err
		}
	}
	return err
}

func (a *Content) readTar(stream io.Reader) error {
	buffered := bufio.NewReader(stream)
	first, err := buffered.Peek(tarBlock)
	if errors.Is(err, io.EOF) {
		return ErrNotArchive
	} else if err != nil {
		return damaged(err)
	}
	if _, err := tar.NewReader(bytes.NewReader(first)).Next(); errors.Is(err, tar.ErrHeader) {
		return ErrNotArchive
	}
	reader := tar.NewReader(buffered)
	for {
		header, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return damaged(err)
		}
		mode := header.FileInfo().Mode()
		switch header.Typeflag {
		case tar.TypeXGlobalHeader: // git archive writes one
		case tar.TypeLink:
			target, found := a.byPath[path.Clean(header.Linkname)]
			if !found {
				mode = fs.ModeSymlink
			}
			err = a.add(header.Name, mode, int64(len(target)), bytes.NewReader(target))
		default:
			err = a.add(header.Name, mode, header.Size, reader)
		}
		if err != nil {
			return err
		}
	}
}

func (a *Content) readZIP(data *io.SectionReader) error {
	reader, err := zip.NewReader(data, data.Size())
	if err != nil {
		return damaged(err)
	}
	if overlap(reader.File, uint64(data.Size())) {
		return damaged(errOverlap)
	}
	for _, member := range reader.File {
		name, mode := strings.ReplaceAll(member.Name, `\`, "/"), member.Mode() // PowerShell writes backslashes
		const encrypted = 1
		switch {
		case strings.HasPrefix(name, "__MACOSX/"):
			continue
		case member.Flags&encrypted != 0:
			return errors.New("is an encrypted archive: pack it without a password")
		case strings.HasSuffix(name, "/"):
			mode = fs.ModeDir
		}
		content, err := member.Open()
		if err != nil {
			return damaged(err)
		}
		if err := errors.Join(a.add(name, mode, int64(member.UncompressedSize64), content), content.Close()); err != nil {
			return err
		}
	}
	return nil
}

// overlap reports whether the members have more compressed bytes than their archive. The same bytes would then be
// decompressed again and again, even for members that are empty.
func overlap(members []*zip.File, archiveSize uint64) bool {
	for _, member := range members {
		if member.CompressedSize64 > archiveSize {
			return true
		}
		archiveSize -= member.CompressedSize64
	}
	return false
}

func (a *Content) add(name string, mode fs.FileMode, size int64, content io.Reader) error {
	if err := CheckPath(name); err != nil {
		return err
	}
	if err := a.budget.Take(size); err != nil {
		return err
	}
	// The clone releases the rest of an extended header.
	name = strings.Clone(path.Clean(name))
	a.budget.Bytes = max(0, a.budget.Bytes-int64(len(name)))
	switch {
	case name == ".":
	case textfile.HasControl(name), !mode.IsDir() && !mode.IsRegular():
		a.Skipped = append(a.Skipped, name)
	case mode.IsDir():
		a.Folders = append(a.Folders, name)
	default:
		data := make([]byte, size)
		if _, err := io.ReadFull(content, data); err != nil {
			return damaged(err)
		}
		if _, err := io.Copy(io.Discard, content); err != nil { // verifies the checksum of ZIP
			return damaged(err)
		}
		a.byPath[name] = data
		a.Files = append(a.Files, File{Path: name, Data: data, Executable: mode&0o100 != 0})
	}
	return nil
}

// CheckPath refuses paths that leave their folder or that a file system cannot hold.
func CheckPath(name string) error {
	elements := strings.SplitN(name, "/", maxDepth+1)
	switch {
	case path.IsAbs(name), slices.Contains(elements, ".."):
		return fmt.Errorf("has the path %.100q, which leads outside of its folder: use relative paths without \"..\"", name)
	case len(name) > maxPathBytes, len(elements) > maxDepth,
		slices.ContainsFunc(elements, func(e string) bool { return len(e) > maxNameBytes }):
		return fmt.Errorf("has the path %.100q, which %w of %d levels, %d bytes, or %d bytes for a name: shorten it",
			name, ErrLimit, maxDepth, maxPathBytes, maxNameBytes)
	}
	return nil
}

// cancellable is the data of an archive. Reads fail once the context is cancelled.
type cancellable struct {
	ctx  context.Context
	data io.ReaderAt
}

func (c cancellable) ReadAt(buffer []byte, offset int64) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.data.ReadAt(buffer, offset)
}
