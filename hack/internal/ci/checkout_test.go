// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMakeStopsAtOnceInAPathWithASpace(t *testing.T) {
	run := stubbedClone(t)
	for _, folder := range []string{"My Projects/operator", "operator "} {
		output, err := run(`folder='` + folder + `'
			mkdir -p "$folder" && cp -R Makefile hack "$folder" && (cd "$folder" && make clean)`)
		require.Error(t, err, output)
		assert.Regexp(t, `^Makefile:\d+: \*\*\* The path ".*/`+folder+`" contains a space.*\n$`, output)
	}
}

// Scripts and Go's tests compare their working directory with paths from make and from /proc.
func TestRecipesSeeTheRealPathBelowASymbolicLink(t *testing.T) {
	output, err := stubbedClone(t)(`ln -s . "a link"
		(cd "a link" && make --eval='compare: ; test "$$PWD" = "$(CURDIR)"' compare)`)
	require.NoError(t, err, output)
}

func TestTheOperatorsProcessesEndBelowASymbolicLink(t *testing.T) {
	scripts, err := filepath.Abs(root + "/hack")
	require.NoError(t, err)
	output, err := stubbedClone(t)(`set -e
		mkdir -p real/bin real/.cluster/operator
		cp -R "` + scripts + `" real/
		cp "$(command -v sleep)" real/bin/sidecar
		ln -s real link
		link/bin/sidecar 20 &
		echo $! >real/.cluster/operator/sidecar.pid
		until [ /proc/$!/exe -ef real/bin/sidecar ]; do sleep 0.1; done
		link/hack/operator.sh stop
		wait $! || echo "status $?"`)
	require.NoError(t, err, output)
	assert.Contains(t, output, "status 143", "SIGTERM has ended the process")
}
