// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEachNamedValueIsReplacedAndItsNameStays(t *testing.T) {
	for _, form := range []string{
		`parameter "partner" "hush"`, `inject back "X-Partner" "hush"`, `inject "X-Partner" "hush"`,
		`header "partner" "hush"`, `add-header-policy "*" "X-Partner" "hush"`, `Protected-Header kid "hush"`,
		`header-rewrite X-Partner "hush" "hush"`, `setvar INPUT var://context/a/b "hush"`, `variable partner "hush"`,
		"variable \"var://context/a/b\"\n  value \"hush\"", `modify "*/*/*?Property=Value" change "hush"`,
		`action a; parameter partner "hush"; exit`,
		`<ParameterName>a</ParameterName><ParameterValue>hush</ParameterValue>`,
	} {
		for _, start := range []string{"", "  ", "\t", "#  ", "\u00a0"} {
			text := start + form + "\r\n"
			assert.Equal(t, strings.ReplaceAll(text, "hush", "X"), WithoutNamedValues(text, "X"))
		}
	}
	assert.Equal(t, `parameter a "X" "X"`, WithoutNamedValues("parameter a two words", "X"))
	assert.Equal(t, "<Value>X</Value>", WithoutNamedValues("<Value><![CDATA[<a>\n]]></Value>", "X"))
	for _, text := range []string{
		`  parameter "a" ""`, "  max-header-count 0", "  port 8080", "<Value/>\n<Name>a</Name>",
		"20270105T180000Z [error] parameter a is invalid",
	} {
		assert.Equal(t, text, WithoutNamedValues(text, "X"))
	}
}
