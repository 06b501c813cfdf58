// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"encoding/binary"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEveryEncodingGivesTheSameRevision(t *testing.T) {
	const bom = "\ufeff"
	content := fullKeys(t)
	content["secret/s/salt"], content["secret/s/method"], content["secret/s/password"] = "NaCl", "md5", "Grüße 🔑 \n  "
	content["configmap/tools/tool"] = "#!/bin/sh\necho\n"
	assemble := func(encode func(string) string) Result {
		encoded := keys{}
		for name, text := range content {
			encoded[name] = encode(strings.TrimSuffix(text, "\n") + "\n")
		}
		in := input(t, fullSpec+"extraExe: [tools]", encoded)
		in.Spec.Domains[0].Certs, in.Spec.Domains[0].DPApp.Local = nil, nil // these are bytes, not text
		return Assemble(in)
	}
	expected := assemble(strings.Clone)
	require.Empty(t, expected.Findings)
	assert.Equal(t, "Grüße 🔑 ", expected.Passwords["admin"])
	crlf := strings.NewReplacer("\n", "\r\n").Replace
	for name, encode := range map[string]func(string) string{
		"CRLF":               crlf,
		"CRLF twice":         func(s string) string { return crlf(crlf(s)) },
		"CR":                 strings.NewReplacer("\n", "\r").Replace,
		"BOM":                func(s string) string { return bom + s },
		"UTF-16LE":           func(s string) string { return utf16Of(binary.LittleEndian, bom+crlf(s)) },
		"UTF-16BE":           func(s string) string { return utf16Of(binary.BigEndian, bom+s) },
		"UTF-16 without BOM": func(s string) string { return utf16Of(binary.LittleEndian, s) },
	} {
		assert.Equal(t, expected, assemble(encode), name)
	}
}
