// SPDX-License-Identifier: Apache-2.0

package config

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// simulatorLines returns the log's lines of the category simulator, without their tags.
func simulatorLines(c *Config) (lines []string) {
	for line := range strings.Lines(c.Log()) {
		if text, found := strings.CutPrefix(line, "[shop][simulator][warn] "); found {
			lines = append(lines, strings.TrimSpace(text))
		}
	}
	return lines
}

func TestTheLogNamesWhatTheSimulatorIgnores(t *testing.T) {
	const settings, commands = ": The simulator ignores these settings: ", "The simulator ignores these commands: "
	for text, want := range map[string][]string{
		WebService("a", 80) + ScriptedService("b"): nil,
		"source-http a\n  acl hush\nexit\nsource-http a\n  max-url-len 1\n  acl hush\nexit": {
			"source-http(a)" + settings + "acl, max-url-len",
		},
		"acl nobody\n  reset\n  deny hush\n  allow hush\nexit": {
			commands + "acl", "acl(nobody)" + settings + "deny, allow",
		},
		"mpgw a\n  backend_url hush\n  request-attachments reject\n  propagate-uri\nexit": {
			"mpgw(a)" + settings + "backend_url, request-attachments",
		},
		"crypto; valcred a; require-crl; no check-dates; exit": {"valcred(a)" + settings + "require-crl"},
		"mpgw a; acl hush; reset; exit":                        nil,
		"mpgw a; acl hush; exit; no mpgw a":                    nil,
		"unknown hush\nexec store:///hush.cfg":                 {commands + "unknown, exec"},
	} {
		loaded := inShop(text)
		assert.Empty(t, loaded.Errors, text)
		assert.Equal(t, want, simulatorLines(loaded), text)
		assert.NotContains(t, loaded.Log(), "hush", text)
	}
}

func TestAnUnprovenOrderOfObjectsIsNoRefusedCommand(t *testing.T) {
	loaded := inShop("rule r\n  action a\nexit\naction a\nexit")
	assert.Empty(t, loaded.Errors)
	assert.Len(t, loaded.Unchecked, 1)
	assert.Regexp(t, `:2: action refers to a, which is defined later\. A gateway may`, simulatorLines(loaded))
}
