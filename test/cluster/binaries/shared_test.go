package binaries

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A package is compiled once for the operator and for a tool only if all that it imports is the same: one module of another
// version makes a first run some minutes longer. To fix it, require the newer version in both go.mod files, or exclude that
// version in the tool's go.mod.
func TestTheOperatorAndItsToolsShareTheirModules(t *testing.T) {
	root, err := RepositoryRoot(".")
	require.NoError(t, err)
	modulesOf := func(dir string, packages ...string) map[string]string {
		output, err := ask(t.Context(), dir, append([]string{"list", "-deps", "-f", moduleOfPackage}, packages...)...)
		require.NoError(t, err)
		versions := map[string]string{}
		for module := range strings.FieldsSeq(output) {
			path, version, _ := strings.Cut(module, "@")
			versions[path] = version
		}
		return versions
	}
	operator := modulesOf(root, "./cmd/...")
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
	} {
		shared := 0
		for path, version := range modulesOf(root+"/"+tool.dir, tool.packages...) {
			if own, both := operator[path]; both {
				shared++
				assert.Equal(t, own, version, "%s in %s", path, tool.dir)
			}
		}
		assert.Greater(t, shared, tool.shares, tool.dir)
	}
}
