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

// The decoded bytes name a revision, so another result would restart gateways.
func TestUTF16IsDecodedToFixedBytes(t *testing.T) {
	for name, c := range map[string]struct{ data, want string }{
		"little-endian":            {"\xff\xfe\xfc\x00\r\x00\n\x00", "ü\n"},
		"big-endian":               {"\xfe\xff\x00\xfc\x00\r\x00\n", "ü\n"},
		"little-endian, no mark":   {"a\x00b\x00", "ab"},
		"big-endian, no mark":      {"\x00a\x00b", "ab"},
		"only a mark":              {"\xff\xfe", ""},
		"a mark on a later line":   {"\xfe\xff\x00a\x00\n\xfe\xff\x00b", "a\nb"},
		"a mark inside a line":     {"\xfe\xff\x00a\xfe\xff\x00b", "a\ufeffb"},
		"a mark of the other kind": {"\xfe\xff\xff\xfe\x00a", "\ufffea"},
		"a surrogate pair":         {"\xfe\xff\xd8\x3d\xde\x00", "\U0001f600"},
		"lone high surrogates":     {"\xfe\xff\xd8\x3d\x00a\xd8\x3d\xd8\x3d", "\ufffda\ufffd\ufffd"},
		"a lone low surrogate":     {"\xfe\xff\xde\x00\x00a", "\ufffda"},
	} {
		text, err := Decode([]byte(c.data))
		require.NoError(t, err, name)
		assert.Equal(t, c.want, text, name)
	}
}

func TestUTF16WithAnOddLengthOrANullIsRefused(t *testing.T) {
	for _, data := range []string{"\xff\xfea", "a\x00b\x00\n", "\xff\xfe\x00\x00a\x00\x00\x00"} {
		_, err := Decode([]byte(data))
		assert.ErrorIs(t, err, errNotText, "%q", data)
	}
}
