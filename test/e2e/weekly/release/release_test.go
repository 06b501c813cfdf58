// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package release_test

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

const helmRelease = "datapower-operator"

// download is a copy of the release's files outside the checkout. It sees the cluster from the gateways' namespace.
type download struct {
	*env.Journey
	version string
	// folder has the files of the release, and home has the unpacked plugin and the user's project.
	folder, home string
}

func TestTheFilesOfAReleaseRunTheFirstGateway(t *testing.T) {
	d := download{Journey: env.NewJourney(t), version: os.Getenv("E2E_VERSION"), folder: t.TempDir(), home: t.TempDir()}
	d.Namespace = "first"
	require.NotEmpty(t, d.version, "E2E_VERSION names the version of the release")
	require.NoError(t, os.CopyFS(d.folder, os.DirFS(env.File(t, "dist/release"))))
	d.Phase("each file has the right checksum", d.verifyChecksums)
	d.Phase("krew finds a plugin for each platform", d.verifyPlugins)
	d.Phase("the chart and the plain manifests name the digest of the image", d.compareDigests)
	d.Phase("the catalogue names the bundle, and the bundle names the image", d.compareDigestsOfOLM)
	d.Phase("the plain manifests have the objects of the chart", d.compareObjects)
	d.Phase("the packaged chart installs the operator", d.install)
	d.Phase("all programs report the version of the release", d.compareVersions)
	d.Phase("the README's first gateway responds", d.runFirstGateway)
	d.Phase("the objects of the test are removed", d.remove)
}

func (d download) chart() string {
	return filepath.Join(d.folder, "datapower-operator-"+d.version+".tgz")
}

// shell runs commands in a folder. The packaged plugin comes first on the PATH.
func (d download) shell(folder, commands string) string {
	d.Helper()
	cmd := exec.CommandContext(d.Context(), "bash", "-euo", "pipefail", "-c", commands)
	cmd.Dir = folder
	cmd.Env = []string{"PATH=" + d.home + ":" + os.Getenv("PATH")}
	output, err := d.Exec(cmd, "")
	require.NoError(d, err)
	return output
}

// install selects the image by its tag, because a node knows a loaded archive only by that name.
func (d download) install() {
	d.shell(env.File(d), "$LOAD_IMAGE "+filepath.Join(d.folder, imageArchive))
	operator := d.At(installation.Namespace)
	operator.Helm("", "install", helmRelease, d.chart(), "--create-namespace", "--wait", "--set=image.digest=")
	operator.Helm("", "test", helmRelease)

	d.shell(d.home, "tar -xzf "+filepath.Join(d.folder, pluginArchive(runtime.GOOS+"-"+runtime.GOARCH)))
	kubectl, err := exec.LookPath(d.KubectlPath())
	require.NoError(d, err)
	require.NoError(d, os.Symlink(kubectl, filepath.Join(d.home, "kubectl")))
	require.NoError(d, os.Symlink(env.HelmPath(d), filepath.Join(d.home, "helm")))
}

func (d download) compareVersions() {
	operator := d.At(installation.Namespace)
	for _, program := range []string{"helm-operator", "sidecar"} {
		printed := operator.Kubectl("exec", "deployment/datapower-operator", "--container="+program, "--",
			"/"+program, "--version")
		assert.Contains(d, printed, program+" "+d.version+" (go")
	}
	assert.Contains(d, d.shell(d.home, "./kubectl-datapower version"), "Plugin  "+d.version+"\n")
}

func (d download) runFirstGateway() {
	d.Kubectl("create", "namespace", d.Namespace)
	const ownContext = `kubectl config view --minify --flatten >kubeconfig
		export KUBECONFIG=$PWD/kubeconfig
		kubectl config set-context --current --namespace=`
	const endForwarding = `trap 'kill $! 2>/dev/null || true' EXIT`

	// Another program may listen on the README's local port.
	_, port, err := net.SplitHostPort(env.FreeAddress(d))
	require.NoError(d, err)
	freePort := strings.NewReplacer(
		"service/shop 8080", "service/shop "+port+":8080",
		"localhost:8080", "localhost:"+port)
	commands := freePort.Replace(guide.FirstBlock(d, "README.md", "Run a first gateway"))

	printed := d.shell(d.home, strings.Join([]string{ownContext + d.Namespace, endForwarding, commands}, "\n"))
	d.Log(printed)
	response := printed[strings.LastIndex(printed, "\n")+1:]
	assert.JSONEq(d, `{"hello":"shop"}`, response)
}

// remove runs the commands of the install page.
func (d download) remove() {
	d.Kubectl("delete", "namespace", d.Namespace)
	_, section, _ := strings.Cut(guide.Page(d, "docs/install.md"), "\nWith Helm:\n\n```sh\n")
	commands, _, isFound := strings.Cut(section, "```")
	require.True(d, isFound, "docs/install.md has the commands that uninstall with Helm")
	d.shell(d.home, commands)
	d.Kubectl("delete", "namespace", installation.Namespace)
}
