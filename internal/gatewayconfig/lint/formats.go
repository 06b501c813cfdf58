// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
)

// The formats that a setting accepts.
var (
	onlyScript = []syntax.Format{syntax.Script}
	onlyJSON   = []syntax.Format{syntax.JSON}
	schema     = []syntax.Format{syntax.XML, syntax.JSON}
	program    = []syntax.Format{syntax.XML, syntax.Script}
)

// parsers has the formats of each setting and property whose file a gateway parses. Other settings may send a file to
// a browser, or read it as a template.
var parsers = map[string][]syntax.Format{
	"gatewayscript-location": onlyScript, "GatewayScriptLocation": onlyScript,
	"json-schema-url": onlyJSON, "JSONSchemaURL": onlyJSON, "schema-url": schema, "SchemaURL": schema,
	"transform": program, "Transform": program, "source": program, "Source": program, "response-evaluator": program,
	"extract-identity": program, "authenticate": program, "map-credentials": program, "map-resource": program,
	"authorize": program, "post-process": program,
	"AUMapURL": program, "MCMapURL": program, "MRMapURL": program, "AZMapURL": program,
	"EICustomURL": program, "AUCustomURL": program, "MCCustomURL": program, "MRCustomURL": program,
	"AZCustomURL": program, "PPCustomURL": program,
}

var queryExtensions = []string{".xq", ".xqy", ".xquery"}

// formatFor returns the format in which a gateway parses the file of a setting, or [syntax.Unknown]. The content and
// the extension decide only among the formats that the setting accepts.
func formatFor(setting, name string, data []byte) syntax.Format {
	accepted, usual := parsers[setting], syntax.FormatOf(name)
	switch {
	case len(accepted) == 1:
		return accepted[0]
	case slices.Contains(queryExtensions, strings.ToLower(path.Ext(name))): // A query can begin like XML.
		return syntax.Unknown
	case len(accepted) > 1 && bytes.HasPrefix(bytes.TrimSpace(data), []byte("<")):
		return syntax.XML
	case slices.Contains(accepted, syntax.JSON) && bytes.HasPrefix(bytes.TrimSpace(data), []byte("{")):
		return syntax.JSON
	case slices.Contains(accepted, usual):
		return usual
	case usual == syntax.XML && !strings.EqualFold(path.Ext(name), ".xml"): // A stylesheet or a schema is never data.
		return usual
	}
	return syntax.Unknown
}

// isQuery reports whether an action's language is XQuery or JSONiq, whose files the checks do not read.
func isQuery(language string) bool { return language == "xquery" }
