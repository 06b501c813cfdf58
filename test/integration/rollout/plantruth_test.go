// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	operatorconfig "github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// drawnSettings has the choices for each field of the spec, file, Secret and chart value. The first choice is valid.
var drawnSettings = map[string][]string{
	"replicas": {"1", "2"},
	"env": {
		"[]", "[{name: TZ, value: UTC}]", "[{name: A, valueFrom: {secretKeyRef: {name: token, key: a}}}]",
	},
	"labels":              {"{}", "{team: a}"},
	"commonMetadata":      {"{}", "{labels: {team: b}}"},
	"expose":              {"null", "{ports: [{name: web, port: 8080}]}"},
	"updateStrategy":      {"{mode: automatic}", "{mode: automatic, maxSurge: 1}"},
	"rolloutGate":         {"null", "{}", "{timeoutSeconds: 60}"},
	"resources":           {"{requests: {cpu: 500m}}", "{requests: {cpu: '0.5'}}", "{requests: {cpu: 600m}}"},
	"tolerations":         {"[]", "[{key: a, operator: Exists}]"},
	"podManagementPolicy": {"Parallel", "OrderedReady"},
	"version":             {"10.6-lts", "10.6.0.11", "11.0.0.3"},
	"file": {
		"", "# a comment\n", "# another comment\n", "<<<<<<< HEAD\n=======\n>>>>>>> other\n",
	},
	"secret": {"{a: b25l}", "{a: dHdv}", "{a: b25l, unused: eA==}", "{b: b25l}"},
	"values": {
		"{}", "{annotations: {site: a}}", "{catalogue: {listOlderVersions: false}}",
		"{registries: {nonproduction: mirror.example.com/dp}}", "{podDisruptionBudget: {enabled: false}}",
	},
}

// drawnService has the index of the present choice for each of the drawnSettings.
type drawnService map[string]int

func (d drawnService) choice(name string) string { return drawnSettings[name][d[name]] }

func (d drawnService) manifests() string {
	spec := []string{"domains: [{name: shop, dpApp: {config: [shop]}}]"}
	for _, name := range slices.Sorted(maps.Keys(drawnSettings)) {
		if !slices.Contains([]string{"file", "secret", "values"}, name) && d.choice(name) != "null" {
			spec = append(spec, name+": "+d.choice(name))
		}
	}
	secret := "{apiVersion: v1, kind: Secret, metadata: {name: token}, data: " + d.choice("secret") + "}"
	file := configMap("shop", config.WebService("web", 8080)+d.choice("file"))
	return strings.Join([]string{"", secret, file, env.Service("gw", spec...)}, "\n---\n")
}

// edited returns the service with another choice for one setting. Files and chart values are drawn more often.
func (d drawnService) edited(random *rand.Rand) (next drawnService, name string) {
	names := append(slices.Sorted(maps.Keys(drawnSettings)), "file", "file", "values", "secret", "rolloutGate")
	next, name = maps.Clone(d), names[random.IntN(len(names))]
	choices := len(drawnSettings[name])
	next[name] = (d[name] + 1 + random.IntN(choices-1)) % choices
	return next, name
}

// outcomes maps the predicted effects to what the test can observe.
var outcomes = map[string]string{
	"nothing": "kept", "update": "kept", "restart": "restarted", "outage": "restarted",
	"blocked": "blocked", "refused": "refused",
}

// thePlanPredictsWhatTheOperatorDoes is a sample of the test with the tag extended.
func thePlanPredictsWhatTheOperatorDoes(t *testing.T) { comparePlans(t, 2, 10) }

// comparePlans applies random edits to one service for each history, and compares each outcome with its plan.
func comparePlans(t *testing.T, histories uint64, edits int) {
	t.Helper()
	for seed := range histories {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			s := newSite(withoutOperator.In(t, fmt.Sprint("plan-", seed)), 0, "{}")
			random := rand.New(rand.NewPCG(seed, 0))
			present := drawnService{"rolloutGate": int(seed % 2)}
			s.deploy(present)
			s.Ready("gw")
			for range edits {
				next, name := present.edited(random)
				pod, values := s.Field("pod/gw-0", ".metadata.uid"), valuesFlag(s.Env, next.choice("values"))
				predicted := plan(s.Env, next.manifests(), values)[0]
				t.Logf("%s: %q: %+v", name, next.choice(name), predicted)
				require.Contains(t, outcomes, predicted.Effect)
				s.expect(outcomes[predicted.Effect], pod, s.deploy(next))
				if predicted.Effect == "blocked" || predicted.Effect == "refused" {
					s.expect("kept", pod, s.deploy(present))
				} else {
					present = next
				}
				require.Contains(t, "nothing update", plan(s.Env, "")[0].Effect, "the rollout has ended")
			}
		})
	}
}

// deploy applies a drawn service. It then raises the generation, so that the status shows when the operator has read
// everything. It reports whether the API server has accepted the service.
func (s *site) deploy(d drawnService) bool {
	s.Helper()
	s.write(d.choice("values"))
	s.Becomes("configmap/"+operatorconfig.AcceptedValuesConfigMap, `.data.datapowerservice\.yaml`, d.choice("values"))
	_, err := s.TryApply(d.manifests())
	newLimit := "1" + s.Field("dp/gw", ".metadata.generation")
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"rolloutHistoryLimit":`+newLimit+`}}}`)
	return err == nil
}

// expect waits for the outcome of a change. pod is the UID of the first pod before that change.
func (s *site) expect(want, pod string, isAccepted bool) {
	s.Helper()
	const conditions = `{.status.conditions[?(@.status=="True")].type} {.status.rolloutState}`
	s.Becomes("dp/gw", ".status.observedGeneration", s.Field("dp/gw", ".metadata.generation"))
	s.Until("the outcome is "+want, func() error {
		state, got := s.Field("dp/gw", conditions), "unfinished"
		switch {
		case !isAccepted, strings.Contains(state, "Irreconcilable"), strings.Contains(state, "ReleaseFailed"):
			got = "refused"
		case strings.HasSuffix(state, "Blocked"):
			got = "blocked"
		case strings.Contains(state, "Reconciling"), !strings.HasSuffix(state, "Stable"):
		case s.Field("pod/gw-0", ".metadata.uid") == pod:
			got = "kept"
		default:
			got = "restarted"
		}
		if got != want {
			return fmt.Errorf("the outcome is %s: %s", got, state)
		}
		return nil
	})
}
