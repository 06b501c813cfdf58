//go:build extended

package binaries

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A package is compiled once for the operator and for a tool only if all that it imports is the same: one module of another
// version makes a first run some minutes longer. To fix it, require the newer version in both go.mod files, or exclude that
// version in the tool's go.mod.
func TestTheOperatorAndItsToolsShareTheirModules(t *testing.T) {
	operator := modulesOf(t, ".", "./cmd/...")
	delete(operator, "github.com/operator-framework/api") // the operator imports one small package, which is cheap to compile twice
	for _, tool := range []struct {
		dir      string
		packages []string
		shares   int
	}{
		{toolsDir, ControlPlane.packages(), 50},
		{NodeTools.dir, NodeTools.packages(), 30},
		{"tools/bundle", []string{"."}, 30},
		{"tools/olm", []string{"github.com/operator-framework/operator-lifecycle-manager/cmd/olm"}, 50},
		{"tools/dev", []string{"tool"}, 30},
		{"tools/apidocs", []string{"tool"}, 25},
	} {
		t.Run(filepath.Base(tool.dir), func(t *testing.T) {
			assert.Greater(t, compareModules(t, operator, modulesOf(t, tool.dir, tool.packages...)), tool.shares)
		})
	}
}

// These tools load Go packages with golang.org/x/tools, which the operator does not use. apidiff is compared only
// here, because it needs a version of golang.org/x/exp that fits golang.org/x/tools.
func TestTheToolsOfMakeCheckShareTheirModules(t *testing.T) {
	generator := modulesOf(t, "tools/dev", "tool")
	delete(generator, "sigs.k8s.io/controller-tools") // Its version decides what each tool generates.
	for _, name := range []string{"apidocs", "apidiff"} {
		t.Run(name, func(t *testing.T) {
			assert.Greater(t, compareModules(t, generator, modulesOf(t, "tools/"+name, "tool")), 2)
		})
	}
}

// modulesOf returns the version of each module that packages need. dir is a folder of the repository.
func modulesOf(t *testing.T, dir string, packages ...string) map[string]string {
	t.Helper()
	root, err := RepositoryRoot(".")
	require.NoError(t, err)
	args := append([]string{"list", "-deps", "-f", moduleOfPackage}, packages...)
	output, err := ask(t.Context(), filepath.Join(root, dir), args...)
	require.NoError(t, err)
	versions := map[string]string{}
	for module := range strings.FieldsSeq(output) {
		path, version, _ := strings.Cut(module, "@")
		versions[path] = version
	}
	return versions
}

// compareModules checks that the shared modules have the same versions, and returns their number.
func compareModules(t *testing.T, expected, actual map[string]string) (shared int) {
	t.Helper()
	for path, version := range actual {
		if own, both := expected[path]; both {
			shared++
			assert.Equal(t, own, version, path)
		}
	}
	return shared
}
