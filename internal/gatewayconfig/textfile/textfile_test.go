// SPDX-License-Identifier: Apache-2.0

package textfile

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOtherBytesStay(t *testing.T) {
	text, err := Decode([]byte("M\xfcller\r\n"))
	require.NoError(t, err)
	assert.Equal(t, "M\xfcller\n", text)
	for _, data := range []string{"\xff\xferaw\r\nkey", "\x7fELF\x00\r\n", "#!/bin/sh\ncat <<E\nHTTP/1.0\r\nE\n"} {
		assert.Equal(t, data, string(DecodePEM([]byte(data))))
		assert.Equal(t, data, string(DecodeScript([]byte(data))))
	}
}
