//go:build slow

package manual_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// prerequisites are the objects that samples name but do not contain.
const prerequisites = `
{apiVersion: v1, kind: Secret, metadata: {name: admin-credentials}, stringData: {password: change-me-please}}
---
{apiVersion: v1, kind: Secret, metadata: {name: orders-admin}, stringData: {password: change-me-please}}
---
{apiVersion: v1, kind: Secret, metadata: {name: orders-operator}, stringData: {password: change-me-please}}
---
{apiVersion: v1, kind: Secret, metadata: {name: peers-admin}, stringData: {password: change-me-please}}
---
{apiVersion: v1, kind: Secret, metadata: {name: editor-credentials}, stringData: {password: change-me-please}}
---
{apiVersion: v1, kind: Secret, metadata: {name: elastic-credentials}, stringData: {password: change-me-please}}
---
{apiVersion: v1, kind: Service, metadata: {name: r1-productcatalogmanagement-sm}, spec: {ports: [{port: 4000}]}}
`

const budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: all}, spec: {selector: {}}}"

func documents(texts ...string) string { return "---\n" + strings.Join(texts, "\n---\n") }

func TestThePreviewOfEverySampleIsWhatTheOperatorApplies(t *testing.T) {
	cases := map[string]string{
		"own-budget": documents(budget, env.Service("gw", "replicas: 2")),
		"zero-and-null": env.Service("gw", "livenessProbe: {initialDelaySeconds: 0}", "annotations: {team: null}",
			"domains: [{name: shop}, {name: shop}]"),
		"nested-paths": documents(env.ExposedAPI("a", "/shop"), env.ExposedAPI("b", "/shop/orders")),
		"metrics-of-a-gateway": documents(env.Service("gw", "expose: {ports: [{name: web, port: 8080}]}"),
			env.ExposedAPI("metrics", "/metrics", "apiType: openmetrics", "implementation: gw")),
	}
	for _, pattern := range []string{"kustomization.yaml", "*/kustomization.yaml"} {
		found, err := filepath.Glob(env.File(t, "config/samples", pattern))
		require.NoError(t, err)
		require.NotEmpty(t, found)
		for _, path := range found {
			cases[filepath.Base(filepath.Dir(path))] = shared.With(t).Kubectl("kustomize", filepath.Dir(path))
		}
	}
	for name, manifests := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e, manifests := shared.In(t, name), documents(prerequisites, manifests)
			local, inCluster := previewOf(e, manifests, "--local"), previewOf(e, manifests)
			e.Apply(manifests)
			requireApplied(e, manifests, local)
			requireApplied(e, manifests, inCluster)
		})
	}
}

func TestHelmTemplatePrintsWhatTheOperatorApplies(t *testing.T) {
	command := regexp.MustCompile(`(?m)^sed .*helm template .*$`).
		FindString(env.ReadFile(t, env.File(t, "docs/guides/change-running-gateways.md")))
	require.NotEmpty(t, command)
	readme := env.Shown(t, "README.md", "gateway.yaml")
	for name, manifests := range map[string]string{
		"readme": readme, "peering": readme + "  peering: [{name: sessions, domain: default}]\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := shared.In(t, "helm-"+name)
			cmd := exec.Command("sh", "-c", strings.Replace(command, "gateway.yaml", "", 1))
			cmd.Dir = env.File(t)
			cmd.Env = []string{"PATH=" + env.NeedPrograms(t) + ":" + os.Getenv("PATH"), "HELM_NAMESPACE=" + e.Namespace}
			preview, err := e.Exec(cmd, manifests)
			require.NoError(t, err)
			e.Apply(manifests)
			requireApplied(e, manifests, preview)
		})
	}
}

func TestThePreviewOfAnAPIUsesTheCluster(t *testing.T) {
	e := shared.In(t, "existing-apis")
	e.Apply(env.ExposedAPI("old", "/orders"))
	e.There("virtualservice/old")
	assert.Empty(t, previewOf(e, env.ExposedAPI("new", "/orders", "implementation: other")), "the path is taken")
	assert.Empty(t, previewOf(e, env.ExposedAPI("new", "/roles", "segment: coreFunction")),
		"the segment is internal")
	assert.Equal(t, "No differences.", previewOf(e, env.ExposedAPI("old", "/orders"), "--diff"))
	assert.Regexp(t, `\+ +prefix: /sales`, previewOf(e, env.ExposedAPI("old", "/sales"), "--diff"))
}

func TestAMonitorInTheFilesEditsAnExistingDefaultMonitor(t *testing.T) {
	e := shared.In(t, "edited-monitor")
	e.Apply(env.Service("gw"))
	e.Ready("gw")
	for _, spec := range []string{"monitorGatewayPeering: true", "{}"} {
		manifests := documents(env.Monitor("gw", spec), env.Service("gw"))
		assert.Contains(t, previewOf(e, manifests, "--diff"), "type: OnDelete", "the strategy changes")
		preview := previewOf(e, manifests)
		e.Apply(manifests)
		requireApplied(e, manifests, preview)
	}
	site := filepath.Join(t.TempDir(), "site.yaml")
	require.NoError(t, os.WriteFile(site, []byte("defaults: {monitor: {monitorGatewayPeering: true}}"), 0o600))
	assert.Contains(t, previewOf(e, env.Service("gw"), "--values="+site), "type: OnDelete")
}

func TestAnInputWithoutANamespaceBelongsToAServiceThatNamesOne(t *testing.T) {
	e := shared.In(t, "named-namespace")
	manifests := strings.Replace(env.Service("gw"), "metadata:\n", "metadata:\n  namespace: "+e.Namespace+"\n", 1)
	assert.Contains(t, previewOf(e.At("default"), manifests), "app.kubernetes.io/instance: named-namespace-gw")
}

func previewOf(e *env.Env, manifests string, flags ...string) string {
	e.Helper()
	args := append([]string{"render", "--filename=-", "--namespace=" + e.Namespace}, flags...)
	out, err := e.Exec(exec.Command(filepath.Join(env.NeedPrograms(e), "kubectl-datapower"), args...), manifests)
	require.NoError(e, err)
	return out
}
