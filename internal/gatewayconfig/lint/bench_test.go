// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
)

// BenchmarkReachedFiles assembles and checks 2,000 stylesheets, scripts and JSON schemas with 20 MiB.
func BenchmarkReachedFiles(b *testing.B) {
	const count, bytesPerFile = 2000, 20<<20/2000 + 1
	kinds := []struct{ name, head, part, tail string }{
		{"%d.xsl", `<x:transform xmlns:x="http://www.w3.org/1999/XSL/Transform"><x:import href="0.xsl"/>`,
			"<x:template match=\"order%d\">\n  <item><x:value-of select=\"price * 2\"/></item>\n</x:template>\n",
			"</x:transform>"},
		{"%d.js", "const common = require('./1');\n",
			"function total%d(order) {\n  if (order.items) {\n    return common.sum(order.items) / 2; // half\n" +
				"  }\n}\n", ""},
		{"%d.json", "{", "\"item%d\": {\"type\": \"string\", \"maxLength\": 20},\n", `"last": {}}`},
	}
	settings := []string{"transform", "gatewayscript-location", "json-schema-url"}
	var commands strings.Builder
	local := files{}
	for i := range count {
		kind := kinds[i%len(kinds)]
		name, text := fmt.Sprintf(kind.name, i), []byte(kind.head)
		for len(text) < bytesPerFile {
			text = fmt.Appendf(text, kind.part, i*len(text))
		}
		local[name] = string(text) + kind.tail
		fmt.Fprintf(&commands, "action a%d\n  %s local:///%s\nexit\n", i, settings[i%len(kinds)], name)
	}
	in := domainWith(b, "", commands.String(), local)
	for b.Loop() {
		require.Empty(b, gatewayconfig.Assemble(in).Findings)
	}
}
