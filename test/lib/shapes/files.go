// SPDX-License-Identifier: Apache-2.0

package shapes

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

var fileShapes = []Shape{
	{"noise", 16, 31 << 10, func(kib int) *Service {
		s := newService()
		for i, chunk := range slices.Collect(slices.Chunk(noise(kib<<10, 256), objectBytes)) {
			s.withLocal(fmt.Sprint(i, ".bin"), chunk)
		}
		return s
	}},
	{"archive-of-zeros", 64, 126 << 10, func(kib int) *Service {
		return newService().withLocal("a.tgz", archiveOf([]string{"zeros"}, make([]byte, kib<<10)))
	}},
	{"archives-that-compress-slowly", 16, 100 << 10, func(kib int) *Service {
		s := newService()
		for i, chunk := range slices.Collect(slices.Chunk(noise(kib<<10, 2), 4<<20)) {
			s.withLocal("a.tgz", archiveOf([]string{fmt.Sprint(i)}, chunk))
		}
		return s
	}},
	// Only compressing shows that this shape exceeds the limit of the compressed revision.
	{"slow-files-before-noise", 16, 11 << 10, func(kib int) *Service {
		s := newService()
		for i, chunk := range slices.Collect(slices.Chunk(noise(5*kib<<9, 2), 4<<20)) {
			s.withLocal("a.tgz", archiveOf([]string{fmt.Sprint(i)}, chunk))
		}
		for i, chunk := range slices.Collect(slices.Chunk(noise(kib<<10, 256), objectBytes)) {
			s.withLocal(fmt.Sprint("y", i, ".bin"), chunk).withLocal(fmt.Sprint("z", i, ".bin"), chunk)
		}
		return s
	}},
	{"long-paths-on-volumes", 100, 90_000, func(size int) *Service {
		s := newService()
		names := strings.Fields(numbered("a/b/c/"+strings.Repeat("n", 150)+"%d ", size))
		for _, folder := range []string{"local", "local/shop", "local/shop/a", "local/shop/a/b"} {
			s.Spec.Storage = append(s.Spec.Storage, v1beta3.Storage{
				Type: v1beta3.StorageTypePersistent, Path: "/opt/ibm/datapower/drouter/" + folder,
				Size: new(resource.MustParse("1Gi")),
			})
		}
		for chunk := range slices.Chunk(names, keysPerObject) {
			s.withLocal("a.tgz", archiveOf(chunk, bytes.Repeat([]byte("a"), 400)))
		}
		return s
	}},
	{"all-limits-at-once", 1, 1000, func(permille int) *Service { return nearAllLimits(permille, 400) }},
	{"overlapping-zip-members", 50, 0, func(size int) *Service {
		return newService().withLocal("a.zip", overlappingZIP(size))
	}},
	{"many-uses-of-one-configmap", 100, 99_000, func(size int) *Service {
		s := newService().withLocal("a.js", []byte("a"))
		app := s.Spec.Domains[0].DPApp
		app.Local = slices.Repeat(app.Local, size)
		return s
	}},
}

// nearAllLimits returns a service with a share of the limits for commands, handlers, files and compressed bytes. Each
// of its many small files has fileBytes.
func nearAllLimits(permille, fileBytes int) *Service {
	s := newService().withCommands(handlers(99*permille) + strings.Repeat(comment, 1300*permille))
	for i, chunk := range slices.Collect(slices.Chunk(noise(22*permille<<10, 256), objectBytes)) {
		s.withLocal(fmt.Sprint(i, ".bin"), chunk)
	}
	s.Spec.Domains = append(s.Spec.Domains,
		v1beta3.Domain{Name: "copy", DPApp: &v1beta3.DPApp{Local: s.Spec.Domains[0].DPApp.Local}})
	for names := range slices.Chunk(strings.Fields(numbered("%d ", 90*permille)), keysPerObject) {
		s.withLocal("a.tgz", archiveOf(names, make([]byte, fileBytes)))
	}
	return s
}

// noise returns random bytes with as many different values as letters says.
func noise(size, letters int) []byte {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	for i, b := range data {
		data[i] = byte((int(b)%letters + 'a') % 256)
	}
	return data
}

// archiveOf returns a tar.gz archive whose files have the same content. Writing to a buffer cannot fail.
func archiveOf(names []string, content []byte) []byte {
	var packed bytes.Buffer
	zipped, _ := gzip.NewWriterLevel(&packed, 2)
	writer := tar.NewWriter(zipped)
	for _, name := range names {
		_ = writer.WriteHeader(&tar.Header{Name: name, Size: int64(len(content))})
		_, _ = writer.Write(content)
	}
	_, _ = writer.Close(), zipped.Close()
	return packed.Bytes()
}

// overlappingZIP returns an archive whose directory lists the same member many times. The member is empty, but its
// compressed data are long.
func overlappingZIP(size int) []byte {
	const emptyBlock, lastBlock = "\x00\x00\x00\xff\xff", "\x01\x00\x00\xff\xff"
	stream := strings.Repeat(emptyBlock, 100*size) + lastBlock
	var packed bytes.Buffer
	writer := zip.NewWriter(&packed)
	header := &zip.FileHeader{Name: "a", Method: zip.Deflate, CompressedSize64: uint64(len(stream))}
	member, _ := writer.CreateRaw(header)
	_, _ = member.Write([]byte(stream))
	_ = writer.Close()

	const endRecordBytes = 22
	data := packed.Bytes()
	directory, end := bytes.LastIndex(data, []byte("PK\x01\x02")), len(data)-endRecordBytes
	entries, endRecord := bytes.Repeat(data[directory:end], size), data[end:]
	binary.LittleEndian.PutUint16(endRecord[8:], uint16(size))
	binary.LittleEndian.PutUint16(endRecord[10:], uint16(size))
	binary.LittleEndian.PutUint32(endRecord[12:], uint32(len(entries)))
	return slices.Concat(data[:directory], entries, endRecord)
}
