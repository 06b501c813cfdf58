// SPDX-License-Identifier: Apache-2.0

package archive

import (
	"archive/tar"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestBudgetIsShared(t *testing.T) {
	for name, data := range map[string]string{
		"files":   shapes.ZIP(t, "a", "b", "c"),
		"padding": shapes.Gzip(t, strings.Repeat("\x00", 60_000)),
	} {
		budget := &Budget{Bytes: 100_000, Files: 4}
		_, _, err := Read([]byte(data), budget)
		require.NoError(t, err, name)
		_, _, err = Read([]byte(data), budget)
		assert.ErrorIs(t, err, ErrLimit, name)
	}
}

func FuzzReadArchive(f *testing.F) {
	plain := shapes.Tar(f, tar.Header{Name: "a/b"}, tar.Header{Name: "c", Typeflag: tar.TypeLink, Linkname: "a/b"})
	for _, seed := range []string{plain, shapes.Gzip(f, plain), shapes.ZIP(f, "a", `b\c`)} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		const limit = 1 << 16
		var files []File
		var err error
		shapes.RequireBoundedMemory(t, len(data), func() {
			files, _, err = Read(data, &Budget{Bytes: limit, Files: 100})
		})
		if err != nil {
			require.Empty(t, files)
			return
		}
		size := 0
		for _, file := range files {
			require.True(t, filepath.IsLocal(file.Path), file.Path)
			size += len(file.Data)
		}
		require.LessOrEqual(t, size, limit)
		packed, err := Write(files)
		require.NoError(t, err)
		again, _, err := Read(packed, NewBudget())
		require.NoError(t, err)
		require.ElementsMatch(t, files, again)
	})
}
