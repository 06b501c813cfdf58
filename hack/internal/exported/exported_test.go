// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func write(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for file, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, file)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(root, file), []byte(text), 0o600))
	}
}

func TestEachNewPublicNameFailsUntilItIsListed(t *testing.T) {
	root := t.TempDir()
	list := filepath.Join(root, "names.txt")
	write(t, root, map[string]string{"go.mod": "module m\ngo 1.26\n", "a/a.go": "package a; type Old struct{}"})
	require.NoError(t, run(root, list, true))

	const private = "package p; type T struct{ Field int }"
	write(t, root, map[string]string{
		"api/p.go": private, "cmd/p/p.go": private, "hack/p.go": private, "test/p.go": private, "tools/p.go": private,
		"internal/p.go": private, "a/internal/p/p.go": private, "a/a_test.go": "package a; var Tested int",
		"a/private.go": "package a; type private struct{ Field int }; func (Old) method() {}",
	})
	require.NoError(t, run(root, list, false))

	write(t, root, map[string]string{"apis/doc.go": "package apis", "a/a.go": `package a
import (api "m/api"; "m/a/internal/p")
type Old struct{ base; Nested struct{ Inner int } }
type base struct{ *base; Promoted int }
func (*Old) Method() {}
type Alias = p.T
type Spec = api.T
type Reader interface{ error; Read() }
const Limit = 1
var Default Old
func New() {}`})
	assert.EqualError(t, run(root, list, false), "these exported Go names are not in "+list+`:
  a Alias
  a Alias.Field
  a Default
  a Limit
  a New
  a Old.Method
  a Old.Nested
  a Old.Nested.Inner
  a Old.Promoted
  a Reader
  a Reader.Read
  a Spec
  apis (package)
`+advice)

	require.NoError(t, run(root, list, true))
	assert.NoError(t, run(root, list, false))
}
