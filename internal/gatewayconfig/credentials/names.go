// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"regexp"
	"slices"
)

// SecretWords is the vocabulary of names whose values are secret, as a regular expression for lower-case text.
// Commands, exports, scripts and must-gather all use it.
const SecretWords = `(?:passw(?:or)?d|pass(?:phrase|code)|(?:db|user|auth|key|store)pass|pwd|secret|token|` +
	`credentials?|` +
	`(?:api|access|account|secret|private|shared|master|signing|subscription|encryption|hmac|aes)[_-]?key)`

// SecretWordParts returns substrings, and each secret name contains at least one of them. Callers search for these
// substrings first, because that is much faster than the regular expressions.
func SecretWordParts() []string { return slices.Clone(nameParts) }

var nameParts = []string{"pass", "pwd", "secret", "token", "key", "authorization", "credential"}

// secretName matches a name that ends in a secret word, or in such a word and a qualifier.
var secretName = regexp.MustCompile(`(?i)(` + SecretWords + `|(^|[_-])pass|authorization)` +
	`[_-]?(\d*|value|text|string|header|hash|b64|base64|prod|test|dev)$`)
