// SPDX-License-Identifier: Apache-2.0

package script

import (
	"reflect"
	"regexp"
	"strings"

	"github.com/dop251/goja/ast"
	"github.com/dop251/goja/token"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
)

const (
	// nodeCost is the cost of one node. A node also costs a part of its depth, because the compiler visits a chain
	// of operators once for each of its links.
	nodeCost, depthDivisor = 12, 8
	maxDepth               = 2000
)

// walker visits the syntax tree before the compiler does. It measures the cost, finds the calls of require, and removes
// the literals whose evaluation has no bound. It uses reflection, because the library has no visitor.
type walker struct {
	source  source
	cost    int
	imports []syntax.Import
	mistake syntax.Mistake
	// mayHaveEnded is true after a return or a throw outside of functions.
	mayHaveEnded bool
}

// scope describes the place of a node.
type scope struct {
	// depth counts the enclosing nodes, and functions counts the functions among them, including that of the script.
	depth, functions int
	isConditional    bool
}

func (w *walker) walkProgram(program *ast.Program) { w.walk(reflect.ValueOf(program.Body), scope{}) }

func (w *walker) walk(value reflect.Value, in scope) {
	switch kind := value.Kind(); {
	case w.cost > maxCost:
	case kind == reflect.Interface:
		w.walk(value.Elem(), in)
	case kind == reflect.Pointer && !value.IsNil():
		w.walkNode(value, in)
	// A function lists its declarations a second time.
	case kind == reflect.Slice && value.Type() != reflect.TypeFor[[]*ast.VariableDeclaration]():
		for i := range value.Len() {
			w.walk(value.Index(i), in)
		}
	case kind == reflect.Struct:
		for i := range value.NumField() {
			w.walk(value.Field(i), in)
		}
	}
}

func (w *walker) walkNode(value reflect.Value, in scope) {
	if w.cost += nodeCost + in.depth/depthDivisor; in.depth > maxDepth {
		w.cost += maxCost
	}
	in.depth++
	switch node := value.Interface().(type) {
	case *ast.NumberLiteral:
		node.Value = int64(0) // The compiler would compute a constant such as 9n ** 9n ** 9n.
	case *ast.StringLiteral: // The compiler would join a chain of texts again for each link.
		if len(node.Value) > len("constructor") {
			node.Value = ""
		}
	case *ast.RegExpLiteral:
		w.checkGroups(node)
	case *ast.CallExpression:
		w.noteRequire(node, in)
	case *ast.FunctionLiteral, *ast.ArrowFunctionLiteral, *ast.ClassLiteral:
		in.functions++
	case *ast.ReturnStatement, *ast.ThrowStatement:
		w.mayHaveEnded = w.mayHaveEnded || in.functions == 1
	default:
		in.isConditional = in.isConditional || maySkipParts(node)
	}
	w.walk(value.Elem(), in)
	// The compiler's work would double for each link of a constant chain such as 0 || 0 || 0. A call is not constant.
	if node, isBinary := value.Interface().(*ast.BinaryExpression); isBinary && isLogical(node.Operator) {
		node.Left = &ast.CallExpression{Callee: &ast.Identifier{Name: "f"}, ArgumentList: []ast.Expression{node.Left}}
	}
}

func isLogical(t token.Token) bool {
	return t == token.LOGICAL_AND || t == token.LOGICAL_OR || t == token.COALESCE
}

// maySkipParts reports whether a part of a node may not run, or may fail without ending the script.
func maySkipParts(node any) bool {
	switch node := node.(type) {
	case *ast.IfStatement, *ast.SwitchStatement, *ast.TryStatement, *ast.WhileStatement, *ast.DoWhileStatement,
		*ast.ForStatement, *ast.ForInStatement, *ast.ForOfStatement, *ast.LabelledStatement,
		*ast.ConditionalExpression, *ast.OptionalChain, *ast.ObjectPattern, *ast.ArrayPattern:
		return true
	case *ast.BinaryExpression:
		return isLogical(node.Operator)
	case *ast.AssignExpression:
		return isLogical(node.Operator)
	}
	return false
}

// importCost accounts for counting the lines before an import.
const importCost = 256

func (w *walker) noteRequire(call *ast.CallExpression, in scope) {
	callee, isName := call.Callee.(*ast.Identifier)
	if !isName || callee.Name != "require" || len(call.ArgumentList) != 1 {
		return
	}
	if name, isLiteral := call.ArgumentList[0].(*ast.StringLiteral); isLiteral {
		line, _ := w.source.lineAt(int(name.Idx))
		mayNotRun := in.functions > 1 || in.isConditional || w.mayHaveEnded
		w.imports = append(w.imports, syntax.Import{Location: name.Value.String(), Line: line, Optional: mayNotRun})
		w.cost += importCost
	}
}

// plainCharacters matches the parts of a regular expression in which a parenthesis has no meaning.
var plainCharacters = regexp.MustCompile(`\\.|\[(\\.|[^\]\\])*\]`)

// checkGroups reports an unclosed group, and then empties the pattern. A short pattern can compile to many megabytes.
func (w *walker) checkGroups(literal *ast.RegExpLiteral) {
	groups := plainCharacters.ReplaceAllString(literal.Pattern, "")
	if w.mistake.Line == 0 && strings.Count(groups, "(") != strings.Count(groups, ")") {
		line, _ := w.source.lineAt(int(literal.Idx))
		w.mistake = syntax.Mistake{Line: line, Cause: "the parentheses of a regular expression do not match"}
	}
	literal.Pattern, literal.Flags = "", ""
}
