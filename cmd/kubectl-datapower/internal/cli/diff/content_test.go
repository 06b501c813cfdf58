// SPDX-License-Identifier: Apache-2.0

package diff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheDiffOfARemovedKeyAddsNoLine(t *testing.T) {
	diff := Content("live", "old", map[string][]byte{"a.cfg": []byte("exit\n")}, nil)
	assert.Equal(t, "--- live/a.cfg\n+++ old/a.cfg\n@@ -1,1 +0,0 @@\n-exit\n", diff)
}

func TestManyEditsOfALargeFileShowOnlyTheEditedLines(t *testing.T) {
	var before, after strings.Builder
	for i := range 1000 {
		const object = "xml-manager m%d\n  cache-size %d\nexit\n"
		fmt.Fprintf(&before, object, i, 1)
		fmt.Fprintf(&after, object, i, min(1, i%5))
	}
	assert.Equal(t, 200, strings.Count(Texts("a", "b", before.String(), after.String()), "\n- "))
}
