// SPDX-License-Identifier: Apache-2.0

//go:build slow

package plugin_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestATenantGetsAPlanOnlyIfTheChartValuesAreKnown(t *testing.T) {
	asInOpenShift := []string{"--enable-admission-plugins=OwnerReferencesPermissionEnforcement"}
	e := env.New(t, cluster.Options{Nodes: 1, APIServerArgs: asInOpenShift}).In(t, "tenant")
	home := e.In(t, "openshift-operators")
	const harmless = "--from-literal=" + config.ServiceValuesKey + "=defaults: {monitor: {lifecycleDebounceMs: 2000}}"
	home.Kubectl("create", "configmap", config.ChartValuesConfigMap, harmless)
	e.Start(env.Command{Program: "helm-operator", Env: []string{
		"POD_NAMESPACE=" + home.Namespace, chartvalues.Variable + "=" + config.ChartValuesConfigMap,
	}})
	e.Kubectl("apply", "--filename", env.File(t, "config/rbac/users.yaml"))
	e.Kubectl("create", "rolebinding", "edit", "--clusterrole=edit", "--user=ci")
	plan := func(spec ...string) string {
		plugin := filepath.Join(env.NeedPrograms(t), "kubectl-datapower")
		cmd := exec.Command(plugin, "plan", "--filename=-", "--as=ci", "--namespace="+e.Namespace)
		out, err := e.Exec(cmd, "---\n"+env.Service("gw", spec...))
		require.NoError(t, err)
		return out
	}
	e.Apply(env.Service("gw"))
	e.Ready("gw")
	assert.Regexp(t, `(?s)gw +update .*Not checked: .* may not read\n`,
		plan("expose: {ports: [{name: web, port: 8080}]}"))
	assert.Regexp(t, `gw .* spec.env(;|\n)`, plan("env: [{name: TZ, value: UTC}]"))

	image := e.Field("pod/gw-0", ".spec.containers[0].image")
	home.Patch("configmap/"+config.ChartValuesConfigMap,
		`{"data": {"`+config.ServiceValuesKey+`": "registries: {nonproduction: mirror.example.com/dp}"}}`)
	e.Changes("pod/gw-0", ".spec.containers[0].image", image)
	e.Ready("gw")
	assert.Regexp(t, `unknown: .*Role datapower-operator-values-reader`, plan())

	home.Kubectl("apply", "--filename", env.File(t, "config/rbac/values-reader.yaml"))
	home.Kubectl("create", "rolebinding", "ci", "--role=datapower-operator-values-reader", "--user=ci")
	e.Eventually("the plan needs no assumption", func() bool {
		return strings.HasSuffix(plan(), "\n\nServices: 1, nothing: 1")
	})
}
