// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// conformance runs a copy of the script with scripts in place of Docker, kind, Go, kubectl and make. It returns the
// copy's root folder and the output. The script for kind fails to load an image.
func conformance(t *testing.T, settings ...string) (clone, output string) {
	t.Helper()
	clone = t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(clone, "hack"), os.DirFS(root+"/hack")))
	kind := folderWith(t, "kind", `echo "$1" >>calls; [ "$1" != load ] || { echo "the disk is full"; exit 1; }`)
	path := folderWith(t, "docker", `[ -n "$DOCKER" ] && echo "$DOCKER"`) + ":" + folderWith(t, "make", ":") + ":" +
		folderWith(t, "kubectl", "exit 1") + ":" + folderWith(t, "go", `[ "$1" != test ] || ln -s /bin/true "$6"`) +
		":" + os.Getenv("PATH")
	cmd := exec.Command(filepath.Join(clone, "hack/conformance.sh"))
	cmd.Env = append([]string{
		"PATH=" + path, "KIND=" + kind + "/kind", "KUBECONFIG=" + clone + "/.cluster/kubeconfig",
		"GATEWAY_IMAGE=gateway:10.6.0.11", "ACCEPT_LICENSE=L-TEST", "DOCKER=x86_64 11000000000",
	}, settings...)
	printed, err := cmd.CombinedOutput()
	require.Error(t, err)
	return clone, string(printed)
}

func TestConformanceRefusesAnUnfitMachineBeforeItCreatesACluster(t *testing.T) {
	for setting, message := range map[string]string{
		"ACCEPT_LICENSE=":            "accept it by its ID",
		"DOCKER=":                    "Docker does not respond",
		"DOCKER=aarch64 17000000000": "needs amd64, but Docker runs on aarch64",
		"DOCKER=x86_64 8000000000":   "Docker has 7629 MiB of memory, but 2 gateways and Kubernetes need 9728 MiB",
		"STEPS=.":                    "3 gateways and Kubernetes need",
		"GATEWAY_MEMORY=4":           "must be a size such as 4Gi",
		"ACCEPT_LICENSE=L-...":       "accept it by its ID",
		"CLUSTER=knd":                "Set it to kind or existing",
		"KUBECONFIG=mine":            "Set KUBECONFIG",
	} {
		clone, output := conformance(t, setting)
		assert.Contains(t, output, message)
		assert.NoFileExists(t, filepath.Join(clone, "calls"), setting)
		assert.NoDirExists(t, filepath.Join(clone, "dist"), setting)
	}
}

func TestOnlyTheLongerStepsNeedOpenSSL(t *testing.T) {
	// This file makes each script believe that no program named openssl exists.
	withoutOpenSSL := filepath.Join(t.TempDir(), "hide.sh")
	const hide = `command() { [ "$*" != "-v openssl" ] && builtin command "$@"; }`
	require.NoError(t, os.WriteFile(withoutOpenSSL, []byte(hide), 0o600))

	_, output := conformance(t, "BASH_ENV="+withoutOpenSSL, "STEPS=domains")
	assert.Contains(t, output, "Install openssl, or set STEPS=short.")
	_, output = conformance(t, "BASH_ENV="+withoutOpenSSL)
	assert.Contains(t, output, "Loading the operator's image")
}

func TestAFailedSetUpLeavesAReportAndNoCluster(t *testing.T) {
	clone, output := conformance(t)
	calls, err := os.ReadFile(filepath.Join(clone, "calls"))
	require.NoError(t, err)
	assert.Equal(t, "create\nload\ndelete\n", string(calls))
	archives, err := filepath.Glob(filepath.Join(clone, "dist/conformance/*.tar.gz"))
	require.NoError(t, err)
	require.Len(t, archives, 1, output)
	content, err := exec.Command("tar", "-xzOf", archives[0]).Output()
	require.NoError(t, err)
	assert.Contains(t, string(content), "stopped in the set-up: Loading the operator's image")
	assert.Contains(t, string(content), "the disk is full")
}
