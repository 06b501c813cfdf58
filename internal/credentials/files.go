// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"bytes"
	"crypto/x509"
	"path"
	"regexp"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

// keyTexts are the forms of keys in text: PEM, OpenPGP, JSON web keys, PuTTY and LTPA. The literal spares most files the pattern.
// No pattern matches a program that only mentions a form.
var keyTexts = []struct {
	literal string
	pattern *regexp.Regexp
}{
	{"PRIVATE KEY-----", regexp.MustCompile(`BEGIN [A-Z ]*PRIVATE KEY-----(\r?\n[\w+/]|(\W|\\[nr])*([\w+/]{40}|Proc-Type))`)},
	{"PRIVATE KEY BLOCK-----", regexp.MustCompile(`BEGIN PGP PRIVATE KEY BLOCK-----\s+\w`)},
	{`"kty"`, regexp.MustCompile(`"[dk]"\s*:\s*"[\w-]{22}`)},
	{"PuTTY-User-Key-File", regexp.MustCompile(`Private-Lines: \d`)},
	{"com.ibm.websphere.ltpa.", regexp.MustCompile(`ltpa\.(PrivateKey|3DESKey)=[\w+/]{20}`)},
}

var (
	// enter matches the command with which a gateway's files begin.
	enter = regexp.MustCompile(`(?m)^(top\s*;\s*)?configure terminal\s*;?\s*$`)

	aaaEntry    = regexp.MustCompile(`(?s)<(\w+:)?Authenticate[\s>].*?</(\w+:)?Authenticate\s*>`)
	aaaPassword = regexp.MustCompile(`<(\w+:)?Password(\s[^>/]*)?>\s*([^<\s]|<!\[)`)
)

// IsPrivateKey reports whether a file is or contains a private key.
func IsPrivateKey(name string, data []byte) bool {
	if command.HasKeyExtension(name) {
		return true
	}
	if bytes.HasPrefix(data, []byte{0x30}) { // a DER sequence
		_, pkcs8 := x509.ParsePKCS8PrivateKey(data)
		_, pkcs1 := x509.ParsePKCS1PrivateKey(data)
		_, ec := x509.ParseECPrivateKey(data)
		if pkcs8 == nil || pkcs1 == nil || ec == nil {
			return true
		}
	}
	for _, form := range keyTexts {
		if bytes.Contains(data, []byte(form.literal)) && form.pattern.Match(data) {
			return true
		}
	}
	return false
}

// IsCommands reports whether a file has commands for a Scanner. Copies of start-up files have any name.
func IsCommands(name string, data []byte) bool {
	const head = 4 << 10
	data = bytes.TrimPrefix(data[:min(len(data), head)], []byte("\ufeff"))
	return strings.EqualFold(path.Ext(name), ".cfg") || bytes.Contains(data, []byte("configure terminal")) && enter.Match(data)
}

// WithoutAAAPasswords replaces the entries of an AAA information file that have a password. The whole entry goes, because an
// empty password would let everyone log in. Other files are returned as they are.
func WithoutAAAPasswords(data []byte, with string) []byte {
	if !bytes.Contains(data, []byte("datapower.com/AAAInfo")) {
		return data
	}
	return aaaEntry.ReplaceAllFunc(data, func(entry []byte) []byte {
		if aaaPassword.Match(entry) {
			return []byte(with)
		}
		return entry
	})
}
