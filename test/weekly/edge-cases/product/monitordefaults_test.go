//go:build slow

package product_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestDefaultMonitorsFollowTheChartValuesAndKeepTheSettingsOfUsers(t *testing.T) {
	e := newCluster(t).In(t, "monitor-defaults")
	variables := []string{"POD_NAMESPACE=" + e.Namespace, chartvalues.Variable + "=" + config.ChartValuesConfigMap}
	e.Start(env.Command{Program: "helm-operator", Env: variables})
	e.Start(env.Command{Program: "sidecar", Env: variables, Args: []string{"--webhooks=false"}})
	setDefaults := func(spec string) {
		e.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
			config.ChartValuesConfigMap, config.ServiceValuesKey, "defaults: {monitor: "+spec+"}"))
	}
	expect := func(settings map[string]string) {
		t.Helper()
		for name, want := range settings {
			e.Becomes("dpm/"+name, "{.spec.lifecycleDebounceMs} {.spec.peeringRecoveryCheckIntervalMs} "+
				"{.spec.monitorGatewayPeering} {.spec.restManagement.tls}", want)
		}
	}
	e.Apply(env.Monitor("own"))
	for _, name := range []string{"own", "plain", "early", "patched", "applied", "legacy"} {
		e.Apply(env.Service(name, "replicas: 0"))
		e.There("statefulset/" + name)
	}
	e.Apply(env.Service("peered", "replicas: 0", "peering: [{name: sessions, domain: default}]"))
	e.Patch("dpm/early", `{"spec":{"lifecycleDebounceMs":7000,"restManagement":{"tls":{"insecureSkipVerify":true}}}}`)

	setDefaults("{lifecycleDebounceMs: 2000, peeringRecoveryCheckIntervalMs: 2000, monitorGatewayPeering: true, " +
		"restManagement: {tls: {secretName: a}}}")
	const first = `2000 2000 true {"secretName":"a"}`
	expect(map[string]string{
		"plain": first, "patched": first, "applied": first, "legacy": first, "peered": first,
		"early": `7000 2000 true {"insecureSkipVerify":true}`,
	})
	e.Becomes("statefulset/plain", ".spec.updateStrategy.type", "OnDelete")
	e.Apply(env.Service("new", "replicas: 0"))
	expect(map[string]string{"new": first})

	e.Kubectl("patch", "dpm/patched", "--type=merge",
		`--patch={"spec":{"lifecycleDebounceMs":7000,"restManagement":{"tls":{"serverName":"gw"}}}}`)
	e.Apply(env.Monitor("applied", "monitorGatewayPeering: true")) // The field already has this value.
	e.Apply(env.Monitor("plain", "lifecycleDebounceMs: 7000"))
	e.Apply(env.Monitor("plain"))
	e.Kubectl("annotate", "dp/legacy", datapower.MonitorSettingsAnnotation+`={"lifecycleDebounceMs":7000}`)
	e.Patch("dpm/peered", `{"spec":{"lifecycleDebounceMs":7000,"monitorGatewayPeering":false}}`)

	setDefaults("{lifecycleDebounceMs: 3000, peeringRecoveryCheckIntervalMs: 3000, monitorGatewayPeering: false, " +
		"restManagement: {tls: {secretName: b}}}")
	expect(map[string]string{
		"plain":   `3000 3000 false {"secretName":"b"}`,
		"patched": `7000 3000 false {"secretName":"a","serverName":"gw"}`,
		"applied": `3000 3000 true {"secretName":"b"}`,
		"legacy":  `7000 3000 false {"secretName":"b"}`,
		"peered":  `7000 3000 true {"secretName":"b"}`,
	})

	setDefaults("{restManagement: {tls: {secretName: b, insecureSkipVerify: true}}}")
	e.Event(config.ChartValuesConfigMap, "ChartValuesRejected", "defaults.monitor", "exclude each other")

	setDefaults("{}")
	expect(map[string]string{
		"plain": "10000 1000 false ", "applied": "10000 1000 true ", "peered": "7000 1000 true ",
		"early": `7000 1000 false {"insecureSkipVerify":true}`,
	})
	assert.Equal(t, "1 ", e.Field("dpm/own", "{.metadata.generation} {.metadata.ownerReferences}"))
}
