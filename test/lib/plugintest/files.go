// SPDX-License-Identifier: Apache-2.0

package plugintest

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
)

// Files are contents by path.
type Files map[string]string

func (f Files) With(more Files) Files {
	all := maps.Clone(f)
	maps.Copy(all, more)
	return all
}

func (f Files) Below(prefix string) Files {
	moved := Files{}
	for name, text := range f {
		moved[prefix+name] = text
	}
	return moved
}

func (f Files) Zip(t testing.TB) string {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for name, text := range f { // in any order
		w, err := archive.Create(name)
		require.NoError(t, err)
		_, err = io.WriteString(w, text)
		require.NoError(t, err)
	}
	require.NoError(t, archive.Close())
	return out.String()
}

func (f Files) Write(t testing.TB) {
	for name, text := range f {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
}

func FilesOf(t *testing.T, folder string) Files {
	found := Files{}
	require.NoError(t, fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := os.ReadFile(filepath.Join(folder, name))
		found[name] = string(data)
		return err
	}))
	return found
}

const (
	PlainService = `apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gw}
spec:
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  version: 10.6-lts
  users:
    - {name: admin, accessLevel: privileged, passwordSecret: gw-admin}
`
	ShopService  = PlainService + "  domains:\n    - {name: shop, dpApp: {config: [shop]}}\n"
	BrokenConfig = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata:\n" +
		"  shop.cfg: |\n    matching a\n      urlmatch \"*\n    exit\n"
)

// PowerShell returns a text as Windows PowerShell redirects it.
func PowerShell(text string) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
		data = binary.LittleEndian.AppendUint16(data, unit)
	}
	return string(data)
}
