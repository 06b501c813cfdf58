package binaries

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fakeConda installs the programs of the requested packages into its --prefix, as empty files.
const fakeConda = `#!/bin/sh
case "$*" in
*kubernetes-node=*) programs="kubelet kube-proxy" ;;
*) programs="kube-apiserver kube-controller-manager kube-scheduler kubectl" ;;
esac
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin"
for name in $programs; do
	: > "$2/bin/$name"; chmod 755 "$2/bin/$name"
done
`

// downloading is a repository with the real download script, and a PATH without any client of conda-forge.
func downloading(t *testing.T) string {
	t.Helper()
	script, err := os.ReadFile("../../../hack/download.sh")
	require.NoError(t, err)
	root := repository(t)
	write(t, string(script), 0o755, root, "hack", "download.sh")
	for name := range strings.FieldsSeq("bash uname mkdir mktemp mv rm tail chmod basename") {
		path, err := exec.LookPath(name)
		require.NoError(t, err)
		require.NoError(t, os.Symlink(path, filepath.Join(root, "path", name)))
	}
	t.Setenv("PATH", filepath.Join(root, "path"))
	return root
}

func target(t *testing.T, dir, name string) string {
	t.Helper()
	path, err := os.Readlink(filepath.Join(dir, name))
	require.NoError(t, err)
	return path
}

func TestKubernetesIsDownloadedOnceAndOnlyTheRestIsCompiled(t *testing.T) {
	for _, client := range []string{"micromamba", "mamba", "conda"} {
		t.Run(client, func(t *testing.T) {
			root := downloading(t)
			write(t, fakeConda, 0o755, root, "path", client)
			for range 2 {
				dir, err := Build(t.Context(), root, quiet, ControlPlane)
				require.NoError(t, err)
				assert.Contains(t, target(t, dir, "kubectl"), "/cache/datapower-operator/kubernetes-1.34")
				assert.NoFileExists(t, filepath.Join(filepath.Dir(target(t, dir, "etcd")), "kubectl"))
				assert.Equal(t, 1, builds(t, root))
				// The second round is that of a new clone, which needs only the cache.
				require.NoError(t, os.RemoveAll(StateDir(root)))
				require.NoError(t, os.RemoveAll(filepath.Join(root, "path", client)))
			}
		})
	}
}

func TestAPrefetchCompilesNothingAndSavesTheDownloadOfTheBuild(t *testing.T) {
	root := downloading(t)
	write(t, fakeConda, 0o755, root, "path", "conda")
	require.NoError(t, Prefetch(t.Context(), root))
	assert.Zero(t, builds(t, root))

	require.NoError(t, os.Remove(filepath.Join(root, "path", "conda")))
	dir, err := Build(t.Context(), root, quiet, ControlPlane)
	require.NoError(t, err)
	assert.Contains(t, target(t, dir, "kubectl"), "/cache/datapower-operator/kubernetes-1.34")
}

func TestWithoutADownloadKubernetesIsCompiledUnlessAVersionWasAskedFor(t *testing.T) {
	for reason, client := range map[string]string{
		"with micromamba, mamba or conda on the PATH": "",
		"conda could not install":                     fakeConda + "exit 1\n",
	} {
		t.Run(reason, func(t *testing.T) {
			root := downloading(t)
			if client != "" {
				write(t, client, 0o755, root, "path", "conda")
			}
			for range 2 { // a failed download leaves nothing that the next build would use
				var lines []string
				dir, err := Build(t.Context(), root, func(line string) { lines = append(lines, line) }, ControlPlane)
				require.NoError(t, err)
				assert.Contains(t, lines[0], reason)
				assert.Contains(t, target(t, dir, "kubectl"), "/compiled-")
			}
			t.Setenv(EnvVersion, "1.30")
			_, err := Build(t.Context(), root, quiet, ControlPlane)
			require.ErrorContains(t, err, "download Kubernetes 1.30")
		})
	}
}

func TestARealNodeHasOneVersionOfKubernetesBesideThatOfSimulatedNodes(t *testing.T) {
	const withoutNodePackage = fakeConda + `[ "$programs" != "kubelet kube-proxy" ]`
	for name, c := range map[string]struct{ version, client, server, kubelet string }{
		"the default":           {"", fakeConda, "/kubernetes-1.34", "/kubernetes-node-1.34"},
		"a chosen version":      {"1.30", fakeConda, "/kubernetes-1.30", "/kubernetes-node-1.30"},
		"source":                {"source", fakeConda, "/compiled-", "/compiled-"},
		"only half is provided": {"", withoutNodePackage, "/compiled-", "/compiled-"},
	} {
		t.Run(name, func(t *testing.T) {
			root := downloading(t)
			write(t, c.client, 0o755, root, "path", "conda")
			t.Setenv(EnvVersion, "1.30")
			simulated, err := Build(t.Context(), root, quiet, ControlPlane)
			require.NoError(t, err)
			t.Setenv(EnvVersion, c.version)
			node, err := Build(t.Context(), root, quiet, RealNode()...)
			require.NoError(t, err)

			assert.Empty(t, missingIn(node, RealNode()...))
			assert.Contains(t, target(t, node, "kube-apiserver"), c.server)
			assert.Contains(t, target(t, node, "kubelet"), c.kubelet)
			assert.Contains(t, target(t, node, "kube-proxy"), c.kubelet)
			assert.Contains(t, target(t, simulated, "kube-apiserver"), "/kubernetes-1.30")
		})
	}
}
