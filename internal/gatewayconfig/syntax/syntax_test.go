// SPDX-License-Identifier: Apache-2.0

package syntax

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"
)

const (
	stylesheet = `<xsl:stylesheet xmlns:xsl="http://www.w3.org/1999/XSL/Transform">`
	schema     = `<schema xmlns="http://www.w3.org/2001/XMLSchema">`
	wsdl       = `<definitions xmlns="http://schemas.xmlsoap.org/wsdl/">`
)

func read(format Format, text string) Result { return Read(format, []byte(text), math.MaxInt, nil) }

var correct = map[Format][]string{
	XML: {
		"<a/>", "<?xml version='1.1'?><!-- c --><a xml:lang='en'><![CDATA[<&]]></a>\n<?pi?>",
		"<?xml version='1.0' encoding='ISO-8859-1'?><caf\xe9>\xe9</caf\xe9>",
		"<?xml version='1.0' encoding='Shift_JIS'?><a>\x83\x5d</a>", "<?xml version='1.0' encoding='UTF-16'?><a/>",
		`<!DOCTYPE a [<!ENTITY e "<b>&e;</b>">]><a b="&e;">&e;</a>`, `<!DOCTYPE a SYSTEM "a.dtd"><p:a>&nbsp;</p:a>`,
		`<p:a p:b="" b="" xmlns:p="u"><p:a xmlns:p="v"/><p:a/></p:a>`, "\x4c\x6f\xa7\x94 is EBCDIC",
		"<țară ț=''/>", "<!DOCTYPE a [<!ENTITY ț 'b'>]><a>&ț;</a>", "<?xml version='1.1'?><a>&#1;</a>",
		"<?xml version='1.1'?><a\u0085b=''/>", "<!DOCTYPE a [<?pi it's?>]><a/>", "<a b=']]>'/>",
	},
	JSON: {`{"a": [1e999, "caf` + "\xe9" + `"]}`, "1"},
}

func TestCorrectFilesPass(t *testing.T) {
	for format, texts := range correct {
		for _, text := range texts {
			result := read(format, text)
			assert.Zero(t, result.Mistake, text)
			assert.Empty(t, result.Skipped, text)
		}
	}
}

var mistakes = []struct {
	format Format
	text   string
	line   int
	cause  string
}{
	{XML, "", 1, "no root element"},
	{XML, "<a>\n<b>\n</a>", 3, "</a> does not match <b> of line 2"},
	{XML, "<a>\n<b/>\n", 1, "<a> is not closed"},
	{XML, "<a/>\n</a>", 2, "</a> closes no element"},
	{XML, "<a/>\n<a/>", 2, "outside of the root element"},
	{XML, "<a/>\n\nsecret\n\n", 3, "outside of the root element"},
	{XML, "<a><b xmlns:p='u'/>\n<p:c/></a>", 2, `prefix "p" is not declared`},
	{XML, "<a p:b=''/>", 1, `prefix "p" is not declared`},
	{XML, "<a b='secret' b=''/>", 1, `attribute "b" twice`},
	{XML, "<a>\nthe&secret;</a>", 2, "not well-formed"},
	{XML, "<a>\n\xe9</a>", 2, "not valid UTF-8"},
	{XML, "<a>\n<<<<<<< HEAD\n</a>", 2, "conflict marker"},
	{XML, "<a\u00a0b=''/>", 1, "not well-formed"},
	{XML, "\n<?xml version='1.0'?><a/>", 2, "declaration is not at the very start"},
	{XML, "<!-- c -->\n<?xml version='1.0' encoding='ISO-8859-1'?><a/>", 2, "declaration is not at the very start"},
	{XML, "<?xml version='1.0'?>\n<?xml version='1.0'?><a/>", 2, "declaration is not at the very start"},
	{JSON, "[1,\n]", 2, "a comma precedes a closing bracket"},
	{JSON, "{\n// secret\n}", 2, "it has a comment"},
	{JSON, "{'secret': 1}", 1, "single quotes"},
	{JSON, "", 1, "not valid JSON"},
	{JSON, "{\n\"secret\": 1,\n}", 3, "not valid JSON"},
	{JSON, "{\"a\": \"secret\n}", 1, "not valid JSON"},
}

