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

// Scripts and Go's tests compare their working directory with paths from make.
func TestRecipesSeeTheRealPathBelowASymbolicLink(t *testing.T) {
	output, err := stubbedClone(t)(`ln -s . "a link"
		echo 'compare: ; test "$$PWD" = "$(CURDIR)"' >hack/make/compare.mk
		(cd "a link" && make compare)`)
	require.NoError(t, err, output)
}

// A copy of sleep stands for the sidecar. Both the checkout and its folder bin are symbolic links.
const stopBelowLinks = `set -e
	mkdir -p real/.cluster/operator programs
	cp -R "$scripts" real/
	cp "$(command -v sleep)" programs/sidecar
	ln -s ../programs real/bin
	ln -s real link
	(cd "$started_in" && exec ~/link/bin/sidecar 20) &
	echo $! >real/.cluster/operator/sidecar.pid
	for _ in $(seq 100); do [ /proc/$!/exe -ef programs/sidecar ] || sleep 0.1; done
	link/hack/operator.sh stop
	kill -USR1 $! || true
	wait $! || echo "ended by $(kill -l $?)"`

func TestTheStopEndsOnlyTheProcessesOfItsCheckoutBelowSymbolicLinks(t *testing.T) {
	scripts, err := filepath.Abs(root + "/hack")
	require.NoError(t, err)
	for folder, signal := range map[string]string{"link": "TERM", "real": "TERM", "programs": "USR1"} {
		output, err := stubbedClone(t)("scripts=" + scripts + " started_in=" + folder + "\n" + stopBelowLinks)
		require.NoError(t, err, output)
		assert.Contains(t, output, "ended by "+signal, "a process that was started in %s", folder)
	}
}
