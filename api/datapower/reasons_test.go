package datapower_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	// reasonName matches the names of constants, variables and fields that hold a reason or a condition type.
	reasonName = regexp.MustCompile(`^([rR]eason|[cC]ondition|Event)([A-Z]\w*)?$`)
	// reporterName matches the functions that take a reason or a condition type.
	reporterName = regexp.MustCompile(
		`^(set|Set|warn|event|Eventf|newEvent|condition|no|say|find|\w+StatusCondition\w*)$`)
	camelCase = regexp.MustCompile(`^"[A-Z][a-z]+([A-Z]\w*)?"$`)
)

// eventActionIndex is the position of the action among the arguments of an event. The action follows the reason.
const eventActionIndex = 4

// kubeletReason is a reason that the operator only reads, so the API does not declare it.
const kubeletReason = `"ReadinessGatesNotReady"`

// productFolders have all Go code of the product, except the API itself.
var productFolders = []string{"cmd", "helm-operator", "internal", "sidecar", "webhooks"}

func TestReasonsAndConditionTypesAreDeclaredInTheAPI(t *testing.T) {
	inspect := func(path string, _ fs.DirEntry, err error) error {
		isProduct := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
		if err == nil && isProduct {
			assert.Empty(t, literalReasons(t, path, nil), "declare these names in api/")
		}
		return err
	}
	for _, folder := range productFolders {
		require.NoError(t, filepath.WalkDir(filepath.Join("..", "..", folder), inspect))
	}
}

func TestALiteralReasonIsFound(t *testing.T) {
	assert.Len(t, literalReasons(t, "example.go", `package example
		const ReasonA, kind = "Aa", "Secret"
		func f() { q.warn("Bb", "a text"); _ = T{Reason: "Cc"}; _ = c.Reason == "Dd"; c.Reason = "Ee" }
		func g() { r.Eventf(a, nil, b, "Ff", "Action", "a text"); r.Header.Set("Accept", c) }`), 6)
}

// literalReasons returns the string literals of a file that are used as a reason or as a condition type.
func literalReasons(t *testing.T, path string, source any) (found []string) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, 0)
	require.NoError(t, err)
	for node := range ast.Preorder(file) {
		for _, expression := range reasonsIn(node) {
			literal, ok := expression.(*ast.BasicLit)
			if ok && camelCase.MatchString(literal.Value) && literal.Value != kubeletReason {
				found = append(found, fmt.Sprint(files.Position(literal.Pos()), ": ", literal.Value))
			}
		}
	}
	return found
}

// reasonsIn returns the expressions that a node uses as a reason or as a condition type.
func reasonsIn(node ast.Node) []ast.Expr {
	var names, values []ast.Expr
	switch n := node.(type) {
	case *ast.CallExpr:
		return reasonArguments(n)
	case *ast.KeyValueExpr:
		names, values = []ast.Expr{n.Key}, []ast.Expr{n.Value}
	case *ast.BinaryExpr:
		names, values = []ast.Expr{n.X}, []ast.Expr{n.Y}
	case *ast.AssignStmt:
		names, values = n.Lhs, n.Rhs
	case *ast.ValueSpec:
		for _, name := range n.Names {
			names = append(names, name)
		}
		values = n.Values
	}
	var reasons []ast.Expr
	for i := range min(len(names), len(values)) {
		if name := nameOf(names[i]); name == "Type" || reasonName.MatchString(name) {
			reasons = append(reasons, values[i])
		}
	}
	return reasons
}

// reasonArguments returns the arguments of a call that may be a reason or a condition type.
func reasonArguments(call *ast.CallExpr) []ast.Expr {
	name := nameOf(call.Fun)
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	isEvent := name == "Eventf" || name == "event"
	switch {
	case isMethod && nameOf(method.X) == "Header": // An HTTP header has a method Set too.
		return nil
	case isEvent && len(call.Args) > eventActionIndex:
		return call.Args[:eventActionIndex]
	case reporterName.MatchString(name):
		return call.Args
	}
	return nil
}

func nameOf(expression ast.Expr) string {
	switch e := expression.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.CallExpr:
		return nameOf(e.Fun)
	}
	return ""
}
