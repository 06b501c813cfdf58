// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// servicesWith returns the services that have a value in a field of their status.
func servicesWith(s *rollouttest.Site, field, value string) []string {
	return strings.Fields(s.Kubectl("get", "dp",
		fmt.Sprintf(`--output=jsonpath={.items[?(@.status.%s==%q)].metadata.name}`, field, value)))
}

func awaitCount(s *rollouttest.Site, field, value string, count int) []string {
	s.Helper()
	var names []string
	s.Eventually(fmt.Sprintf("%d services have %s %s", count, field, value), func() bool {
		names = servicesWith(s, field, value)
		return len(names) == count
	})
	return names
}

func podUIDs(s *rollouttest.Site) []string {
	return strings.Fields(s.Kubectl("get", "pods", "--output=jsonpath={.items[*].metadata.uid}"))
}

// lostSince counts the pods of an earlier list that no longer exist.
func lostSince(s *rollouttest.Site, before []string) int {
	now := podUIDs(s)
	return len(slices.DeleteFunc(slices.Clone(before), func(uid string) bool { return slices.Contains(now, uid) }))
}

func TestAWrongChartValueStopsAtTheFirstServices(t *testing.T) {
	t.Parallel()
	const services, places, wrong = 20, 2, "nodeSelector: {pool: absent}"
	s := withoutOperator.NewSite(t, "site", services)
	before := podUIDs(s)
	s.WriteValues(wrong)
	// The kills meet the operator before, during and after its first grants.
	for _, after := range []time.Duration{300, 600, 900, 1200, 1800} {
		time.Sleep(after * time.Millisecond)
		s.Running.Stop(syscall.SIGKILL)
		s.Running = s.Start(s.HelmOperator)
	}
	waiting := awaitCount(s, "rolloutState", "Waiting", services-places)
	failed := awaitCount(s, "gateways", "0/1", places)
	s.Ready(waiting...)
	s.Says("dp/"+failed[0], "Ready", "False", "revert the chart values")
	s.StaysIdle(s.HelmOperator.User, s.Idle(s.HelmOperator.User))

	s.Kubectl("annotate", "dp/"+failed[0], "datapower.ibm.com/pause-rollout=true")
	s.Kubectl("annotate", "dp/"+failed[1], "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/" + failed[1])
	s.Kubectl("scale", "dp/"+waiting[0], "--replicas=2")
	s.Becomes("dp/"+waiting[0], "{.status.gateways} {.status.rolloutState}", "2/2 Waiting")
	require.Equal(t, places, lostSince(s, before))
	require.ElementsMatch(t, failed, servicesWith(s, "siteChange", "Updating"))

	s.WriteValues("{}")
	s.Becomes("dp/"+failed[1], ".status.siteChange", "")
	s.Kubectl("annotate", "dp", "--all", "datapower.ibm.com/pause-rollout-", "datapower.ibm.com/hibernate-")
	awaitCount(s, "rolloutState", "Stable", services)
	s.Ready(s.Names...)
	require.Equal(t, places, lostSince(s, before), "a revert restarts no other gateway")

	before = podUIDs(s)
	s.WriteValues("{annotations: {site: new}, siteChanges: {maxConcurrent: 0}}")
	awaitCount(s, "rolloutState", "Waiting", services)
	s.Patch("dp/gw0", rollouttest.NewEnv)
	s.Becomes("pod/gw0-0", ".metadata.annotations.site", "new")
	s.Patch("secret/gw1-admin", `{"stringData":{"password":"a-renewed-password"}}`)
	s.Becomes("pod/gw1-0", ".metadata.annotations.site", "new")
	s.Becomes("dp/gw0", ".status.siteChange", "")
	s.Becomes("dp/gw1", ".status.siteChange", "")
	assert.Len(t, servicesWith(s, "siteChange", "Waiting"), services-2)

	s.WriteValues("{annotations: {site: new}, siteChanges: {maxConcurrent: 25%}}")
	awaitCount(s, "rolloutState", "Stable", services)
	assert.Equal(t, len(before), lostSince(s, before))
}

