// SPDX-License-Identifier: Apache-2.0

package diff

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheDiffOfARemovedKeyAddsNoLine(t *testing.T) {
	diff := Content("live", "old", map[string][]byte{"a.cfg": []byte("exit\n")}, nil)
	assert.Equal(t, "--- live/a.cfg\n+++ old/a.cfg\n@@ -1 +0,0 @@\n-exit\n", diff)
}
