// SPDX-License-Identifier: Apache-2.0

// Package script finds the first syntax error and the imports of a GatewayScript, with the parser and the compiler of
// goja. It runs no script. Only the programs that check files import this package, because goja is large.
//
// The parser cannot be interrupted, and a deeply nested script can take too much time or memory. So a
// [Reader] runs the parser in a worker process, which measures its own CPU time and memory, and is ended at a limit.
package script

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/dop251/goja"
	"github.com/dop251/goja/ast"
	"github.com/dop251/goja/parser"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
)

// A script is the body of a function, because scripts that run on gateways have return at the top.
const prefix, suffix = "(function(){\n", "\n})"

const tooComplex = "it is nested too deeply, or its check needs too much time or memory"

// invalidByte is a rare letter that replaces the bytes which are not UTF-8. Gateways accept Latin-1 in strings,
// comments and regular expressions.
const invalidByte = 'ǂ'

// importCall matches import(), which the parser lacks. To the parser, the call of another name is just as good.
var importCall = regexp.MustCompile(`\bimport(\s*\()`)

// read parses a script in strict mode. IBM's page "Gateway programming model and GatewayScript" restricts scripts to
// that mode.
func read(text string) (result syntax.Result) {
	defer func() {
		if recover() != nil {
			result = syntax.Result{Doubt: "the parser has failed on it"}
		}
	}()
	text = strings.ToValidUTF8(text, string(invalidByte))
	if rest, hasInterpreter := strings.CutPrefix(text, "#!"); hasInterpreter {
		text = "//" + rest
	}
	if strings.Contains(text, "import") {
		text = importCall.ReplaceAllString(text, "imp0rt$1")
	}
	return check(source(prefix + text + suffix))
}

// source is a script between prefix and suffix.
type source string

func check(s source) syntax.Result {
	// With source maps, the parser would open the file that a comment names.
	program, err := parser.ParseFile(nil, "", string(s), 0, parser.WithDisableSourceMaps)
	if all, isList := errors.AsType[parser.ErrorList](err); isList {
		return s.resultOf(all[0].Offset, all[0].Message)
	}
	if !isOneFunction(program) { // The script has closed the function that surrounds it.
		return s.resultOf(len(s), "")
	}
	w := walker{source: s}
	switch w.walkProgram(program); {
	case w.isTooDeep:
		return syntax.Result{Skipped: tooComplex}
	case w.mistake.Line > 0:
		return syntax.Result{Mistake: w.mistake}
	}
	_, err = goja.CompileAST(program, true)
	if wrong, isWrong := errors.AsType[*goja.CompilerSyntaxError](err); isWrong && !isLimitOfLibrary(wrong.Message) {
		return s.resultOf(wrong.Offset, wrong.Message)
	}
	return syntax.Result{Imports: w.imports, HasAllImports: true, Doubt: w.doubt}
}

func isOneFunction(program *ast.Program) bool {
	statement, isExpression := program.Body[0].(*ast.ExpressionStatement)
	if !isExpression || len(program.Body) > 1 {
		return false
	}
	_, isFunction := statement.Expression.(*ast.FunctionLiteral)
	return isFunction
}

const tooDeepInLibrary = "Maximum nesting"

// isLimitOfLibrary reports whether an error says nothing about the script. The library's errors have no types.
func isLimitOfLibrary(message string) bool {
	limits := []string{"not supported", "nsupported", tooDeepInLibrary, "Too many", "Compiler bug"}
	return slices.ContainsFunc(limits, func(part string) bool { return strings.Contains(message, part) })
}

var moduleStatement = regexp.MustCompile(`^\s*(import|export)\b`)

// resultOf describes an error in our own words, because the library's messages quote the script.
func (s source) resultOf(offset int, message string) syntax.Result {
	line, start := s.lineAt(offset)
	column := min(offset, len(s)-len(suffix)) - start + 1
	cause := fmt.Sprintf("the script has a syntax error in column %d", column)
	switch {
	case strings.Contains(message, tooDeepInLibrary):
		return syntax.Result{Skipped: tooComplex}
	case isLimitOfLibrary(message):
		return syntax.Result{Doubt: fmt.Sprintf("the parser does not support the syntax in line %d", line)}
	case offset >= len(s)-len(suffix):
		cause = "the script ends too early, or its brackets do not match"
	case moduleStatement.MatchString(string(s[start:])):
		cause = "the script uses import or export, but GatewayScript has only require and exports"
	case strings.HasSuffix(message, "has already been declared"):
		cause = fmt.Sprintf("the script declares a name twice, in column %d", column)
	case strings.Contains(message, "strict mode"), strings.Contains(message, "Strict mode"):
		cause += ", because GatewayScript runs in strict mode"
	}
	return syntax.Result{Mistake: syntax.Mistake{Line: line, Cause: cause}}
}

// lineAt returns the line of the script that has an offset of the source, and the offset at which that line starts.
func (s source) lineAt(offset int) (line, start int) {
	before := string(s[:max(len(prefix), min(offset, len(s)-len(suffix)))])
	return strings.Count(before, "\n"), strings.LastIndexByte(before, '\n') + 1
}
