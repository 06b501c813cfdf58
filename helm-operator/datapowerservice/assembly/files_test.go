// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
)

func TestTheFilesOfAnArchiveAreHashedByTheirPathsUpToALimit(t *testing.T) {
	packed := func(count int, text string) map[string][]byte {
		files := []archive.File{{Path: "js/hello.js", Data: []byte(text)}}
		for i := range count {
			files = append(files, archive.File{Path: fmt.Sprint(i)})
		}
		data, err := archive.Write(files)
		require.NoError(t, err)
		return map[string][]byte{"local.tgz": data, "plain.cfg": []byte("top")}
	}
	hashes := fileHashes("key", gatewayconfig.Objects{
		"a": packed(1, "old"), "b": packed(1, "new"), "large": packed(maxHashedFiles, "old"),
	})
	assert.Equal(t, []string{"0", "js/hello.js", "plain.cfg"}, slices.Sorted(maps.Keys(hashes["a"])))
	assert.Equal(t, hashes["a"]["0"], hashes["b"]["0"])
	assert.NotEqual(t, hashes["a"]["js/hello.js"], hashes["b"]["js/hello.js"])
	assert.Equal(t, []string{"local.tgz", "plain.cfg"}, slices.Sorted(maps.Keys(hashes["large"])))
	assert.NotEqual(t, hashes["a"], fileHashes("other", gatewayconfig.Objects{"a": packed(1, "old")})["a"])
}
