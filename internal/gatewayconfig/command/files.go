// SPDX-License-Identifier: Apache-2.0

package command

import (
	"path"
	"slices"
	"strings"
)

// keyExtensions are those of files that hold private keys, often in a binary form.
var keyExtensions = []string{
	".p12", ".pfx", ".p8", ".pk8", ".jks", ".jceks", ".keystore", ".kdb", ".sth", ".keytab", ".key",
}

// HasKeyExtension reports whether the name of a file says that the file holds a private key.
func HasKeyExtension(name string) bool {
	return slices.Contains(keyExtensions, strings.ToLower(path.Ext(name)))
}

// IsKeyClass reports whether a command, or a class of an export, defines an object whose file is a secret key.
func IsKeyClass(name string) bool {
	switch name {
	case "key", "sskey", "kerberos-keytab", "CryptoKey", "CryptoSSKey", "CryptoKerberosKeytab":
		return true
	}
	return false
}

// LocalPath returns the path that a URL names in local:, or "" for another URL.
func LocalPath(url string) string {
	if name, isLocal := strings.CutPrefix(url, "local:"); isLocal {
		return strings.TrimLeft(name, "/")
	}
	return ""
}
