//go:build slow

package rollout_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func TestARollbackNeedsNoInputsAndALostPodStartsFromTheStableRevision(t *testing.T) {
	s := start(t, "no-inputs", "rolloutGate: {timeoutSeconds: 15}", "replicas: 2")
	good := s.desired()
	bad := s.edit("shop", "b.cfg", missingFile)
	s.retriesObjects("gw-1")
	s.Delete("configmap/shop")
	s.Says("dp/gw", "Irreconcilable", "True ReferenceNotFound")
	assert.Equal(t, good, s.losePod("gw-0"))
	s.Says("dpr/"+bad, "Progressing", "False ObjectsDown")
	s.runs(good)
}

func TestARejectionInTheMiddleOfARolloutReturnsToThePromotedRevision(t *testing.T) {
	s := start(t, "two-changes", quickGate)
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":["example.com/slow"]}}`) // The first rollout stops at this pod.
	second := s.change("dp/gw", newEnv)
	s.promotes(second)
	s.Changes("pod/gw-1", ".metadata.deletionTimestamp", "")
	third := s.edit("shop", "b.cfg", missingFile)
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":null}}`)
	s.Says("dpr/"+third, "Progressing", "False ObjectsDown")
	s.Becomes("pod/gw-1", podRevision, second)
	s.Says("dp/gw", "Ready", "False", "ready: 3/3, updated: 0/3: the rollout is stopped")
	assert.Equal(t, second, s.losePod("gw-0"))
	s.runs(s.edit("shop", "b.cfg", "statistics\n"))
}

func TestARejectedServiceWakesWithTheStableRevision(t *testing.T) {
	s := start(t, "wakes", quickGate, "replicas: 2")
	good := s.desired()
	bad := s.edit("shop", "b.cfg", missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/gw", "pod/gw-0", "pod/gw-1")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.There("statefulset/gw")
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.NotContains(t, s.Kubectl("get", "events"), "has lost")
}

func TestAPauseOutlastsTheStatefulSet(t *testing.T) {
	s := start(t, "paused-orphans", "replicas: 2")
	good := s.desired()
	s.promotes(good)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.change("dp/gw", newEnv)
	s.orphanStatefulSet()
	assert.Equal(t, good, s.losePod("gw-0"))
	s.Says("dp/gw", "Ready", "False", "ready: 2/2, updated: 0/2: the rollout is paused")
}

func TestANewStatefulSetKeepsTheAutoscalersPods(t *testing.T) {
	s := start(t, "autoscaled", gated, "replicas: 1", "podAutoScaling: {method: HPA, hpa: {maxReplicas: 4}}")
	s.Kubectl("scale", "statefulset/gw", "--replicas=3")
	s.Becomes("statefulset/gw", ".status.readyReplicas", "3")
	pods := s.uids("pod/gw-0", "pod/gw-1", "pod/gw-2")
	s.orphanStatefulSet()
	s.Ready("gw")
	assert.Equal(t, pods, s.uids("pod/gw-0", "pod/gw-1", "pod/gw-2"))
	s.runs(s.change("dp/gw", newEnv))
	assert.Equal(t, "3", s.Field("statefulset/gw", ".spec.replicas"))
}

func TestTheCorrectionFitsIntoAQuotaForThreeRevisions(t *testing.T) {
	s := start(t, "three-revisions", quickGate, "replicas: 2")
	count := func(selector string) int {
		return len(strings.Fields(s.Kubectl("get", "configmaps", "--output=name", "--selector="+selector)))
	}
	// An edit of a file changes at most all ConfigMaps of a revision.
	perRevision, others := count("datapower.ibm.com/revision-object"), count("!datapower.ibm.com/revision-object")
	s.Apply(env.Manifest("v1", "ResourceQuota", "team", fmt.Sprintf("hard: {configmaps: %d}", others+3*perRevision)))
	s.Changes("resourcequota/team", ".status.used.configmaps", "")
	good := s.edit("shop", "a.cfg", config.WebService("web", 8080)+"statistics\n")
	s.runs(good)
	for attempt := range 3 {
		commands := strings.ReplaceAll(missingFile, "missing", fmt.Sprint("missing-", attempt))
		s.rejects(s.edit("shop", "b.cfg", commands), good, "ObjectsDown")
		assert.LessOrEqual(t, count("datapower.ibm.com/revision-object"), 2*perRevision, "the next change has room")
	}
	s.runs(s.edit("shop", "b.cfg", "statistics\n"))
	s.Eventually("the state is Stable", func() bool {
		return rolloutstate.PlanOf(s.statefulSet()).State == rolloutstate.Stable
	})
}
