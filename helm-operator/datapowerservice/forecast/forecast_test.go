// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply/check"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

type policy = rolloutstate.Policy

// factsOf returns a service whose pods run the revision old. pods has a + for each ready pod, and a - for each other.
func factsOf(pods string, replicas int32, desired string) Facts {
	f := Facts{Service: &v1beta3.DataPowerService{}}
	f.Staged.Set = &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(len(pods)))}}
	f.Staged.Record.Stable = &rolloutrecord.Revision{Name: "old"}
	f.Staged.Record.Desired.Name = desired
	f.Staged.Observation = rolloutrecord.Observation{Set: &rolloutrecord.Set{}, Replicas: replicas}
	for i, state := range pods {
		pod := rolloutstate.Pod{Name: fmt.Sprint("gw-", i), Revision: "old", Ready: state == '+'}
		f.Staged.Observation.Pods = append(f.Staged.Observation.Pods, pod)
	}
	if len(pods) != int(replicas) || desired != "old" {
		f.differences = []check.Difference{{After: &unstructured.Unstructured{}, IsWritten: true}}
	}
	return f
}

func TestAnOutageIsTheLossOfTheLastReadyGateway(t *testing.T) {
	surge := policy{Operated: true, Surge: true}
	for _, c := range []struct {
		pods      string
		replicas  int32
		desired   string
		policy    policy
		isOrdered bool
		want      string
	}{
		{"+", 1, "old", policy{}, false, Nothing},
		{"+", 0, "old", surge, false, Outage},
		{"+", 1, "new", policy{}, false, Outage},
		{"+", 1, "new", policy{Operated: true}, false, Outage},
		{"+", 1, "new", surge, false, Restart},
		{"+", 1, "new", policy{Manual: true, Partition: 1}, false, Update},
		{"+", 2, "new", policy{}, false, Restart},
		{"-", 1, "new", policy{}, false, Restart},
		{"++", 2, "new", policy{}, false, Restart},
		{"+-", 2, "new", policy{}, false, Restart},
		{"-+", 2, "new", policy{}, false, Restart},
		{"-+", 2, "new", policy{Manual: true}, false, Outage},
		{"-+", 2, "old", policy{}, false, Nothing},
		{"-+", 2, "new", policy{}, true, Restart},
		{"-+", 2, "new", policy{Operated: true}, false, Restart},
		{"-+", 1, "old", surge, false, Outage},
		{"-+", 1, "old", policy{}, true, Update},
		{"-++", 2, "new", policy{}, false, Restart},
		{"+++", 1, "old", policy{}, false, Update},
		{"+++", 1, "new", policy{}, false, Outage},
	} {
		f := factsOf(c.pods, c.replicas, c.desired)
		f.Staged.Record.Policy = c.policy
		f.Staged.Observation.Set.IsOrdered = c.isOrdered
		assert.Equal(t, c.want, Of(f).Effect, "%+v", c)
	}
}

func TestTheForecastNamesTheGatewayThatIsKept(t *testing.T) {
	f := factsOf("-+", 2, "new")
	f.Staged.Record.Desired.Hash = "new"
	f.Staged.Record.Place = rolloutstate.PlaceAwaited
	f.Staged.Observation.Paused = true
	const last = "gw-1 is the only ready gateway, and restarts "
	assert.Equal(t, []string{last + "only after another one is ready"}, Of(f).Notes)
	f.Staged.Observation.HasOwnStrategy = true
	assert.Equal(t, []string{last + "first"}, Of(f).Notes)
}

func TestARestartHidesNoWithdrawnPortOrHost(t *testing.T) {
	object := func(kind, spec string) *unstructured.Unstructured {
		if spec == "" {
			return nil
		}
		u := &unstructured.Unstructured{}
		text := "{kind: " + kind + ", metadata: {name: gw}, spec: {" + spec + "}}"
		require.NoError(t, yaml.Unmarshal([]byte(text), u))
		return u
	}
	const web = "ports: [{name: web, port: 80, protocol: TCP}]"
	const public = "ingressClassName: p, rules: [{host: a}]"
	at := func(parents string) string { return "hostnames: [a], parentRefs: [" + parents + "]" }
	for _, c := range []struct{ kind, before, after, want, notes string }{
		{"Service", web, "", Outage, "; closes port 80; deletes Service gw"},
		{"Service", web, "ports: [{name: http, port: 80, protocol: TCP, targetPort: 81}]", Restart, ""},
		{"Service", web, "ports: [{name: web, port: 81, protocol: TCP}]", Outage, "; closes port 80"},
		{"Service", "ports: [{port: 80, protocol: UDP}]", web, Outage, "; closes port 80/UDP"},
		{"Service", "ports: [{port: 80, protocol: TCP, nodePort: 30080}]", web, Outage, "; closes node port 30080"},
		{"Service", "type: LoadBalancer, " + web, web, Outage, "; closes the load balancer"},
		{"Service", "clusterIP: None, " + web, "clusterIP: None", Restart, ""},
		{"Ingress", "rules: [{host: a}]", "rules: [{host: b}]", Outage, "; closes host a"},
		{"Ingress", public + ", tls: [{hosts: [a]}]", public, Outage, "; closes HTTPS to host a at Ingress class p"},
		{"Ingress", public, "rules: [{host: a}]", Outage, "; closes HTTP to host a at Ingress class p"},
		{"HTTPRoute", at("{name: g}"), "hostnames: [a, b], parentRefs: [{name: g}]", Restart, ""},
		{"HTTPRoute", at("{name: g, sectionName: s}"), at("{name: g}"), Restart, ""},
		{"HTTPRoute", at("{name: g}, {name: h}"), at("{name: g}"), Outage, "; closes HTTP to host a at Gateway h"},
		{"TLSRoute", "parentRefs: [{name: a}]", "parentRefs: [{name: b}]", Outage, "; closes the hosts of Gateway a"},
		{"NetworkPolicy", "ingress: []", "", Restart, "; deletes NetworkPolicy gw"},
	} {
		f := factsOf("+++", 2, "new")
		before := object(c.kind, c.before)
		f.differences = []check.Difference{{Ref: apply.RefOf(before), Before: before, After: object(c.kind, c.after)}}
		got := Of(f)
		assert.Equal(t, c.want, got.Effect, c)
		assert.Equal(t, "3 to 2 gateways"+c.notes, strings.Join(got.Notes, "; "))
	}
}

func TestTheForecastSaysHowAnEditSoaks(t *testing.T) {
	timed := v1beta3.RolloutGate{SoakSeconds: new(int32(600))}
	for _, c := range []struct {
		pods string
		gate v1beta3.RolloutGate
		want string
	}{
		{"++", v1beta3.RolloutGate{}, "^$"},
		{"++", timed, "soaks for 10m0s$"},
		{"++", v1beta3.RolloutGate{SoakSeconds: new(int32(600)), AutoPromote: new(false)}, "promote the change$"},
		{"+", timed, "10m0s; as the only gateway it gets all traffic"},
	} {
		f := factsOf(c.pods, int32(len(c.pods)), "new")
		f.Staged.Record.Desired.Hash = "new"
		f.Staged.Record.Policy = policy{Operated: true, Gate: &c.gate}
		assert.Regexp(t, c.want, f.soak())
	}
}
