// SPDX-License-Identifier: Apache-2.0

package script

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
)

// parse runs the parser in the process of the test, so it must not get a script that is past a limit.
func parse(text string) syntax.Result {
	return syntax.Read(syntax.Script, []byte(text), math.MaxInt,
		func(text string, _ int) syntax.Result { return read(text) })
}

var correct = []string{
	"", "if (!a) return;", "#!/usr/bin/env node\nvar a;", "var a = 'caf\xe9'; // \xe9\nb();", "a() // the end",
	"const a = `x ${`y ${b / 2}`} / z`;", "var await = 1;", "async function f() { for await (a of b) c?.d; }",
	"if (a) /['(]/.test(b);", "a = (b) / 2 + '/';", "a++ / 2; b[0] / 2; c.return / 2; this / 2; d.if(e) / 2",
	"function f() { return /[/\"]/g; }\n/'/.test(a)", "a /= 2; b = /=/;", "let f; { function f() {} }",
	"const f = () => {}\n[1].map(f)",
	"class A { #b = 1; c() { return this.#b / 2; } }",
	`for (const m of /a"/.exec(s)) {}`, "x = {valueOf() { return 4 }} / 2", `++/"/.lastIndex`, "var a\n/'/.test(b)",
	"x = function () {} / 2", "async function f() { for await (a of b) /'/.test(a) }",
	"async function* f() { yield 1 }", "a = 9n ** 9n ** 9n ** 9n", `a = /\([(](?<b>c)/`,
	"a()\n//# sourceMappingURL=absent.js.map", "f = (a = (b) => b) => a",
	"a = 0" + strings.Repeat("||0", 200) + strings.Repeat("&&1", 200),
	"a = null" + strings.Repeat("??null", 200), strings.Repeat("log('==> step');", 30),
	"class A extends B { constructor() { super() } }", "if (a) import('b'); import ('b').then(c)",
	"class A extends B { a = super.a(); static b = () => super['b']; static { super.c() } }",
	"a = /[a-\xff][\xc0-\xfe]/",
	"function* f() {" + strings.Repeat("yield a(1); // =>\n", 100) + "}",
	strings.Repeat("f((a,\n level = 'info') => a);", 100), strings.Repeat("a = {path: 1, to: b ? c : d};", 2000),
}

func TestCorrectScriptsPass(t *testing.T) {
	for _, text := range correct {
		result := parse(text)
		assert.Zero(t, result.Mistake, text)
		assert.Empty(t, result.Skipped+result.Doubt, text)
	}
}

var mistakes = []struct {
	text  string
	line  int
	cause string
}{
	{"new Date(2020, 01, 01)", 1, "strict mode"},
	{"if (a) {\n  b();\n", 2, "ends too early"},
	{"a();\nif (session { b(); }", 2, "syntax error in column 13"},
	{"a();\n}", 2, "brackets do not match"},
	{"a(); }); b(function () {", 1, "brackets do not match"},
	{"}, function () {", 1, "brackets do not match"},
	{"a = 1 'secret';", 1, "syntax error"},
	{"\na = 'secret;\nb();", 2, "syntax error"},
	{"\na = /secret;\nb();", 2, "syntax error"},
	{"const a = 1;\nconst a = 2;", 2, "declares a name twice"},
	{"a();\n<<<<<<< HEAD\nb();", 2, "conflict marker"},
	{`a = ["secret" "b"];`, 1, "syntax error in column 15"},
	{`return "secret " id`, 1, "syntax error"},
	{"if (null = secret) {}", 1, "syntax error"},
	{"if (a) {\n}; else b()", 2, "syntax error"},
	{"\na = /(secret/", 2, "regular expression"},
	{"\na = /[secret/.test(b);\nc();", 2, "regular expression"},
	{"class A { a = function () { return super.secret } }", 1, "syntax error"},
	{"class A extends B { a = super() }", 1, "syntax error"},
	{"\nvar package;", 2, "strict mode"},
	{"a();\nimport b from 'secret';", 2, "only require and exports"},
}

func TestAMistakeHasItsLineAndNoValueOfTheScript(t *testing.T) {
	for _, c := range mistakes {
		for _, text := range []string{c.text, "\ufeff" + strings.ReplaceAll(c.text, "\n", "\r\n")} {
			mistake := parse(text).Mistake
			assert.Equal(t, c.line, mistake.Line, text)
			assert.Contains(t, mistake.Cause, c.cause, text)
			assert.NotContains(t, mistake.Cause, "secret", text)
		}
	}
}

func importsOf(text string) string {
	var all []string
	for _, i := range parse(text).Imports {
		all = append(all, fmt.Sprint(i.Line, ":", i.Location, map[bool]string{true: "?"}[i.Optional]))
	}
	return strings.Join(all, " ")
}

func TestImportsOfScripts(t *testing.T) {
	for text, want := range map[string]string{
		"var a = require('./a'),\n b = require( /* c */ \"local:///b.js\" ).b;":   "1:./a 2:local:///b.js",
		"// require('./a')\n'require(\"./a\")'; /require('a')/":                   "",
		"require('./' + a); require(a); b.require('./a'); ":                       "",
		"try { if (a) { require('local:///a'); } } catch (e) {} require('./b')":   "1:local:///a? 1:./b",
		"(function (require) { require('./bundled'); require('local:///a'); })()": "1:./bundled? 1:local:///a?",
		"require('./a'); }": "",
	} {
		assert.Equal(t, want, importsOf(text), text)
	}
}

func TestARequireThatMayNeverRunIsOptional(t *testing.T) {
	for _, text := range []string{
		"var m = a ? @ : b;", "if (a) { @ }", "if (a) var m = @", "if (a) b(); else @", "a || @", "a ??= @",
		"f = () => @", "switch (a) { case 1: return } @",
		"function f(a = @) {}", "while (a) @", "for (;a;) @", "if (a) return; @",
	} {
		assert.Equal(t, "1:./a?", importsOf(strings.Replace(text, "@", "require('./a')", 1)), text)
	}
	for _, text := range []string{"a = b || c; @", "if (a) {} var m = @", "function f() { return } const {b} = @"} {
		assert.Equal(t, "1:./a", importsOf(strings.Replace(text, "@", "require('./a')", 1)), text)
	}
}

func FuzzRead(f *testing.F) {
	for _, text := range correct {
		f.Add(text)
	}
	for _, c := range mistakes {
		f.Add(c.text)
	}
	reader := newReader(f)
	f.Fuzz(func(t *testing.T, text string) {
		result := syntax.Read(syntax.Script, []byte(text), math.MaxInt, reader.Read)
		require.Equal(t, result.Mistake.Cause != "", result.Mistake.Line > 0)
		require.LessOrEqual(t, result.Mistake.Line, len(text)+1)
		if result.Mistake.Line > 0 || result.Skipped != "" {
			require.Empty(t, result.Imports)
		}
	})
}
