// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"encoding/hex"
	"regexp"
)

// These patterns match the first bytes of a key in hexadecimal. No certificate or public key begins like that.
const (
	derSequence = `30(?:[0-7].|80|81..|82....|83......)`
	// keyAlgorithm matches the identifiers of RSA, RSA-PSS, DH, EC, DSA, the Edwards curves, ML-DSA and ML-KEM.
	keyAlgorithm = `06..(?:2a864886f70d01(?:010[1a]|03)|2a8648ce(?:3d02|380401)|2b65|60864801650304)`

	pkcs8          = `02010[01]` + derSequence + keyAlgorithm
	encryptedPKCS8 = derSequence + `06..2a864886f70d01(?:05|0c01)`
	pkcs1          = `02010[01]02(?:[1-7].|8[12])` // OpenSSL's DSA keys begin alike.
	sec1           = `02010104[1-4].`
	pkcs12         = `020103` + derSequence + `06092a864886f70d0107`

	// headBytes is enough for each pattern.
	headBytes = 24
)

var (
	keyHead = regexp.MustCompile(`^(?:` + derSequence +
		`(?:` + pkcs8 + `|` + encryptedPKCS8 + `|` + pkcs1 + `|` + sec1 +
		`)|` + hex.EncodeToString([]byte("openssh-key-v1\x00")) + `)`)
	// otherHead matches the start of any certificate, public key or private key in DER.
	otherHead = regexp.MustCompile(`^` + derSequence + `(?:` + derSequence + `(?:a003|06|02)|02010[013]|028[12])`)
	// storeHead matches PKCS #12, and Java's JKS and JCEKS. A store may have nothing but certificates.
	storeHead = regexp.MustCompile(`^(?:` + derSequence + pkcs12 + `|(?:feedfeed|cececece)0000000[12])`)
)

// keyEntries are the identifiers that precede a key in a store: the two key bags of PKCS #12, JKS and JCEKS.
var keyEntries = []string{
	"\x2a\x86\x48\x86\xf7\x0d\x01\x0c\x0a\x01\x01", "\x2a\x86\x48\x86\xf7\x0d\x01\x0c\x0a\x01\x02",
	"\x2b\x06\x01\x04\x01\x2a\x02\x11\x01\x01", "\x2b\x06\x01\x04\x01\x2a\x02\x13\x01",
}

func beginsWith(head *regexp.Regexp, data []byte) bool {
	return head.MatchString(hex.EncodeToString(data[:min(len(data), headBytes)]))
}

// isBinaryKey reports whether data is a private key, the start of one, or a store with one. The key may be encrypted.
func isBinaryKey(data []byte) bool {
	if beginsWith(storeHead, data) {
		// The rest of an incomplete store may have a key.
		return len(data) < derSize(data) || containsAny(string(data), keyEntries...)
	}
	return beginsWith(keyHead, data)
}

// derSize returns the size that a DER sequence states in its first bytes, or 0.
func derSize(data []byte) int {
	const longForm, tagAndLength = 0x80, 2
	isSequence := len(data) >= headBytes && data[0] == 0x30
	if !isSequence || data[1] == longForm || data[1] > longForm+3 {
		return 0
	}
	if data[1] < longForm {
		return tagAndLength + int(data[1])
	}
	digits := data[tagAndLength : tagAndLength+data[1]-longForm]
	size := 0
	for _, digit := range digits {
		size = size<<8 | int(digit)
	}
	return tagAndLength + len(digits) + size
}
