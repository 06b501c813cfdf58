// SPDX-License-Identifier: Apache-2.0

//go:build slow

package argocd_test

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// home is the namespace of Argo CD.
const home = "argocd"

// definition is a CRD of Argo CD without a schema. It has no status subresource, because the controller patches the
// whole object.
const definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[2]s.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: %[1]s, plural: %[2]s}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`

// settings are those of a standard installation, except that Argo CD watches only the kinds that the tests commit.
const settings = `
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}
data:
  application.resourceTrackingMethod: annotation
  resource.customizations.ignoreResourceUpdates.all: 'jsonPointers: [/status]'
  resource.inclusions: |
    - {apiGroups: [''], kinds: [ConfigMap, Secret, Service], clusters: ['*']}
    - {apiGroups: [datapower.ibm.com, oda.tmforum.org], kinds: ['*'], clusters: ['*']}
---
apiVersion: v1
kind: Secret
metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
stringData: {server.secretkey: of-a-test}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec: {sourceRepos: ['*'], destinations: [{server: '*', namespace: '*'}]}
`

// requireOnlyLoopback protects the machine, because the controller's metrics port listens on all addresses.
func requireOnlyLoopback(t testing.TB) {
	t.Helper()
	addresses, err := net.InterfaceAddrs()
	require.NoError(t, err)
	for _, address := range addresses {
		ip, _, err := net.ParseCIDR(address.String())
		require.NoError(t, err)
		require.True(t, ip.IsLoopback(), "this test needs a network namespace of its own: run make test-argocd")
	}
}

// startArgoCD runs Redis, the repo server and the application controller, with the health checks of the guide.
func startArgoCD(e *env.Env) {
	e.Helper()
	e.Apply(fmt.Sprintf(definition, "Application", "applications") + "---" +
		fmt.Sprintf(definition, "AppProject", "appprojects"))
	e.Until("the kinds of Argo CD are served", func() error {
		_, err := e.TryKubectl("", "get", "applications.argoproj.io,appprojects.argoproj.io")
		return err
	})
	e.Apply(settings)
	e.Kubectl("patch", "configmap", "argocd-cm", "--patch-file", env.File(e, "config/gitops/argocd-health.yaml"))

	redis, repositories := env.FreeAddress(e), env.FreeAddress(e)
	serve(e, "redis", "redis-server", redis, "--bind", "127.0.0.1", "--port", portOf(redis), "--save", "")
	serve(e, "argocd-repo-server", "argocd", repositories, "--address=127.0.0.1", "--port="+portOf(repositories),
		"--metrics-port="+portOf(env.FreeAddress(e)), "--redis="+redis, "--disable-tls", "--parallelismlimit=1")
	metrics := env.FreeAddress(e)
	serve(e, "argocd-application-controller", "argocd", metrics, "--namespace="+home, "--redis="+redis,
		"--repo-server="+repositories, "--repo-server-plaintext", "--metrics-port="+portOf(metrics),
		"--persist-resource-health")
}

func portOf(address string) string { return address[strings.LastIndex(address, ":")+1:] }

// serve starts a program, and waits until it listens on an address. The name selects the role of the program argocd.
func serve(e *env.Env, name, program, address string, args ...string) {
	e.Helper()
	folder := e.TempDir()
	cmd := exec.Command(program, args...)
	cmd.Dir = folder
	cmd.Env = append(os.Environ(), "ARGOCD_BINARY_NAME="+name, "KUBECONFIG="+e.Kubeconfig, "TMPDIR="+folder,
		"ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false", "ARGOCD_ASK_PASS_SOCK=ask.sock",
		"ARGOCD_SSH_DATA_PATH="+folder, "ARGOCD_TLS_DATA_PATH="+folder, "ARGOCD_PLUGINSOCKFILEPATH="+folder)
	started, err := process.Start(name, cmd, filepath.Join(e.TempDir(), "log"))
	require.NoError(e, err)
	e.Cleanup(func() {
		started.Stop(syscall.SIGKILL, env.Patience)
		if e.Failed() {
			e.Logf("%s:\n%s", name, started.Log(20))
		}
	})
	e.Until(name+" listens", func() error {
		connection, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		return connection.Close()
	})
}
