// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"bytes"
	"path"
	"regexp"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

var (
	// enter matches the command with which a gateway's files begin.
	enter = regexp.MustCompile(`(?m)^(top\s*;\s*)?configure terminal\s*;?\s*$`)

	aaaEntry    = regexp.MustCompile(`(?s)<(\w+:)?Authenticate[\s>].*?</(\w+:)?Authenticate\s*>`)
	aaaPassword = regexp.MustCompile(`<(\w+:)?Password(\s[^>/]*)?>\s*([^<\s]|<!\[)`)
)

// IsPrivateKey reports whether a file is or contains a private key.
func IsPrivateKey(name string, data []byte) bool {
	isNamedAsKey := command.HasKeyExtension(name) && !marker.IsFile(data)
	return isNamedAsKey || isBinaryKey(data) || len(keysIn(string(data))) > 0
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
