// SPDX-License-Identifier: Apache-2.0

package sidecar_test

import (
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

var (
	camelCase = regexp.MustCompile(`^"[A-Z]\w+"$`)
	// holder matches the names of the constants, fields and functions that hold a reason or the type of a condition.
	holder = regexp.MustCompile(`(?i)reason($|[^s])|^condition|^Type$`)
	// precedesReason matches the argument that comes before the reason in the call that sets a condition or records an
	// event.
	precedesReason = regexp.MustCompile(`^(?i:eventType)|^severity$|^Condition(True|False|Unknown)$`)
)

func TestConditionsAndReasonsAreDeclaredOnlyInTheAPI(t *testing.T) {
	files := token.NewFileSet()
	declared := []string{`"PeeringHealthy"`, `"Progressing"`, `"Reconciling"`, `"Stalled"`, `"Ready"`}
	for _, literal := range literals(parse(t, files, "../api/datapower/conditions_sidecar.go")) {
		declared = append(declared, literal.Value)
	}
	require.Contains(t, declared, `"SplitBrain"`)

	require.NoError(t, filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" || isTest(path) {
			return err
		}
		file := parse(t, files, path)
		for _, literal := range literals(file) {
			assert.False(t, slices.Contains(declared, literal.Value),
				"%s: use the constant of api/datapower for %s", files.Position(literal.Pos()), literal.Value)
		}
		for _, literal := range literalReasons(file) {
			assert.Failf(t, "a reason is a literal",
				"%s: declare %s in api/datapower/conditions_sidecar.go", files.Position(literal.Pos()), literal.Value)
		}
		return nil
	}))
}

func TestANewLiteralReasonIsFound(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "", `package p
		const reasonA = "Aa"
		func eventReason() string { return "Bb" }
		func f() {
			c := Condition{Type: "Cc", Reason: "Dd", Message: "No"}
			c.Status, c.Reason = "No", "Ee"
			event(corev1.EventTypeNormal, "Ff", "No")
		}`, 0)
	require.NoError(t, err)
	var found []string
	for _, literal := range literalReasons(file) {
		found = append(found, strings.Trim(literal.Value, `"`))
	}
	assert.Equal(t, []string{"Aa", "Bb", "Cc", "Dd", "Ee", "Ff"}, found)
}

func isTest(path string) bool { return strings.HasSuffix(path, "_test.go") }

func parse(t *testing.T, files *token.FileSet, path string) *ast.File {
	t.Helper()
	file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
	require.NoError(t, err)
	return file
}

// literals returns the string literals below a node that have the form of a reason.
func literals(root ast.Node) (found []*ast.BasicLit) {
	for node := range ast.Preorder(root) {
		if literal, is := node.(*ast.BasicLit); is && camelCase.MatchString(literal.Value) {
			found = append(found, literal)
		}
	}
	return found
}

// literalReasons returns the literals in the places where a reason or the type of a condition belongs.
func literalReasons(file *ast.File) (found []*ast.BasicLit) {
	add := func(pattern *regexp.Regexp, name, value ast.Node) {
		if selector, is := name.(*ast.SelectorExpr); is {
			name = selector.Sel
		}
		if identifier, is := name.(*ast.Ident); is && pattern.MatchString(identifier.Name) {
			found = append(found, literals(value)...)
		}
	}
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.FuncDecl:
			add(holder, node.Name, node)
		case *ast.KeyValueExpr:
			add(holder, node.Key, node.Value)
		case *ast.ValueSpec:
			for at, value := range node.Values {
				add(holder, node.Names[at], value)
			}
		case *ast.AssignStmt:
			for at, value := range node.Rhs {
				add(holder, node.Lhs[at], value)
			}
		case *ast.CallExpr:
			for at := 1; at < len(node.Args); at++ {
				add(precedesReason, node.Args[at-1], node.Args[at])
			}
		}
	}
	return found
}
