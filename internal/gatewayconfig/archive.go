// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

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

// archive is the content of a tar or ZIP file.
type archive struct {
	files            []File
	folders, skipped []string
	budget           *Budget
	// byPath finds the targets of hard links.
	byPath map[string][]byte
}

// ReadArchive returns the regular files of a tar, tar.gz or ZIP archive in their order. It skips and names symbolic links,
// devices and names with control characters. A path that leads outside is an error. Nested archives stay files.
func ReadArchive(data []byte, budget *Budget) (files []File, skipped []string, err error) {
	a, err := readArchive(context.Background(), data, budget)
	if err != nil {
		return nil, nil, err
	}
	return a.files, a.skipped, nil
}

func isZIP(data []byte) bool {
	return bytes.HasPrefix(data, []byte("PK\x03\x04")) || bytes.HasPrefix(data, []byte("PK\x05\x06"))
}

func readArchive(ctx context.Context, data []byte, budget *Budget) (*archive, error) {
	a := &archive{budget: budget, byPath: map[string][]byte{}}
	content := io.NewSectionReader(cancellable{ctx, bytes.NewReader(data)}, 0, int64(len(data)))
	switch {
	case isZIP(data):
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

func (a *archive) readGzip(data io.Reader) error {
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
	if excess := room() + 1 - stream.N; excess > 0 && !a.budget.exhausted() {
		if err := a.budget.take(excess); err != nil {
			return err
		}
	}
	return err
}

func (a *archive) readTar(stream io.Reader) error {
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

func (a *archive) readZIP(data *io.SectionReader) error {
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

func (a *archive) add(name string, mode fs.FileMode, size int64, content io.Reader) error {
	if err := checkPath(name); err != nil {
		return err
	}
	if err := a.budget.take(size); err != nil {
		return err
	}
	// The clone releases the rest of an extended header.
	name = strings.Clone(path.Clean(name))
	a.budget.Bytes = max(0, a.budget.Bytes-int64(len(name)))
	switch {
	case name == ".":
	case hasControl(name), !mode.IsDir() && !mode.IsRegular():
		a.skipped = append(a.skipped, name)
	case mode.IsDir():
		a.folders = append(a.folders, name)
	default:
		data := make([]byte, size)
		if _, err := io.ReadFull(content, data); err != nil {
			return damaged(err)
		}
		if _, err := io.Copy(io.Discard, content); err != nil { // verifies the checksum of ZIP
			return damaged(err)
		}
		a.byPath[name] = data
		a.files = append(a.files, File{Path: name, Data: data, Executable: mode&0o100 != 0})
	}
	return nil
}

// checkPath refuses paths that leave their folder or that a file system cannot hold.
func checkPath(name string) error {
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
