// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"encoding/asn1"
	"encoding/pem"
	"strings"
)

// Go needs minutes to check an RSA key with a huge prime, and the check cannot be cancelled.
const (
	maxKeyBits  = 8192
	maxKeyBytes = 8 << 10
)

// isOversizedKey reports whether a PEM file has a private key that is too expensive to check.
func isOversizedKey(file []byte) bool {
	for block, rest := pem.Decode(file); block != nil; block, rest = pem.Decode(rest) {
		if strings.HasSuffix(block.Type, "PRIVATE KEY") {
			const signByte = 1
			return len(block.Bytes) > maxKeyBytes || longestInteger(block.Bytes) > maxKeyBits/8+signByte
		}
	}
	return false
}

// longestInteger returns the length in bytes of the longest integer in DER data. It also searches octet strings,
// because PKCS #8 wraps the key in one.
func longestInteger(der []byte) (longest int) {
	for len(der) > 0 {
		var value asn1.RawValue
		var err error
		if der, err = asn1.Unmarshal(der, &value); err != nil {
			break
		}
		switch value.Tag {
		case asn1.TagInteger:
			longest = max(longest, len(value.Bytes))
		case asn1.TagSequence, asn1.TagOctetString:
			longest = max(longest, longestInteger(value.Bytes))
		}
	}
	return longest
}
