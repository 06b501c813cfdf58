// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chartcheck_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/env"
)

func TestCopiesOfReleasedChartsAndWatchesPass(t *testing.T) {
	for _, release := range env.Releases(t) {
		for _, copied := range []string{"helm-charts watches.yaml", "helm-charts", "watches.yaml"} {
			t.Run(release.Commit+" "+copied, func(t *testing.T) {
				watches := env.WatchesFile(t)
				replace := exec.Command("sh", "-ec", `rm -r $2; git -C "$0" archive $1 $2 | tar -xf -`,
					env.File(t), release.Commit, copied)
				replace.Dir = filepath.Dir(watches)
				output, err := replace.CombinedOutput()
				require.NoError(t, err, "%s", output)

				_, err = check(t, watches)
				assert.NoError(t, err)
			})
		}
	}
}
