// SPDX-License-Identifier: Apache-2.0

package diff

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheDiffOfARemovedKeyAddsNoLine(t *testing.T) {
	diff, err := Content("live", "old", map[string][]byte{"a.cfg": []byte("exit\n")}, nil)
	require.NoError(t, err)
	assert.Equal(t, "--- live/a.cfg\n+++ old/a.cfg\n@@ -1 +0,0 @@\n-exit\n", diff)
}
