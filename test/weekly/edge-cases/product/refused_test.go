//go:build slow

package product_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestBadInputIsRefusedWithTheFieldAndTheRemedy(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "refused")
	for name, c := range map[string]struct {
		spec string
		want []string
	}{
		"a licence that is not accepted":    {"license: {accept: false, use: nonproduction, license: L-EYGU-PVGRBC}", []string{"spec.license", "must be true"}},
		"an unknown use":                    {"license: {accept: true, use: hobby, license: L-EYGU-PVGRBC}", []string{"spec.license.use", `"hobby"`}},
		"a licence that is none":            {"license: {accept: true, use: nonproduction, license: GPL-3.0}", []string{"spec.license.license"}},
		"no version":                        {"version: null", []string{"spec.version", "Required"}},
		"negative replicas":                 {"replicas: -1", []string{"spec.replicas"}},
		"a field that does not exist":       {"users: [{name: admin, passwordSecret: s, access-level: privileged}]", []string{"access-level"}},
		"too little memory":                 {"resources: {limits: {memory: 1Gi}}", []string{"spec.resources", "2Gi"}},
		"persistent storage without a size": {"storage: [{type: persistent, path: /x}]", []string{"spec.storage[0]", "size"}},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := s.TryApply(env.Service("gw", c.spec))
			for _, want := range c.want {
				assert.ErrorContains(t, err, want)
			}
		})
	}
	_, err := s.TryApply(env.Service(strings.Repeat("x", 53)))
	assert.ErrorContains(t, err, "52", "a name that leaves no room")
	assert.Empty(t, s.Kubectl("get", "dp", "--output=name"))

	storage := func(class string) string {
		return env.Service("gw", "storage: [{type: persistent, path: /x, size: 1Gi, class: "+class+"}]")
	}
	s.Apply(storage("standard"))
	_, err = s.TryApply(storage("gp2"))
	require.ErrorContains(t, err, "spec.storage", "the class cannot change")
}

func TestAnUnknownChannelIsReportedAndHealsWhenCorrected(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "channel")
	s.Apply(env.Service("gw", "version: 9.9-lts"))
	s.Becomes("dp/gw", ".status.phase", "Failed")
	s.Says("dp/gw", "Error", "True", "spec.version", "10.6-lts")
	s.Apply(env.Service("gw"))
	s.Ready("gw")
	s.Becomes("dp/gw", ".status.phase", "Running")
}

func TestAServiceRunsWithoutTheKindsThatItsClusterLacks(t *testing.T) {
	t.Parallel()
	s := running(t, "no-autoscaler", "podAutoScaling: {method: VPA, vpa: {}}", "imagePullSecrets: [pull, pull]")
	s.Becomes("dp/gw", ".status.phase", "Running")
	s.Says("dp/gw", "Warning", "True",
		"the API server does not serve VerticalPodAutoscaler (CustomResourceDefinition verticalpodautoscalers.autoscaling.k8s.io, version v1)")
}

func TestWhatNoWebhookRefusedIsHeldByTheReconcile(t *testing.T) {
	t.Parallel()
	s := running(t, "bypassed")
	s.Apply(env.Service("gw", "hostAliases: [{ip: hunter2}]", "tolerations: [{key: a, operator: In}]"))
	found := s.Says("dp/gw", "Error", "True", `spec.hostAliases[0].ip: Invalid value: must be an IP address`,
		`spec.tolerations[0].operator: Unsupported value`) // all that is wrong at once
	assert.NotContains(t, env.Condition(found, "Error"), "hunter2")
	assert.Equal(t, "Failed", env.Field(found, ".status.phase"))
	assert.Equal(t, "True", env.Field(found, `.status.conditions[?(@.type=="Ready")].status`), "what runs goes on")
	s.Apply(env.Service("gw"))
	s.Becomes("dp/gw", ".status.phase", "Running")
}

func TestARefusedFirstInstallCreatesNoneOfItsObjects(t *testing.T) {
	t.Parallel()
	// The ServiceAccount is created without a dry run, and the Service only after one.
	for name, foreign := range map[string][]string{
		"gw-datapower": {"create", "serviceaccount", "gw-datapower"},
		"gw-headless":  {"create", "service", "clusterip", "gw-headless", "--clusterip=None"},
	} {
		s := shared.In(t, "taken-"+name)
		s.Kubectl(foreign...)
		s.Apply(env.Service("gw"))
		s.Says("dp/gw", "ReleaseFailed", "True", name)
		assert.Equal(t, name, s.Field("dp/gw", ".status.refusedObjects[*].name"))
		assert.Empty(t, s.Kubectl("get", "serviceaccounts,services,statefulsets,datapowermonitors,secrets,configmaps",
			"--selector=datapower.ibm.com/service=gw", "--output=name"))
	}
}

func TestAnOldRefusalDoesNotHideAMissingInput(t *testing.T) {
	t.Parallel()
	s := running(t, "old-refusal")
	s.Kubectl("create", "service", "clusterip", "gw", "--tcp=80")
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"http","port":80}]}}}`)
	s.Says("dp/gw", "ReleaseFailed", "True")
	s.Patch("dp/gw", `{"spec":{"expose":null,"domains":[{"name":"shop","dpApp":{"config":["absent"]}}]}}`)
	s.Says("dp/gw", "Deployed", "False", `ConfigMap "absent" not found`)
	s.Says("dp/gw", "ReleaseFailed", "False")
	assert.Empty(t, s.Field("dp/gw", ".status.refusedObjects"))
}
