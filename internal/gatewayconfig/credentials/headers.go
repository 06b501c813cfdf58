// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"encoding/base64"
	"regexp"
	"strings"
)

var (
	// schemeAndWord matches the scheme of an Authorization header, and the word after that scheme.
	schemeAndWord = regexp.MustCompile(`\b(?i:(basic)|bearer) +([\w.~+/-]+)`)
	// prose matches a word of a sentence or a title, such as "token-based", "JWTs", "OAuth2.0" or "AccessToken".
	prose = regexp.MustCompile(`^([A-Z]{0,5}[a-z]{0,15}(\d(\.\d)?)?([A-Z][a-z]{3,15}|Key|Id)*([._/-]|$))+$`)
)

// hasAuthorization reports whether a text has a Basic or Bearer credential. The text may also be a summary or a realm,
// so the scheme alone proves nothing.
func hasAuthorization(text string) bool {
	if !strings.Contains(text, " ") {
		return false
	}
	const shortestToken = 8
	for _, match := range schemeAndWord.FindAllStringSubmatch(text, -1) {
		isBasic := match[1] != ""
		word := match[2]
		if isBasic && isEncodedLogin(word) {
			return true
		}
		if !isBasic && len(word) >= shortestToken && !prose.MatchString(word) {
			return true
		}
	}
	return false
}

func isEncodedLogin(word string) bool {
	login, err := base64.RawStdEncoding.DecodeString(word)
	return err == nil && plainLogin.Match(login)
}

// IsSecretHeader reports whether the name or the value of an HTTP header shows that the value is a credential.
func IsSecretHeader(name, value string) bool {
	return value != "" && (secretName.MatchString(name) || authorization.MatchString(value))
}
