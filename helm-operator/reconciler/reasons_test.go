package reconciler

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// notYetConverted are the files that still have reasons as literals.
var notYetConverted = []string{
	"../datapowerservice/claims/reconciler.go", "../datapowerservice/inputs.go", "../datapowerservice/source.go",
	"../reconciler/generated.go", "../reconciler/hibernate.go",
}

var (
	// reasonName matches the names of constants, variables and fields that hold a reason or a condition type.
	reasonName = regexp.MustCompile(`^([rR]eason|[cC]ondition|Event)([A-Z]\w*)?$`)
	// reporterName matches the functions that take a reason or a condition type.
	reporterName = regexp.MustCompile(
		`^(set|Set|warn|event|Eventf|newEvent|condition|no|say|find|\w+StatusCondition\w*)$`)
	camelCase = regexp.MustCompile(`^"[A-Z][a-z]+([A-Z]\w*)?"$`)
)

func TestReasonsAndConditionTypesAreDeclaredInTheAPI(t *testing.T) {
	require.NoError(t, filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		isProduct := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
		if err == nil && isProduct && !slices.Contains(notYetConverted, path) {
			assert.Empty(t, literalReasons(t, path, nil), "declare these names in api/")
		}
		return err
	}))
}

func TestALiteralReasonIsFound(t *testing.T) {
	assert.Len(t, literalReasons(t, "example.go", `package example
		const ReasonA, kind = "Aa", "Secret"
		func f() { q.warn("Bb", "a text"); _ = T{Reason: "Cc"}; _ = c.Reason == "Dd"; c.Reason = "Ee" }`), 5)
}

// literalReasons returns the string literals of a file that are used as a reason or as a condition type.
func literalReasons(t *testing.T, path string, source any) (found []string) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, 0)
	require.NoError(t, err)
	for node := range ast.Preorder(file) {
		for _, expression := range reasonsIn(node) {
			if literal, ok := expression.(*ast.BasicLit); ok && camelCase.MatchString(literal.Value) {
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
		if reporterName.MatchString(nameOf(n.Fun)) {
			return n.Args
		}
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

func nameOf(expression ast.Expr) string {
	switch e := expression.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}
