// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/env"
)

// site is an operator with several services that have one gateway each.
type site struct {
	*env.Env
	helmOperator env.Command
	// running is this test's own helm-operator. Other tests run their operators in the same cluster.
	running *env.Program
	names   []string
}

// newSite starts an operator. With values, the operator has these chart values from the start.
func newSite(e *env.Env, services int, values ...string) *site {
	s := &site{Env: e}
	for _, first := range values {
		s.write(first)
	}
	for _, command := range namespaced(e) {
		command.Env = append(command.Env,
			"POD_NAMESPACE="+e.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
		if program := e.Start(command); command.Program == "helm-operator" {
			s.helmOperator, s.running = command, program
		}
	}
	for i := range services {
		s.names = append(s.names, fmt.Sprint("gw", i))
		e.Apply(env.Service(s.names[i], "replicas: 1", "resources: {requests: {cpu: 500m, memory: 2Gi}}"))
	}
	e.Ready(s.names...)
	return s
}

func (s *site) write(values string) {
	s.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
		config.ChartValuesConfigMap, config.ServiceValuesKey, values))
}

// with returns the services that have a value in a field of their status.
func (s *site) with(field, value string) []string {
	return strings.Fields(s.Kubectl("get", "dp",
		fmt.Sprintf(`--output=jsonpath={.items[?(@.status.%s==%q)].metadata.name}`, field, value)))
}

func (s *site) awaitCount(field, value string, count int) []string {
	s.Helper()
	var names []string
	s.Eventually(fmt.Sprintf("%d services have %s %s", count, field, value), func() bool {
		names = s.with(field, value)
		return len(names) == count
	})
	return names
}

func (s *site) podUIDs() []string {
	return strings.Fields(s.Kubectl("get", "pods", "--output=jsonpath={.items[*].metadata.uid}"))
}

// lostSince counts the pods of an earlier list that no longer exist.
func (s *site) lostSince(before []string) int {
	now := s.podUIDs()
	return len(slices.DeleteFunc(slices.Clone(before), func(uid string) bool { return slices.Contains(now, uid) }))
}

func aWrongChartValueStopsAtTheFirstServices(t *testing.T) {
	const services, places, wrong = 20, 2, "nodeSelector: {pool: absent}"
	s := newSite(withoutOperator.In(t, "site"), services)
	before := s.podUIDs()
	s.write(wrong)
	// The kills meet the operator before, during and after its first grants.
	for _, after := range []time.Duration{300, 600, 900, 1200, 1800} {
		time.Sleep(after * time.Millisecond)
		s.running.Stop(syscall.SIGKILL)
		s.running = s.Start(s.helmOperator)
	}
	waiting := s.awaitCount("rolloutState", "Waiting", services-places)
	failed := s.awaitCount("gateways", "0/1", places)
	s.Ready(waiting...)
	s.Says("dp/"+failed[0], "Ready", "False", "revert the chart values")
	s.StaysIdle(s.helmOperator.User, s.Idle(s.helmOperator.User))

	s.Kubectl("annotate", "dp/"+failed[0], "datapower.ibm.com/pause-rollout=true")
	s.Kubectl("annotate", "dp/"+failed[1], "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/" + failed[1])
	s.Kubectl("scale", "dp/"+waiting[0], "--replicas=2")
	s.Becomes("dp/"+waiting[0], "{.status.gateways} {.status.rolloutState}", "2/2 Waiting")
	require.Equal(t, places, s.lostSince(before))
	require.ElementsMatch(t, failed, s.with("siteChange", "Updating"))

	s.write("{}")
	s.Becomes("dp/"+failed[1], ".status.siteChange", "")
	s.Kubectl("annotate", "dp", "--all", "datapower.ibm.com/pause-rollout-", "datapower.ibm.com/hibernate-")
	s.awaitCount("rolloutState", "Stable", services)
	s.Ready(s.names...)
	require.Equal(t, places, s.lostSince(before), "a revert restarts no other gateway")

	before = s.podUIDs()
	s.write("{annotations: {site: new}, siteChanges: {maxConcurrent: 0}}")
	s.awaitCount("rolloutState", "Waiting", services)
	s.Patch("dp/gw0", newEnv)
	s.Becomes("pod/gw0-0", ".metadata.annotations.site", "new")
	s.Patch("secret/gw1-admin", `{"stringData":{"password":"a-renewed-password"}}`)
	s.Becomes("pod/gw1-0", ".metadata.annotations.site", "new")
	s.Becomes("dp/gw0", ".status.siteChange", "")
	s.Becomes("dp/gw1", ".status.siteChange", "")
	assert.Len(t, s.with("siteChange", "Waiting"), services-2)

	s.write("{annotations: {site: new}, siteChanges: {maxConcurrent: 25%}}")
	s.awaitCount("rolloutState", "Stable", services)
	assert.Equal(t, len(before), s.lostSince(before))
}

