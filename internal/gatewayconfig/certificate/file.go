// SPDX-License-Identifier: Apache-2.0

// Package certificate reads the certificates and keys that gateways use, and describes their periods of validity.
// A gateway loads more formats and algorithms than Go does, so a file that is not understood proves nothing.
package certificate

import (
	"bytes"
	"crypto/x509"
	"encoding/asn1"
	"encoding/base64"
	"encoding/pem"
	"regexp"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// File describes the content of a file. It holds nothing secret, and is zero if the content is not understood.
type File struct {
	// Period is that of the first certificate, or zero.
	Period Period

	isUnderstood bool
	// key identifies the public part of the private key, and certified has the public keys of all certificates.
	key       keyID
	certified map[keyID]bool
}

// LacksCertificate reports whether the file certainly has no certificate.
func (f File) LacksCertificate() bool { return f.isUnderstood && len(f.certified) == 0 }

// LacksKey reports whether the file certainly has no private key.
func (f File) LacksKey() bool { return f.isUnderstood && f.key == "" }

// Mismatch reports whether the private key of one file certainly belongs to no certificate of another file.
func Mismatch(key, certificates File) bool {
	return key.key != "" && len(certificates.certified) > 0 && !certificates.certified[key.key]
}

// encodedStart is pemStart after another round of base64.
const pemStart, encodedStart = "-----BEGIN", "LS0tLS1CRUdJT"

// Read reads a file in PEM or DER. Its work is proportional to the size, plus the work for one private key.
func Read(data []byte) File {
	if text := textfile.DecodePEM(data); bytes.Contains(text, []byte(pemStart)) {
		return readPEM(text)
	} else if bytes.HasPrefix(bytes.TrimSpace(text), []byte(encodedStart)) {
		return File{isUnderstood: true}
	}
	f := File{isUnderstood: true}
	if f.addCertificate(data) || f.addKey(data) || isOtherText(data) {
		return f
	}
	return File{}
}

func readPEM(text []byte) File {
	f, unread := File{isUnderstood: true}, bytes.Count(text, []byte(pemStart))
	first, _ := pem.Decode(text)
	isOnlyPublicKey := unread == 1 && first != nil && strings.HasSuffix(first.Type, "PUBLIC KEY")
	if first == nil || isOnlyPublicKey || isTruncated(string(text)) {
		return f
	}
	for block, rest := pem.Decode(text); block != nil && f.addBlock(block); block, rest = pem.Decode(rest) {
		unread--
	}
	if unread > 0 { // Decode also passes over a malformed block, which may be the one that a gateway uses.
		return File{}
	}
	return f
}

// isTruncated reports whether a text has only one block, and that block has fewer bytes than its DER announces.
func isTruncated(text string) bool {
	_, rest, _ := strings.Cut(text, pemStart)
	label, rest, _ := strings.Cut(rest, "-----")
	isKnown := strings.HasSuffix(label, " CERTIFICATE") || strings.HasSuffix(label, " PRIVATE KEY")
	if !isKnown || strings.Contains(rest, pemStart) {
		return false
	}
	body, _, _ := strings.Cut(rest, "-----")
	body = strings.Join(strings.Fields(body), "")
	// The body is padded with zeros, so that a last incomplete group of characters counts too.
	const group = 4
	der, err := base64.StdEncoding.DecodeString(body + strings.Repeat("A", (group-len(body)%group)%group))
	if err != nil || !bytes.HasPrefix(der, []byte{0x30}) { // Keys and certificates are sequences.
		return false
	}
	_, err = asn1.Unmarshal(der, new(asn1.RawValue))
	return err != nil && strings.Contains(err.Error(), "data truncated") // The library has no type for this error.
}

// addBlock reports whether it has understood the block.
func (f *File) addBlock(block *pem.Block) bool {
	switch block.Type {
	case "CERTIFICATE":
		return f.addCertificate(block.Bytes)
	case "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY":
		isEncrypted := len(block.Headers) > 0
		return !isEncrypted && f.key == "" && f.addKey(block.Bytes)
	case "EC PARAMETERS", "DH PARAMETERS", "CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST":
		return true
	}
	return false
}

func (f *File) addCertificate(der []byte) bool {
	parsed, err := x509.ParseCertificate(der)
	if err != nil {
		return false
	}
	id := idOf(parsed.PublicKey)
	if id == "" {
		return false
	}
	if f.certified == nil {
		f.Period, f.certified = Period{parsed.NotBefore.Unix(), parsed.NotAfter.Unix()}, map[keyID]bool{}
	}
	f.certified[id] = true
	return true
}

func (f *File) addKey(der []byte) bool {
	f.key = idOf(publicPartOf(der))
	return f.key != ""
}

var (
	webPage = regexp.MustCompile(`(?i)^\s*<(!doctype html|html)`)
	// encodedData matches a part of every text form of a key or a certificate.
	encodedData = regexp.MustCompile(`[A-Za-z0-9+/_-]{32}`)
)

// isOtherText reports whether a file is a text that cannot hold a key or a certificate.
func isOtherText(data []byte) bool {
	const inspected = 4 << 10 // This bounds the work of the regular expressions.
	text, err := textfile.Decode(data)
	if err != nil || textfile.HasControl(strings.NewReplacer("\n", "", "\t", "").Replace(text)) {
		return false
	}
	isShort := len(text) <= inspected
	return webPage.MatchString(text[:min(len(text), inspected)]) || (isShort && !encodedData.MatchString(text))
}
