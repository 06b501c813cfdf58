// SPDX-License-Identifier: Apache-2.0

package textfile

import (
	"bytes"
	"encoding/binary"
	"unicode/utf8"
)

// separateLowSurrogates reads stored ConfigMaps and Secrets in damaged UTF-16. Their revisions have one U+FFFD for each
// lone surrogate, but x/text writes only one for two low surrogates in a row. So this function replaces the second.
func separateLowSurrogates(data []byte, order binary.ByteOrder) []byte {
	const unitSize, surrogateMask, lowSurrogate = 2, 0xfc00, 0xdc00
	isLow := func(at int) bool { return order.Uint16(data[at:])&surrogateMask == lowSurrogate }
	separated := bytes.Clone(data)
	for at := unitSize; at+unitSize <= len(data); at += unitSize {
		if isLow(at-unitSize) && isLow(at) {
			order.PutUint16(separated[at:], utf8.RuneError)
		}
	}
	return separated
}
