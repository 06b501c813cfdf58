// SPDX-License-Identifier: Apache-2.0

package shapes

import (
	"fmt"
	"strings"
)

const stylesheet = `<stylesheet xmlns="http://www.w3.org/1999/XSL/Transform">`

// parsed returns the shape of one file that a command reaches. It has no largest size, because the operator skips a
// file past a limit and still accepts the service.
func parsed(name, file string, small int, text func(size int) string) Shape {
	return Shape{name, small, 0, func(size int) *Service {
		return newService().withCommands("transform local:///"+file+"\n").withLocal(file, []byte(text(size)))
	}}
}

// checkShapes are expensive for the linter and its parsers.
var checkShapes = []Shape{
	parsed("xml-attributes", "a.xsl", 1000, func(size int) string {
		return "<a" + numbered(` xmlns:p%d="u" p%[1]d:a=""`, size) + "/>"
	}),
	parsed("xml-long-namespace", "a.xsl", 1000, func(size int) string {
		return `<stylesheet xmlns="http://www.w3.org/1999/XSL/Transform" xmlns:p="` + strings.Repeat("u", 10*size) +
			`">` + strings.Repeat("<p:a/>", size) + "</stylesheet>"
	}),
	parsed("xml-entities", "a.xsl", 1000, func(size int) string {
		return strings.Repeat("<!DOCTYPE a>", size) + "<a>" + numbered("&e%d;", size) + "</a>"
	}),
	parsed("xml-missing-imports", "a.xsl", 1000, func(size int) string {
		return stylesheet + numbered(`<import href="%d.xsl"/>`, size) + "</stylesheet>"
	}),
	parsed("json-values", "a.json", 1000, func(size int) string { return "[" + strings.Repeat("{},", size) + "]" }),
	parsed("script-names", "a.js", 1000, func(size int) string { return numbered("var a%d = b%[1]d / /c/;\n", size) }),
	parsed("script-names-in-deep-scopes", "a.js", 12, func(size int) string {
		return strings.Repeat("{", size) + numbered("a%d;", 1000*size) + strings.Repeat("}", size)
	}),
	parsed("script-arrows-in-parameters", "a.js", 5, func(size int) string {
		return strings.Repeat("(a=", size) + "0" + strings.Repeat(")=>0", size)
	}),
	{"files-that-import-one-another", 100, 0, func(size int) *Service {
		s := newService().withCommands("transform local:///0.xsl\n")
		files := map[string][]byte{}
		for i := range size {
			files[fmt.Sprint(i, ".xsl")] = fmt.Appendf(nil,
				`%s<import href="%d.xsl"/><import href="0.xsl"/><import href="0.XSL"/></stylesheet>`, stylesheet, i+1)
		}
		s.Spec.Domains[0].DPApp.Local = []string{s.addConfigMap(files)}
		return s
	}},
	commands("undefined-actions", 100, 0, func(size int) string {
		return numbered("rule r%d\n  action a%[1]d\nexit\n", size)
	}),
}