func aHeldSiteChangeEndsNoRejectionAndDelaysNoUndo(t *testing.T) {
	const held = "siteChanges: {maxConcurrent: 0}"
	operator := newSite(withoutOperator.In(t, "site-held"), 0, "{"+held+", "+quickGate+"}")
	s := create(operator.Env, "replicas: 1", "expose: {ports: [{name: web, port: 8080, appProtocol: https}]}")
	s.Ready("gw")
	good := s.Field("pod/gw-0", podRevision)
	s.promotes(good)
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"mode":"automatic","maxSurge":1}}}`)
	first, bad := s.uids("pod/gw-0"), s.edit("shop", "b.cfg", missingFile)
	s.Becomes("dp/gw", counts, "1/1 1 1 Rejected")

	operator.write("{" + held + ", annotations: {site: new}}")
	s.Eventually("the site change is rendered", func() bool { return !slices.Contains([]string{"", bad}, s.desired()) })
	s.Says("dp/gw", "Stalled", "True", "shop/partner", "correct or accept the change")
	assert.Contains(t, s.plugin("retry gw", 1), "no longer has a rollout gate")

	s.plugin("undo gw --yes", 0)
	s.Becomes("dp/gw", counts, "1/1 1 1 Waiting")
	s.expose(`"ports":[{"name":"web","port":8080,"appProtocol":"http"}]`)
	s.Becomes("service/gw", ".spec.ports[0].appProtocol", "http")
	require.Equal(t, first, s.uids("pod/gw-0"))

	// Without an extra pod, a wrong value that a user's edit has taken with it causes an outage. The undo ends it.
	operator.write("{" + held + ", nodeSelector: {pool: absent}}")
	s.Eventually("the operator has read the chart values", func() bool { // The edit of the spec could overtake them.
		return strings.Contains(string(s.record().Desired.Template), "absent")
	})
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"maxSurge":0},"env":[{"name":"TZ","value":"UTC"}]}}`)
	s.Says("dp/gw", "Ready", "False", "cannot be scheduled", "includes a change of the chart values")
	s.plugin("undo gw --yes", 0)
	s.Becomes("pod/gw-0", podRevision, good)
	s.Becomes("dp/gw", counts, "1/1 1 1 Waiting")
}

func aServiceThatWakesOnARemovedNodePoolStopsWaiting(t *testing.T) {
	const pool = "example.com/site-pool"
	s := newSite(withoutOperator.In(t, "site-pool"), 0, "nodeSelector: {"+pool+": old}")
	s.Kubectl("label", "nodes", "--all", pool+"=old")
	s.Apply(env.Service("gw", "replicas: 1"))
	s.Ready("gw")
	s.write("{siteChanges: {maxConcurrent: 0}, nodeSelector: {" + pool + ": new}}")
	s.Becomes("dp/gw", ".status.siteChange", "Waiting")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/gw", "pod/gw-0")

	s.Kubectl("label", "nodes", "--all", "--overwrite", pool+"=new")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.Says("pod/gw-0", "PodScheduled", "False")
	require.Equal(t, "old", s.Field("pod/gw-0", ".spec.nodeSelector.*"), "a node may still come")
	s.backdateConditions("pod/gw-0")
	s.Becomes("dp/gw", counts, "1/1 1 1 Stable")
}

// backdateConditions makes all conditions of an object an hour old, so that a test need not wait for a grace period.
func (s *site) backdateConditions(object string) {
	const step = `{"op":"replace","path":"/status/conditions/%d/lastTransitionTime","value":%q}`
	var steps []string
	for i := range strings.Fields(s.Field(object, ".status.conditions[*].type")) {
		steps = append(steps, fmt.Sprintf(step, i, time.Now().Add(-time.Hour).Format(time.RFC3339)))
	}
	s.Kubectl("patch", object, "--subresource=status", "--type=json", "--patch=["+strings.Join(steps, ",")+"]")
}

func aServiceWhoseStablePodsAreRefusedStopsWaiting(t *testing.T) {
	s := newSite(withoutOperator.In(t, "site-policy"), 1)
	s.write("{siteChanges: {maxConcurrent: 0}, labels: {owner: site}}")
	s.Becomes("dp/gw0", counts, "1/1 1 1 Waiting")
	requireOfPods(s.Env, "has(object.metadata.labels.owner)", "gw0-9")
	s.Delete("pod/gw0-0")
	s.Says("dp/gw0", "Error", "True", refusedByPolicy)
	s.Says("dp/gw0", "Available", "False")
	require.Equal(t, "Waiting", s.Field("dp/gw0", ".status.siteChange"), "the refusal may be brief")

	s.running.Stop(syscall.SIGKILL) // A running operator remembers the real times.
	s.backdateConditions("dp/gw0")
	s.Start(s.helmOperator)
	s.Becomes("pod/gw0-0", ".metadata.labels.owner", "site")
	s.Becomes("dp/gw0", counts, "1/1 1 1 Stable")
}
