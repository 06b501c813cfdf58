// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package argocd_test deploys services and APIs with the real controllers of Argo CD. Run it with make test-argocd.
package argocd_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

func TestWithArgoCD(t *testing.T) {
	requireOnlyLoopback(t)
	e := env.New(t, cluster.Options{Nodes: 3, AuditLog: true},
		env.File(t, "config/crd/bases"), env.File(t, "config/crd/oda/bases"), env.IstioCRDs(t))
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	e.Kubectl("create", "namespace", "datapower-system")
	e.Start(env.Command{Program: "helm-operator"})
	e.Start(env.Command{
		Program: "sidecar", Env: env.GatewayProxy(fleet.ProxyURL().String()),
		Args: []string{"--webhooks=false", "--conversion=process"},
	})
	e.Becomes("crd/datapowerservices.datapower.ibm.com", ".spec.conversion.strategy", "Webhook")
	startArgoCD(e.In(t, home))

	for name, scenario := range map[string]func(*testing.T, *env.Env){
		"a rejected commit and its revert": rejectedCommit,
		"the project of init":              projectOfInit,
		"a misspelled API":                 misspelledAPI,
		"a monitor that leaves Git":        removedMonitor,
		"hibernation in an older version":  hibernation,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(t, e)
		})
	}
}

const (
	management  = "rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n"
	missingFile = "crypto\n certificate partner cert:///missing.pem\nexit\n"
)

// gated returns a gated service. Its ConfigMap and its pull Secret have a suffix, as Kustomize would give them.
func gated(suffix, commands string) string {
	const inputs = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: commands-%[1]s}\ndata: {a.cfg: %[2]q}\n---\n" +
		"apiVersion: v1\nkind: Secret\nmetadata: {name: pull-%[1]s}\n---\n"
	return fmt.Sprintf(inputs, suffix, management+commands) + env.Service("gw", "replicas: 2",
		"rolloutGate: {timeoutSeconds: 2}", "imagePullSecrets: [pull-"+suffix+"]",
		"domains: [{name: default, dpApp: {config: [commands-"+suffix+"]}}]")
}

// laterWave stands for a smoke test or a promotion, which must wait for the service.
func laterWave(version string) string {
	return "apiVersion: v1\nkind: ConfigMap\n" +
		"metadata: {name: later, annotations: {argocd.argoproj.io/sync-wave: '1'}}\ndata: {version: " + version + "}"
}

func rejectedCommit(t *testing.T, e *env.Env) {
	a := newApplication(t, e, "rejected", files{"service": gated("a", ""), "later": laterWave("a")})
	a.succeeds()
	a.commit(files{"service": gated("b", "matching all\n urlmatch *\nexit\n"), "later": laterWave("b")})
	a.succeeds()
	a.Gone("configmap/commands-a")

	a.commit(files{"service": gated("c", missingFile), "later": laterWave("c")})
	a.reports("DataPowerService", "Degraded")
	assert.Equal(t, "b", a.Field("configmap/later", ".data.version"))
	a.Says("dp/gw", "Warning", "True", `pull Secret "pull-b" not found`)
	plugin := filepath.Join(env.NeedPrograms(t), "kubectl-datapower")
	undo := exec.Command(plugin, "rollout", "undo", "gw", "-n", a.Namespace)
	_, err := a.Exec(undo, "")
	require.ErrorContains(t, err, "Argo CD manages this service")

	a.revert() // Without retry.refresh, Argo CD would repeat the rejected commit for longer than this test waits.
	a.succeeds()
	a.Ready("gw")
	a.Says("dp/gw", "Warning", "False")
}

// projectOfInit commits the folder before its Secrets exist, and later commits a wrong script.
func projectOfInit(t *testing.T, e *env.Env) {
	a := newRepository(t, e, "init")
	project := guide.NewProject(a.Env, a.repository)
	a.deploy(nil)
	a.Event("shop", "ReferenceNotFound", "shop-user-admin")
	project.CreateSecrets()
	a.succeeds()
	a.Ready("shop")
	pod := a.Field("pod/shop-0", ".metadata.uid")
	plugin := filepath.Join(env.NeedPrograms(t), "kubectl-datapower")
	planned, err := a.Exec(exec.Command(plugin, "plan", "--kustomize", a.repository), "")
	require.NoError(t, err)
	assert.Contains(t, planned, "Services: 1, nothing: 1")

	project.SetResponse(`{"error": "oops"}`)
	a.commit(nil)
	a.reports("DataPowerService", "Degraded")
	a.revert()
	a.succeeds()
	assert.Equal(t, pod, a.Field("pod/shop-0", ".metadata.uid"))
}

func misspelledAPI(t *testing.T, e *env.Env) {
	const backend = "apiVersion: v1\nkind: Service\nmetadata: {name: catalog}\nspec: {ports: [{port: 8080}]}"
	a := newApplication(t, e, "misspelled", files{
		"api":     env.ExposedAPI("api", "/catalog", "implementation: catalgo"),
		"backend": backend, "later": laterWave("a"),
	})
	a.Says("exposedapi/api", "Reconciling", "True ServiceNotFound")
	a.commit(files{"api": env.ExposedAPI("api", "/catalog", "implementation: catalog")})
	a.Becomes("exposedapi/api", ".spec.implementation", "catalog")
	a.Says("exposedapi/api", "Reconciling", "True") // The Service has no endpoint, which is no failure.
	a.reports("ExposedAPI", "Progressing")
	assert.Nil(t, a.Get("configmap/later"))
}

func removedMonitor(t *testing.T, e *env.Env) {
	a := newApplication(t, e, "monitor", files{"service": env.Service("gw")})
	a.succeeds()
	first := a.Field("dpm/gw", ".metadata.uid")
	a.commit(files{"monitor": env.Monitor("gw", "restManagement: {port: 5555}")})
	a.succeeds()
	a.Becomes("dpm/gw", "{.metadata.uid} {.spec.restManagement.port}{.metadata.ownerReferences}", first+" 5555")

	a.revert()
	a.succeeds()
	a.Changes("dpm/gw", ".metadata.uid", first)
	assert.NotEqual(t, "5555", a.Field("dpm/gw", ".spec.restManagement.port"))
}

func hibernation(t *testing.T, e *env.Env) {
	awake := strings.Replace(env.Service("gw", "license: {accept: true, use: nonproduction}"), "v1beta3", "v1beta2", 1)
	asleep := strings.Replace(awake, "metadata:\n",
		"metadata:\n  annotations: {datapower.ibm.com/hibernate: 'true'}\n", 1)
	a := newApplication(t, e, "hibernation", files{"service": awake, "later": laterWave("a")})
	a.succeeds()
	a.commit(files{"service": asleep, "later": laterWave("b")})
	a.succeeds()
	a.Gone("sts/gw")
	a.revert()
	a.succeeds()
	a.Ready("gw")
}
