// SPDX-License-Identifier: Apache-2.0

// Package script finds the first syntax error and the imports of a GatewayScript, with the parser and the compiler of
// goja. It runs no script. Only the programs that check files import this package, because goja is large.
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

const tooComplex = "it is too complex"

// Read parses a script in strict mode, unless its cost exceeds the budget. IBM's page "Gateway programming model and
// GatewayScript" restricts scripts to that mode.
func Read(text string, budget int) (result syntax.Result) {
	defer func() {
		if recover() != nil { // A fault of the library must not stop the operator for all services.
			result = syntax.Result{Skipped: "the parser has failed on it"}
		}
	}()
	text = strings.ToValidUTF8(text, "_") // Gateways accept Latin-1 in strings and comments.
	if rest, hasInterpreter := strings.CutPrefix(text, "#!"); hasInterpreter {
		text = "//" + rest
	}
	switch cost := parseCost(text); {
	case cost > maxCost:
		return syntax.Result{Skipped: tooComplex}
	case cost > budget:
		return syntax.Result{Cost: cost}
	default:
		result = check(source(prefix+text+suffix), budget)
		result.Cost = max(result.Cost, cost)
		return result
	}
}

// source is a script between prefix and suffix.
type source string

func check(s source, budget int) syntax.Result {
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
	case w.cost > maxCost:
		return syntax.Result{Skipped: tooComplex, Cost: maxCost}
	case w.cost > budget:
		return syntax.Result{Cost: w.cost}
	case w.mistake.Line > 0:
		return syntax.Result{Mistake: w.mistake, Cost: w.cost}
	}
	result := syntax.Result{Imports: w.imports, HasAllImports: true}
	_, err = goja.CompileAST(program, true)
	if wrong, isWrong := errors.AsType[*goja.CompilerSyntaxError](err); isWrong && !isLimitOfLibrary(wrong.Message) {
		result = s.resultOf(wrong.Offset, wrong.Message)
	}
	result.Cost = w.cost
	return result
}

func isOneFunction(program *ast.Program) bool {
	statement, isExpression := program.Body[0].(*ast.ExpressionStatement)
	if !isExpression || len(program.Body) > 1 {
		return false
	}
	_, isFunction := statement.Expression.(*ast.FunctionLiteral)
	return isFunction
}

// isLimitOfLibrary reports whether an error says nothing about the script. The library's errors have no types.
func isLimitOfLibrary(message string) bool {
	limits := []string{"not supported", "nsupported", "Maximum nesting", "Too many", "Compiler bug"}
	return slices.ContainsFunc(limits, func(part string) bool { return strings.Contains(message, part) })
}

var (
	moduleStatement = regexp.MustCompile(`^\s*(import|export)\b`)
	importCall      = regexp.MustCompile(`^import\s*\(`)
)

// resultOf describes an error in our own words, because the library's messages quote the script.
func (s source) resultOf(offset int, message string) syntax.Result {
	line, start := s.lineAt(offset)
	column := min(offset, len(s)-len(suffix)) - start + 1
	cause := fmt.Sprintf("the script has a syntax error in column %d", column)
	switch {
	case isLimitOfLibrary(message):
		return syntax.Result{Skipped: tooComplex}
	case importCall.MatchString(string(s[min(offset, len(s)):])):
		return syntax.Result{Skipped: "the parser does not support import()"}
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
