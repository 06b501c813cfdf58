//go:build slow

package rollout_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestARollbackNeedsNoInputsAndALostPodStartsFromTheStableRevision(t *testing.T) {
	s := shared.Start(t, "no-inputs", "rolloutGate: {timeoutSeconds: 15}", "replicas: 2")
	good := s.Desired()
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.RetriesObjects("gw-1")
	s.Delete("configmap/shop")
	s.Says("dp/gw", "Irreconcilable", "True ReferenceNotFound")
	assert.Equal(t, good, s.LosePod("gw-0"))
	s.Says("dpr/"+bad, "Progressing", "False ObjectsDown")
	s.Runs(good)
}

func TestARejectionInTheMiddleOfARolloutReturnsToThePromotedRevision(t *testing.T) {
	s := shared.Start(t, "two-changes", rollouttest.QuickGate)
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":["example.com/slow"]}}`) // The first rollout stops at this pod.
	second := s.Change("dp/gw", rollouttest.NewEnv)
	s.Promotes(second)
	s.Changes("pod/gw-1", ".metadata.deletionTimestamp", "")
	third := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":null}}`)
	s.Says("dpr/"+third, "Progressing", "False ObjectsDown")
	s.Becomes("pod/gw-1", rollouttest.PodRevision, second)
	s.Says("dp/gw", "Ready", "False", "ready: 3/3, updated: 0/3: the rollout is stopped")
	assert.Equal(t, second, s.LosePod("gw-0"))
	s.Runs(s.Edit("shop", "b.cfg", "statistics\n"))
}

func TestARejectedServiceWakesWithTheStableRevision(t *testing.T) {
	s := shared.Start(t, "wakes", rollouttest.QuickGate, "replicas: 2")
	good := s.Desired()
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/gw", "pod/gw-0", "pod/gw-1")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.There("statefulset/gw")
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.NotContains(t, s.Kubectl("get", "events"), "has lost")
}

func TestAPauseOutlastsTheStatefulSet(t *testing.T) {
	s := shared.Start(t, "paused-orphans", "replicas: 2")
	good := s.Desired()
	s.Promotes(good)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.Change("dp/gw", rollouttest.NewEnv)
	s.OrphanStatefulSet()
	assert.Equal(t, good, s.LosePod("gw-0"))
	s.Says("dp/gw", "Ready", "False", "ready: 2/2, updated: 0/2: the rollout is paused")
}

func TestANewStatefulSetKeepsTheAutoscalersPods(t *testing.T) {
	s := shared.Start(t, "autoscaled", rollouttest.Gated, "replicas: 1",
		"podAutoScaling: {method: HPA, hpa: {maxReplicas: 4}}")
	s.Kubectl("scale", "statefulset/gw", "--replicas=3")
	s.Becomes("statefulset/gw", ".status.readyReplicas", "3")
	pods := s.UIDs("pod/gw-0", "pod/gw-1", "pod/gw-2")
	s.OrphanStatefulSet()
	s.Ready("gw")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1", "pod/gw-2"))
	s.Runs(s.Change("dp/gw", rollouttest.NewEnv))
	assert.Equal(t, "3", s.Field("statefulset/gw", ".spec.replicas"))
}

func TestTheCorrectionFitsIntoAQuotaForThreeRevisions(t *testing.T) {
	s := shared.Start(t, "three-revisions", rollouttest.QuickGate, "replicas: 2")
	count := func(selector string) int {
		return len(strings.Fields(s.Kubectl("get", "configmaps", "--output=name", "--selector="+selector)))
	}
	// An edit of a file changes at most all ConfigMaps of a revision.
	perRevision, others := count("datapower.ibm.com/revision-object"), count("!datapower.ibm.com/revision-object")
	s.Apply(env.Manifest("v1", "ResourceQuota", "team", fmt.Sprintf("hard: {configmaps: %d}", others+3*perRevision)))
	s.Changes("resourcequota/team", ".status.used.configmaps", "")
	good := s.Edit("shop", "a.cfg", config.WebService("web", 8080)+"statistics\n")
	s.Runs(good)
	for attempt := range 3 {
		commands := strings.ReplaceAll(rollouttest.MissingFile, "missing", fmt.Sprint("missing-", attempt))
		s.Rejects(s.Edit("shop", "b.cfg", commands), good, "ObjectsDown")
		hasCopiesForUndo := count("datapower.ibm.com/revision-object") > 2*perRevision
		assert.Equal(t, attempt == 0, hasCopiesForUndo, "the copies give way to the first correction")
	}
	s.Runs(s.Edit("shop", "b.cfg", "statistics\n"))
	s.Eventually("the state is Stable", func() bool {
		return rolloutstate.PlanOf(s.StatefulSet()).State == rolloutstate.Stable
	})

	// An unfinished renewal keeps the copies for undo, which give way if the next change needs their room.
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.Patch("secret/gw-admin", `{"stringData":{"password":"a-renewed-password"}}`)
	s.Eventually("the renewal is recorded", func() bool { return s.Record().HasCandidate() })
	assert.Equal(t, 3*perRevision, count("datapower.ibm.com/revision-object"))
	renewal := s.Record().Desired.Hash
	s.Patch("configmap/shop", `{"data":{"b.cfg":"logging category last\n"}}`)
	s.Eventually("the next change is recorded", func() bool { return s.Record().Desired.Hash != renewal })
}
