// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// unportable matches the common uses of GNU's tools and of bash 4, which macOS lacks.
var unportable = regexp.MustCompile(`sed -i |sed .*\\[bswW+]|tar .*--(sort|mtime|owner)|sha256sum|readlink -f|` +
	`realpath|grep -\w*P|date -d|base64 -w|stat -c|wait -n |mapfile|readarray|` +
	`(declare|local) -[An]|(,,|\^\^)\}|&>>|\|&`)

func TestTheCommandsThatUsersRunNeedNeitherGNUToolsNorBash4(t *testing.T) {
	for _, pattern := range []string{
		"README.md", "docs/*.md", "docs/*/*.md", "Makefile", "hack/make/*.mk", "hack/*.sh", "hack/*/*.sh",
	} {
		paths, err := filepath.Glob(filepath.Join(root, pattern))
		require.NoError(t, err)
		require.NotEmpty(t, paths, pattern)
		for _, path := range paths {
			text, err := os.ReadFile(path)
			require.NoError(t, err)
			for line := range strings.Lines(string(text)) {
				if strings.Contains(line, "/opt/ibm/datapower/") { // The command runs in a gateway's pod.
					continue
				}
				hasFallback := strings.Contains(line, "shasum")
				shell := strings.ReplaceAll(line, "kubectl wait", "kubectl") // Its -n is not that of the shell's wait.
				assert.False(t, unportable.MatchString(shell) && !hasFallback, "%s: %s", path, line)
			}
		}
	}
}

func TestThePluginsArchiveIsReproducibleAndHasTheNotices(t *testing.T) {
	var manifests []string
	for _, umask := range []string{"022", "077"} {
		folder := t.TempDir()
		script := `umask $1; hack/krew/package.sh 1.2.3 "$2" $3; tar -tvzf "$2"/*.tar.gz; cat "$2/datapower.yaml"`
		cmd := exec.Command("sh", "-ec", script, "sh", umask, folder, runtime.GOOS+"/"+runtime.GOARCH)
		cmd.Dir, cmd.Stderr = root, os.Stderr
		output, err := cmd.Output()
		require.NoError(t, err)
		manifests = append(manifests, string(output))
	}
	assert.Equal(t, manifests[0], manifests[1])
	assert.Regexp(t, `/LICENSE\n.*/THIRD_PARTY_LICENSES\n-rwxr-xr-x.*/kubectl-datapower\n`, manifests[0])
	assert.Regexp(t, `sha256: [0-9a-f]{64}\n`, manifests[0])
}
