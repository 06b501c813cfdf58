// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/ibm"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestThePlanHasARowForEachServiceThatUsesTheFiles(t *testing.T) {
	s := shared.Start(t, "plan-rows", rollouttest.Gated, "replicas: 2")
	const usesShop = "domains: [{name: shop, dpApp: {config: [shop]}}]"
	s.Apply(env.Service("single", usesShop))
	s.Apply(env.Service("other"))
	s.Ready("single", "other")
	s.Apply(env.Service("broken", usesShop, "users: [{name: admin, passwordSecret: absent, accessLevel: privileged}]"))
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	edit := rollouttest.ConfigMap("shop", config.WebService("web", 8081))
	ofTestOperator := rollouttest.ValuesFlag(s.Env, "catalogue: {listOlderVersions: false}")
	out, err := rollouttest.TryPlan(s.Env, edit, ofTestOperator)
	require.NoError(t, err)
	assert.Regexp(t, `broken +refused +- +- +see below\n`, out)
	assert.Contains(t, out, "DataPowerService plan-rows/broken:\n  refused: Secret \"absent\" not found")
	assert.Regexp(t, `gw +restart +2 of 2 +gate +shop/a.cfg; waits for the end of the pause\n`, out)
	assert.Regexp(t, `single +outage +1 of 1 +- +shop/a.cfg\n`, out)
	assert.Contains(t, out, "has no chart values")
	assert.True(t, strings.HasSuffix(out, "Services: 4, nothing: 1, restart: 1, outage: 1, refused: 1"), out)
	assert.Len(t, rollouttest.Plan(s.Env, edit), 3, "without chart values, only the users of the files are planned")
	_, err = rollouttest.TryPlan(s.Env, edit, "--fail-on=outage")
	require.ErrorContains(t, err, "the effect on plan-rows/broken is refused")

	assert.Equal(t, "update", rollouttest.Plan(s.Env, env.Service("new"))[0].Effect)
	assert.Equal(t, "refused", rollouttest.Plan(s.Env, env.Service("other", "replicas: -1"))[0].Effect)
	assert.Equal(t, "blocked", rollouttest.Plan(s.Env, env.Service("other", "version: 11.0.0.3"))[0].Effect)
	withDebug := env.Service("other", "version: 11.0.0.3", "debug: true")
	assert.Equal(t, "outage", rollouttest.Plan(s.Env, withDebug)[0].Effect)
	stopped := rollouttest.Plan(s.Env,
		env.Service("other", "replicas: 0", "domains: [{name: a, dpApp: {config: [absent]}}]"))
	assert.Equal(t, []string{"the service stops nevertheless"}, stopped[0].Notes)
	s.Patch("dp/other", `{"spec":{"resources":{"limits":{"memory":"8Gi"}}}}`)
	rows := rollouttest.Plan(s.Env, "",
		rollouttest.ValuesFlag(s.Env, "defaults: {resources: {nonproduction: {limits: {memory: 12Gi}}}}"))
	assert.Equal(t, []string{"spec.resources.limits.memory"}, rows[2].Keeps)

	s.Kubectl("create", "role", "reader", "--verb=get,list",
		"--resource=datapowerservices,datapowermonitors,configmaps")
	s.Kubectl("create", "rolebinding", "reader", "--role=reader", "--user=reader")
	for _, row := range rollouttest.Plan(s.Env, "", "--as=reader") {
		assert.Equal(t, "unknown", row.Effect, row)
	}
}

func TestThePlanOfAServiceThatRestsAtItsPartitionIsNothing(t *testing.T) {
	s := shared.Start(t, "plan-partition", "updateStrategy: {mode: manual, partition: 2}")
	s.Change("dp/gw", rollouttest.NewEnv)
	s.Becomes("dp/gw", "{.status.rolloutState} {.status.phase}", "Paused Running")
	assert.Equal(t, "nothing", rollouttest.Plan(s.Env, "")[0].Effect)
}

func TestThePlanNamesOnlyTheChangesThatARuleHoldsBack(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-ignored")
	service := func(host string, more ...string) string {
		const rule = "metadata:\n  annotations: {helm.sdk.operatorframework.io/ignore-drift: 'Ingress:/spec/rules'}\n"
		exposed := "expose: {ports: [{name: web, port: 80, ingress: {host: " + host + "}}]}"
		return strings.Replace(env.Service("gw", append(more, "replicas: 0", exposed)...), "metadata:\n", rule, 1)
	}
	e.Apply(service("shop.example.com"))
	e.Becomes("ingress/gw-web", ".spec.rules[0].host", "shop.example.com")
	e.Patch("ingress/gw-web", `{"spec":{"rules":[{"host":"of-another-program.example.com"}]}}`)

	assert.Empty(t, rollouttest.Plan(e, service("shop.example.com", "debug: true"))[0].Notes)
	assert.Contains(t, rollouttest.Plan(e, service("api.example.com"))[0].Notes,
		"ignore-drift holds back the change of /spec/rules in Ingress gw-web")
}

func TestThePlanOfAMoveNamesWhatWouldBeLost(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-move")
	service := env.Service("gw", "replicas: 2", "livenessProbe: {httpGet: {path: /mine, port: 7879}}")
	e.Apply(strings.Replace(service, "metadata:\n", "metadata:\n  annotations: {datapower.ibm.com/pause: 'true'}\n", 1))
	e.Apply(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: gw}, spec: {replicas: 2,
  selector: {matchLabels: {app: gw}},
  template: {metadata: {labels: {app: gw}, annotations: {productID: abc, team: a}},
    spec: {containers: [{name: datapower, image: old, livenessProbe: {httpGet: {path: /healthz, port: 7879}}}]}},
  volumeClaimTemplates: [{metadata: {name: data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`)
	e.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	assert.Equal(t, []rollouttest.PlanRow{{
		Name: "gw", Effect: "restart", Cause: "the move from another operator", WaitsFor: []string{"pause"},
		Notes: []string{
			"cannot move yet: the move would change the firmware from an unknown version (old) to " +
				ibm.Version + " (" + ibm.Repository + ":" + ibm.Version + ")",
			"cannot move yet: the PVCs of pod gw-0 differ: it has data-gw-0 as volume data, " +
				"and the new pod would have none",
			"cannot move yet: the new pods would lose the metering annotations productID",
			"spec.livenessProbe would newly take effect",
			"without spec.rolloutGate.requests, nothing checks the responses of a new gateway",
		},
	}}, rollouttest.Plan(e, ""))
}