func TestAHeldSiteChangeEndsNoRejectionAndDelaysNoUndo(t *testing.T) {
	t.Parallel()
	const held = "siteChanges: {maxConcurrent: 0}"
	operator := withoutOperator.NewSite(t, "site-held", 0, "{"+held+", "+rollouttest.QuickGate+"}")
	s := rollouttest.Create(operator.Env, "replicas: 1",
		"expose: {ports: [{name: web, port: 8080, appProtocol: https}]}")
	s.Ready("gw")
	good := s.Field("pod/gw-0", rollouttest.PodRevision)
	s.Promotes(good)
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"mode":"automatic","maxSurge":1}}}`)
	first, bad := s.UIDs("pod/gw-0"), s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Becomes("dp/gw", rollouttest.Counts, "1/1 1 1 Rejected")

	operator.WriteValues("{" + held + ", annotations: {site: new}}")
	s.Eventually("the site change is rendered", func() bool { return !slices.Contains([]string{"", bad}, s.Desired()) })
	s.Says("dp/gw", "Stalled", "True", "shop/partner", "correct or accept the change")
	assert.Contains(t, s.Plugin("retry gw", 1), "no longer has a rollout gate")

	s.Plugin("undo gw --yes", 0)
	s.Becomes("dp/gw", rollouttest.Counts, "1/1 1 1 Waiting")
	s.Expose(`"ports":[{"name":"web","port":8080,"appProtocol":"http"}]`)
	s.Becomes("service/gw", ".spec.ports[0].appProtocol", "http")
	require.Equal(t, first, s.UIDs("pod/gw-0"))

	// Without an extra pod, a wrong value that a user's edit has taken with it causes an outage. The undo ends it.
	operator.WriteValues("{" + held + ", nodeSelector: {pool: absent}}")
	s.Eventually("the operator has read the chart values", func() bool { // The edit of the spec could overtake them.
		return strings.Contains(string(s.Record().Desired.Template), "absent")
	})
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"maxSurge":0},"env":[{"name":"TZ","value":"UTC"}]}}`)
	s.Says("dp/gw", "Ready", "False", "cannot be scheduled", "includes a change of the chart values")
	s.Plugin("undo gw --yes", 0)
	s.Becomes("pod/gw-0", rollouttest.PodRevision, good)
	s.Becomes("dp/gw", rollouttest.Counts, "1/1 1 1 Waiting")
}

func TestAServiceThatWakesOnARemovedNodePoolStopsWaiting(t *testing.T) {
	t.Parallel()
	const pool = "example.com/site-pool"
	s := withoutOperator.NewSite(t, "site-pool", 0, "nodeSelector: {"+pool+": old}")
	s.Kubectl("label", "nodes", "--all", pool+"=old")
	s.Apply(env.Service("gw", "replicas: 1"))
	s.Ready("gw")
	s.WriteValues("{siteChanges: {maxConcurrent: 0}, nodeSelector: {" + pool + ": new}}")
	s.Becomes("dp/gw", ".status.siteChange", "Waiting")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/gw", "pod/gw-0")

	s.Kubectl("label", "nodes", "--all", "--overwrite", pool+"=new")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.Says("pod/gw-0", "PodScheduled", "False")
	require.Equal(t, "old", s.Field("pod/gw-0", ".spec.nodeSelector.*"), "a node may still come")
	backdateConditions(s, "pod/gw-0")
	s.Becomes("dp/gw", rollouttest.Counts, "1/1 1 1 Stable")
}

// backdateConditions makes all conditions of an object an hour old, so that a test need not wait for a grace period.
func backdateConditions(s *rollouttest.Site, object string) {
	const step = `{"op":"replace","path":"/status/conditions/%d/lastTransitionTime","value":%q}`
	var steps []string
	for i := range strings.Fields(s.Field(object, ".status.conditions[*].type")) {
		steps = append(steps, fmt.Sprintf(step, i, time.Now().Add(-time.Hour).Format(time.RFC3339)))
	}
	s.Kubectl("patch", object, "--subresource=status", "--type=json", "--patch=["+strings.Join(steps, ",")+"]")
}

func TestAServiceWhoseStablePodsAreRefusedStopsWaiting(t *testing.T) {
	t.Parallel()
	s := withoutOperator.NewSite(t, "site-policy", 1)
	s.WriteValues("{siteChanges: {maxConcurrent: 0}, labels: {owner: site}}")
	s.Becomes("dp/gw0", rollouttest.Counts, "1/1 1 1 Waiting")
	rollouttest.RequireOfPods(s.Env, "has(object.metadata.labels.owner)", "gw0-9")
	s.Delete("pod/gw0-0")
	s.Says("dp/gw0", "Error", "True", rollouttest.RefusedByPolicy)
	s.Says("dp/gw0", "Available", "False")
	require.Equal(t, "Waiting", s.Field("dp/gw0", ".status.siteChange"), "the refusal may be brief")

	s.Running.Stop(syscall.SIGKILL) // A running operator remembers the real times.
	backdateConditions(s, "dp/gw0")
	s.Start(s.HelmOperator)
	s.Becomes("pod/gw0-0", ".metadata.labels.owner", "site")
	s.Becomes("dp/gw0", rollouttest.Counts, "1/1 1 1 Stable")
}
