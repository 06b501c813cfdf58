// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// planOf returns the output of plan, or its error.
func planOf(e *env.Env, manifests string, flags ...string) string {
	e.Helper()
	args := append([]string{"plan", "--filename=-", "--namespace=" + e.Namespace}, flags...)
	plugin := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	out, err := e.Exec(exec.Command(plugin, args...), documents(manifests))
	if err != nil {
		return err.Error()
	}
	return out
}

func installAsChart(e *env.Env, manifests string) {
	chart := e.TempDir()
	require.NoError(e, os.Mkdir(filepath.Join(chart, "templates"), 0o700))
	for name, text := range map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}", "templates/all.yaml": manifests,
	} {
		require.NoError(e, os.WriteFile(filepath.Join(chart, name), []byte(text), 0o600))
	}
	e.Helm("", "install", "release", chart)
}

func TestThePlanMergesAProjectAsItsDeployingToolDoes(t *testing.T) {
	t.Parallel()
	for name, deploy := range map[string]func(*env.Env, string){
		"client": func(e *env.Env, manifests string) { e.Apply(manifests) },
		"server": func(e *env.Env, manifests string) { e.Apply(manifests, "--server-side") },
		"helm":   installAsChart,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := shared.In(t, "plan-"+name)
			project := guide.NewProject(e, t.TempDir())
			project.CreateSecrets()
			manifests := strings.Replace(project.Manifests(), "replicas: 1", "replicas: 2", 1)
			deploy(e, manifests)
			e.Patch("dp/shop", `{"spec":{"commonMetadata":{"labels":{"patched":"a"}}}}`)
			e.Ready("shop")
			e.Eventually("the unchanged project has no effect", func() bool { // The StatefulSet's last write may lag.
				return strings.HasSuffix(planOf(e, manifests), "Services: 1, nothing: 1")
			})
			withoutReplicas := strings.Replace(manifests, "  replicas: 2\n", "", 1)
			assert.Regexp(t, `shop +update .*2 to 1 gateways`, planOf(e, withoutReplicas))
			if name == "client" {
				assert.Contains(t, planOf(e, withoutReplicas, "--server-side"), "2 to 1 gateways")
			}
		})
	}
}

func TestThePlanPatchesAServiceInTheVersionOfItsFile(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-older")
	older := strings.Replace(env.Service("gw", "license: {accept: true, use: nonproduction}"), "v1beta3", "v1beta2", 1)
	e.Apply(older)
	e.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":8080}]}}}`)
	e.There("service/gw")
	e.Ready("gw")
	assert.Regexp(t, `gw +nothing`, planOf(e, older))
}

func TestThePlanAccountsForEachInput(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-inputs")
	file := func(key, text string) string {
		return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {%s: %q}}", key, text)
	}
	service := func(spec ...string) string {
		return env.Service("gw", append([]string{"replicas: 2", "domains: [{name: shop, dpApp: {config: [shop]}}]",
			"expose: {ports: [{name: web, port: 8080}]}"}, spec...)...)
	}
	headers := func(text string) string {
		return "rolloutGate: {requests: [{name: a, port: 80, headers: " + text + "}]}"
	}
	web := config.WebService("web", 8080)
	e.Apply(documents(file("a.cfg", web), service()), "--server-side")
	e.Ready("gw")
	large := file("a.cfg", web+strings.Repeat("# a comment\n", 25000))
	moved := file("a.cfg", config.WebService("web", 8081))
	const (
		secret     = "{apiVersion: v1, kind: Secret, metadata: {name: gw-admin}, "
		namespace  = "{apiVersion: v1, kind: Namespace, metadata: {name: plan-new}}"
		class      = "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: plan-new}, value: 1}"
		clientSide = "--server-side=false"
	)
	for _, c := range []struct{ manifests, flags, want string }{
		{large, "", `gw +restart`},
		{large, clientSide, `refused: .*ConfigMap plan-inputs/shop.*kubectl apply --server-side --force-conflicts`},
		{file("lib/a.cfg", web), "", `refused: .*data\[lib/a.cfg\]`},
		{file("a.cfg", web+"crypto\n certificate a cert:///a.pem\nexit\n"), "", `blocked: .*a.pem.*ConfigMap shop`},
		{moved, "", `(?s)gw +blocked .*no command opens that port`},
		{documents(moved, service("updateStrategy: {mode: manual, partition: 0}")), "",
			`(?s)gw +outage .*closes the listener behind port 8080.*finding: .*no command opens that port`},
		{documents(moved, service("expose: {ports: [{name: web, port: 8080, targetPort: 8081}]}")), "", `gw +restart`},
		{env.Monitor("gw", "misspelt: 1"), "", `refused: .*DataPowerMonitor.*spec.misspelt`},
		{secret + "stringData: {password: hush-hush}, misspelt: 1}", clientSide, `refused: .*unknown field "misspelt"`},
		{secret + "stringData: {password: ENC}, sops: {}}", "", `(?s)gw +nothing.*Not checked: Secret gw-admin`},
		{service(headers("[{name: A, value: hush-hush}]"), "misspelt: 1"), clientSide + " -o json", `spec.misspelt`},
		{service(headers(`[{name: A, value: "hush\nhush"}]`)), "", `refused: .*headers\[0\]`},
		{service(headers("{A: hush-hush}")), "", `refused: .*headers`},
		{documents(class, service("priorityClassName: plan-new")), "", `(?s)gw +restart.*\(PriorityClass: 1\)`},
		{documents(service(), env.Service("other")), "dp/gw", `\(DataPowerService: 1, Secret: 1\)\nServices: 1,`},
		{service(), "absent", `Error: no DataPowerService "absent"`},
		{strings.Replace(service(), "DataPowerS", "DatapowerS", 1), "", `Error: .*no kind DatapowerService`},
		{documents(namespace, env.Service("gw")), "-n plan-new", `(?s)gw +update.*checked locally`},
		{documents(namespace, service(), file("a/b", "")), "-n plan-new", `refused: ConfigMap shop: data\[a/b\]`},
	} {
		out := planOf(e, c.manifests, strings.Fields(c.flags)...)
		t.Log(out)
		assert.Regexp(t, c.want, out)
		assert.NotRegexp(t, `hush|aHVzaC|s3cret|czNjcmV0|managedFields`, out)
	}

	e.Kubectl("annotate", "dp/gw", "helm.sdk.operatorframework.io/ignore-drift=StatefulSet:/spec/replicas")
	assert.NotContains(t, previewOf(e, documents(service("replicas: 1")), "--diff"), "/StatefulSet/")
}
