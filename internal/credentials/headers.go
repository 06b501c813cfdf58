// SPDX-License-Identifier: Apache-2.0

package credentials

// IsSecretHeader reports whether the name or the value of an HTTP header shows that the value is a credential.
func IsSecretHeader(name, value string) bool {
	return value != "" && (secretName.MatchString(name) || authorization.MatchString(value))
}
