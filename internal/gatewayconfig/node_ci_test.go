//go:build slow

// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"archive/tar"
	"io/fs"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

// addNode puts this machine's Node.js where IBM's image has its own.
func (p *pod) addNode() {
	node, err := exec.LookPath("node")
	require.NoError(p.t, err, "install Node.js; as root on Debian, make test-slow installs it")
	require.NoError(p.t, os.MkdirAll(p.path("root"), 0o755))
	require.NoError(p.t, os.Symlink(node, p.path("root/node")))
}

// modes returns the modes of the gateway's files and folders.
func (p *pod) modes() map[string]fs.FileMode {
	modes := map[string]fs.FileMode{}
	files := os.DirFS(p.path("drouter"))
	require.NoError(p.t, fs.WalkDir(files, ".", func(name string, e fs.DirEntry, err error) error {
		require.NoError(p.t, err)
		info, err := e.Info()
		require.NoError(p.t, err)
		modes[name] = info.Mode()
		return nil
	}))
	return modes
}

func TestNodeUnpacksTheSameFilesAsTar(t *testing.T) {
	members := []tar.Header{
		{Name: "empty/", Typeflag: tar.TypeDir}, {Name: "program", Mode: 0o555},
		{Name: strings.Repeat("long/", 50) + "name"}, {Name: strings.Repeat("n", 100-len("local/shop/"))},
	}
	for _, text := range shapes.Awkward {
		members = append(members, tar.Header{Name: text})
	}
	revision := Assemble(input(t, "domains: [{name: shop, dpApp: {local: [a, b, c]}}]"+volumes, keys{
		"configmap/a/x.tar": shapes.Tar(t, members...), "configmap/a/nothing": "",
		"configmap/b/large": noise(1, archive.PieceBytes), "configmap/c/block": noise(2, 512),
	}))
	withTar := newPod(t, "bash", revision)
	withTar.addNode()
	assert.Equal(t, started, withTar.mustStart())
	withTar.remove("root/node")

	for _, program := range []string{"tar", "gzip"} {
		p := newPod(t, "bash", revision)
		p.remove("bin/" + program)
		if program == "tar" {
			assert.Contains(t, p.mustFail(), "tar: command not found")
		}
		p.addNode()
		assert.Contains(t, p.mustStart(), "/root/node unpacks it\n")
		p.remove("root/node")
		assert.Equal(t, withTar.files(), p.files(), program)
		assert.Equal(t, withTar.modes(), p.modes(), program)
	}
}

func TestNodeLooksUpPeersWithoutGetent(t *testing.T) {
	p := newPod(t, "sh", Assemble(input(t, fullSpec, fullKeys(t))))
	p.remove("bin/getent")
	p.env = append(p.env, "DATAPOWER_OPERATOR_PEERS=localhost", "DATAPOWER_OPERATOR_POD_IP=127.0.0.1")
	assert.Contains(t, p.mustFail(), "lacks the program getent")
	p.addNode()
	assert.Contains(t, p.mustStart(), "/root/node looks up the peers\n")
}
