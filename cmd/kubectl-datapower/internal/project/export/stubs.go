// SPDX-License-Identifier: Apache-2.0

package export

import (
	"bytes"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

const (
	xsltNamespace = "http://www.w3.org/1999/XSL/Transform"
	stubFailure   = "This file is a stub. The original has a credential."
)

// Each stub fails when it runs, so that no request passes a check that the original would have made.
var (
	stubAdvice = "To put the file back, " + marker.FileRemedy(marker.Program) + "."

	scriptStub = "// " + marker.InXML(marker.Program) + "\n// " + stubAdvice +
		"\nthrow new Error('" + stubFailure + "');\n"
	queryStub = "(: " + marker.InXML(marker.Program) + "\n" + stubAdvice + " :)\nerror((), '" + stubFailure + "')\n"

	stylesheetStub = marker.InXML(marker.Program) + `
<!-- ` + stubAdvice + ` -->
<xsl:stylesheet version="1.0" xmlns:xsl="` + xsltNamespace + `">
  <xsl:template match="/">
    <xsl:message terminate="yes">` + stubFailure + `</xsl:message>
  </xsl:template>
</xsl:stylesheet>
`
	stubs = map[string]string{
		".js": scriptStub, ".mjs": scriptStub, ".cjs": scriptStub, ".gws": scriptStub, ".ts": scriptStub,
		".xsl": stylesheetStub, ".xslt": stylesheetStub, ".xq": queryStub, ".xqy": queryStub, ".xquery": queryStub,
	}
)

// stubFor returns what replaces a script or a stylesheet, or "" for another file. The extension may be anywhere in
// the name, as in login.js.bak.1 or login_js. The content also shows a stylesheet of any name.
func stubFor(name string, text []byte) string {
	name = strings.ToLower(path.Base(name))
	if stub := stubs[path.Ext(name)]; stub != "" {
		return stub
	}
	const head = 4 << 10
	if bytes.Contains(text[:min(len(text), head)], []byte(xsltNamespace)) {
		return stylesheetStub
	}
	afterStem := strings.TrimLeftFunc(name, unicode.IsLetter)
	words := strings.FieldsFunc(afterStem, func(r rune) bool { return !unicode.IsLetter(r) })
	for _, word := range slices.Backward(words) {
		if stub := stubs["."+word]; stub != "" {
			return stub
		}
	}
	return ""
}
