// SPDX-License-Identifier: Apache-2.0

package export

import (
	"bytes"
	"path"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

const (
	xsltNamespace = "http://www.w3.org/1999/XSL/Transform"
	stubFailure   = "This file is a stub. The original has a credential."
)

// Each stub fails when it runs, so that no request passes a check that the original would have made.
var (
	scriptStub = "// " + marker.InXML(marker.Program) + "\nthrow new Error('" + stubFailure + "');\n"
	queryStub  = "(: " + marker.InXML(marker.Program) + " :)\nerror((), '" + stubFailure + "')\n"

	stylesheetStub = marker.InXML(marker.Program) + `
<xsl:stylesheet version="1.0" xmlns:xsl="` + xsltNamespace + `">
  <xsl:template match="/">
    <xsl:message terminate="yes">` + stubFailure + `</xsl:message>
  </xsl:template>
</xsl:stylesheet>
`
	stubs = map[string]string{
		".js": scriptStub, ".mjs": scriptStub, ".cjs": scriptStub, ".xsl": stylesheetStub, ".xslt": stylesheetStub,
		".xq": queryStub, ".xqy": queryStub, ".xquery": queryStub,
	}
)

// stubFor returns what replaces a script or a stylesheet, or "" for another file. A copy such as login.js.old counts
// too, and so does a stylesheet of any name.
func stubFor(name string, text []byte) string {
	name = strings.ToLower(name)
	if stub := stubs[path.Ext(name)]; stub != "" {
		return stub
	}
	const head = 4 << 10
	if bytes.Contains(text[:min(len(text), head)], []byte(xsltNamespace)) {
		return stylesheetStub
	}
	return stubs[path.Ext(strings.TrimSuffix(name, path.Ext(name)))]
}
