// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
)

var (
	// secretFields hold a file's content, a password or the gateway's serial number.
	secretFields = regexp.MustCompile(`("(?:file|Serial|\w*Pass(?:word|phrase))"\s*:\s*")(?:[^"\\]|\\.)*`)
	secretForms  = regexp.MustCompile(
		`\$[156]\$[\w./$=]+|(?s:-----BEGIN [A-Z ]*PRIVATE KEY.*?END [A-Z ]*PRIVATE KEY-----)`)
)

// redact removes known values, and what has the form of a secret. JSON stays JSON.
func redact(text string, secrets []string) string {
	for _, secret := range slices.SortedFunc(slices.Values(secrets), func(a, b string) int { return len(b) - len(a) }) {
		text = strings.ReplaceAll(text, secret, recording.Removed)
	}
	text = secretFields.ReplaceAllString(text, "${1}"+recording.Removed)
	return secretForms.ReplaceAllString(text, recording.Removed)
}
