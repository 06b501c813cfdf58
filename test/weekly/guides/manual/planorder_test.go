// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const restartingEdit = "env: [{name: A, value: b}]"

func TestThePlanNamesWhatTheClientsOfAnIngressLose(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-hosts")
	service := func(ingress string) string {
		return env.Service("gw", "expose: {ports: [{name: web, port: 8080, ingress: {"+ingress+"}}]}")
	}
	e.Apply(service("host: a.example.com, tlsSecret: a"))
	e.Ready("gw")
	for ingress, want := range map[string]string{
		"host: b.example.com, tlsSecret: a":               `gw +outage .*host a.example.com`,
		"host: a.example.com":                             `gw +outage .*HTTPS to host a.example.com`,
		"host: a.example.com, tlsSecret: a, className: b": `gw +outage .*default Ingress class`,
		"host: a.example.com, tlsSecret: misspelt":        `gw +update .*until Secret "misspelt" exists`,
	} {
		assert.Regexp(t, want, planOf(e, service(ingress)))
	}
	e.Apply("{apiVersion: v1, kind: Secret, metadata: {name: a}}")
	const misspelt = "host: a.example.com, tlsSecret: misspelt"
	assert.Regexp(t, `gw +outage .*until Secret "misspelt" exists`, planOf(e, service(misspelt)))
	assert.Regexp(t, `gw +update `, planOf(e, service(misspelt+", annotations: {cert-manager.io/issuer: a}")))
}

func TestThePlanDoesNotRelyOnChartValuesOfTheSameApply(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-values")
	values := func(labels string) string {
		return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: %s, labels: %s}, "+
			"data: {datapowerservice.yaml: 'updateStrategy: {mode: automatic, maxSurge: 1}'}}",
			config.ChartValuesConfigMap, "datapower-system", labels)
	}
	e.Apply(env.Service("gw", "replicas: 1"))
	e.Ready("gw")
	edited := env.Service("gw", "replicas: 1", restartingEdit)
	assert.Regexp(t, `gw +outage .*apply the chart values first`, planOf(e, documents(values("{}"), edited)))
	assert.Regexp(t, `Error: .*ConfigMap.*metadata.labels`, planOf(e, documents(values("{a: b c}"), edited)))
}

func TestThePlanKnowsThatHelm3KeepsAScaleDown(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-drift")
	installAsChart(e, documents(env.Service("gw", "replicas: 2")))
	e.Patch("dp/gw", `{"spec":{"replicas":1}}`)
	e.Ready("gw")
	out := planOf(e, env.Service("gw", "replicas: 2", restartingEdit))
	assert.Regexp(t, `gw +outage .*Helm 3 may keep the live spec.replicas`, out)
}