func TestAMistakeHasItsLineAndNoValueOfTheFile(t *testing.T) {
	utf16 := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder()
	for _, c := range mistakes {
		forms := []string{c.text, "\ufeff" + strings.ReplaceAll(c.text, "\n", "\r\n")}
		if wide, err := utf16.String(c.text); err == nil && !strings.Contains(c.text, "\xe9") {
			forms = append(forms, wide)
		}
		for _, text := range forms {
			mistake := read(c.format, text).Mistake
			assert.Equal(t, c.line, mistake.Line, text)
			assert.Contains(t, mistake.Cause, c.cause, text)
			assert.NotContains(t, mistake.Cause, "secret", text)
		}
	}
}

func importsOf(format Format, text string) string {
	var all []string
	for _, i := range read(format, text).Imports {
		all = append(all, fmt.Sprint(i.Line, ":", i.Location, map[bool]string{true: "?"}[i.Optional]))
	}
	return strings.Join(all, " ")
}

func TestImportsOfXML(t *testing.T) {
	const end, imported = "</xsl:stylesheet>", `<import schemaLocation="a"/>`
	for text, want := range map[string]string{
		stylesheet + "<xsl:import href=' a '/>\n<xsl:include href='b'/>" + end:               "1:a 2:b",
		stylesheet + "<!-- <xsl:import href='a'/> --><import href='b'/>" + end:               "",
		stylesheet + "<xsl:import href='a' xml:base='b/'/>" + end:                            "",
		stylesheet + "<xsl:import href='a' use-when='false()'/>" + end:                       "",
		stylesheet + "<xsl:template>" + schema + imported + "</schema></xsl:template>" + end: "",
		"<!DOCTYPE a [<!ENTITY e 'b'>]>" + stylesheet + "<xsl:import href='&e;.xsl'/>" + end: "",
		schema + imported + "<import/><redefine schemaLocation='b'/></schema>":               "1:a 1:b",
		schema + "<annotation>" + imported + "</annotation></schema>":                        "",
		wsdl + "<import location='w'/><types>" + schema + imported + "</schema></types>" + //
			"</definitions>": "1:w 1:a",
	} {
		assert.Equal(t, want, importsOf(XML, text), text)
	}
}

func TestAFilePastALimitIsSkipped(t *testing.T) {
	const deep = 100_000
	for format, texts := range map[Format][]string{
		XML: {
			strings.Repeat("<a>", deep), strings.Repeat(" ", maxBytes[XML]+1),
			"<a " + strings.Repeat(`a=""`, maxAttributes+1) + "/>",
		},
		JSON: {strings.Repeat("[", deep), strings.Repeat(" ", maxBytes[JSON]+1)},
	} {
		for _, text := range texts {
			result := read(format, text)
			assert.NotEmpty(t, result.Skipped, "%.30s", text)
			assert.Zero(t, result.Mistake, "%.30s", text)
		}
	}
}

func TestAFileThatCostsMoreThanTheBudgetIsNotParsed(t *testing.T) {
	for _, c := range mistakes {
		cost := read(c.format, c.text).Cost
		assert.NotZero(t, Read(c.format, []byte(c.text), cost, nil).Mistake, c.text)
		result := Read(c.format, []byte(c.text), cost-1, nil)
		assert.Zero(t, result.Mistake, c.text)
		assert.GreaterOrEqual(t, result.Cost, cost, c.text)
	}
}

func FuzzRead(f *testing.F) {
	for format, texts := range correct {
		for _, text := range texts {
			f.Add(uint8(format), text)
		}
	}
	for _, c := range mistakes {
		f.Add(uint8(c.format), c.text)
	}
	f.Add(uint8(XML), wsdl+"<import location='a'/></definitions>")
	f.Fuzz(func(t *testing.T, format uint8, text string) {
		result := read(Format(format), text)
		require.Equal(t, result.Mistake.Cause != "", result.Mistake.Line > 0)
		require.LessOrEqual(t, result.Mistake.Line, len(text)+1)
		if result.Mistake.Line > 0 || result.Skipped != "" {
			require.Empty(t, result.Imports)
		}
	})
}
