//go:build extended

package binaries

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Go compiles a package once for the operator and for a tool only if all its imports have the same versions. One other
// version makes a first run some minutes longer. To mend that, require the newer version in both go.mod files, or
// exclude that version in the tool's go.mod.
func TestTheOperatorAndItsToolsShareTheirModules(t *testing.T) {
	operator := modulesOf(t, ".", "./cmd/...")
	// The operator imports one small package of this module, which is cheap to compile twice.
	delete(operator, "github.com/operator-framework/api")
	for _, tool := range []struct {
		dir      string
		packages []string
		shares   int
	}{
		{toolsDir, ControlPlane.packages(), 50},
		{"tools", []string{"tool", "./..."}, 50},
	} {
		t.Run(filepath.Base(tool.dir), func(t *testing.T) {
			assert.Greater(t, compareModules(t, operator, modulesOf(t, tool.dir, tool.packages...)), tool.shares)
		})
	}
}

// The shared module gives all its tools the same versions. This test fails if a tool moves into a module of its own.
func TestTheToolsOfMakeCheckShareTheirModules(t *testing.T) {
	assert.Subset(t, slices.Collect(maps.Keys(modulesOf(t, "tools", "tool"))), []string{
		"github.com/elastic/crd-ref-docs", "golang.org/x/exp", "sigs.k8s.io/controller-tools",
	})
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
