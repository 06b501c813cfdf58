// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

const (
	volumesRule    = "StatefulSet:/spec/template/spec/volumes"
	containersRule = "StatefulSet:/spec/template/spec/containers"
	removeRules    = "helm.sdk.operatorframework.io/ignore-drift-"
)

func TestAChangeThatARuleWouldHoldBackIsRefused(t *testing.T) {
	s := shared.Start(t, "held-back", "replicas: 1")
	good := s.Desired()
	s.Promotes(good)
	s.Ignore(volumesRule + "," + containersRule)
	s.Patch("dp/gw", `{"spec":{"image":"example.com/own:1"}}`)
	s.Says("dp/gw", "Irreconcilable", "True ChangeHeldBack", "new image", containersRule)
	s.Patch("dp/gw", `{"spec":{"image":null}}`)
	s.Says("dp/gw", "Irreconcilable", "False")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=True")
	s.Says("dp/gw", "Available", "False Hibernated")
	s.Gone("pod/gw-0")
	s.Patch("configmap/shop", `{"data":{"b.cfg":"logging category new\n"}}`)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.Says("dp/gw", "Irreconcilable", "True ChangeHeldBack", "new files", volumesRule)
	assert.Contains(t, s.Plugin("status gw", 1), volumesRule)
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Becomes("statefulset/gw", ".spec.replicas", "2")
	s.Runs(good)

	s.Kubectl("annotate", "dp/gw", removeRules)
	s.Runs(s.Changes("statefulset/gw", rollouttest.UpdateRevision, good))
}

func TestNoRuleHoldsBackTheReturnFromACandidate(t *testing.T) {
	s := shared.Start(t, "held-return", rollouttest.QuickGate, "replicas: 2")
	good := s.Desired()
	s.Promotes(good)
	first := s.UIDs("pod/gw-0")
	s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	bad := s.Change("dp/gw", rollouttest.NewEnv)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true", rollouttest.IgnoreDrift+"StatefulSet:/spec/template")
	s.Says("dp/gw", "Warning", "True", "Reconciliation is paused")
	s.Plugin("undo gw --yes", 0)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Becomes("statefulset/gw", rollouttest.UpdateRevision, good)
	s.Plugin("status gw --timeout=3m", 0)
	assert.Equal(t, first, s.UIDs("pod/gw-0"))
	assert.NotContains(t, s.Field("statefulset/gw", ".metadata.annotations"), "suspended")
}

func TestGatewaysThatLackTheRecordedFilesOrImageCauseAWarningUntilTheRuleIsRemoved(t *testing.T) {
	s := shared.Start(t, "held-warning", "replicas: 1")
	s.Promotes(s.Desired())
	const volumes = ".spec.template.spec.volumes"
	oldVolumes := s.Field("statefulset/gw", volumes)
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"mode":"manual","partition":1}}}`)
	s.Says("dp/gw", "Deployed", "True")
	s.Edit("shop", "b.cfg", "logging category new\n")
	recorded := s.Field("statefulset/gw", volumes)

	s.Kubectl("annotate", "dp/gw", rollouttest.IgnoreDrift+volumesRule+","+containersRule)
	s.Plugin("status gw --timeout=3m", 0)
	s.Kubectl("set", "image", "statefulset/gw", "datapower=example.com/own:1")
	s.Says("dp/gw", "Warning", "True", "on the image example.com/own:1", containersRule)
	s.Plugin("status gw --timeout=3m", 0)
	s.Patch("statefulset/gw", `{"spec":{"template":{"spec":{"volumes":`+oldVolumes+`}}}}`)
	s.Says("dp/gw", "Warning", "True", "keeps the deployed files", volumesRule)
	assert.Contains(t, s.Plugin("status gw --timeout=3m", 1), "FilesHeldBack")

	s.Kubectl("annotate", "dp/gw", removeRules)
	s.Becomes("statefulset/gw", volumes, recorded)
	s.Says("dp/gw", "Warning", "False")
}

func TestAnImageThatARuleHasHeldBackIsACandidateAfterTheRuleIsRemoved(t *testing.T) {
	s := shared.Start(t, "held-release", rollouttest.QuickGate, "replicas: 2")
	recorded := s.Desired()
	s.Promotes(recorded)
	s.Ignore(containersRule)
	s.Kubectl("set", "image", "statefulset/gw", "datapower=example.com/own:1")
	running := s.Changes("statefulset/gw", rollouttest.UpdateRevision, recorded)
	s.Runs(running)
	s.Plugin("status gw --timeout=3m", 0)
	s.Says("dp/gw", "Warning", "True", "on the image example.com/own:1")

	// During a pause, a new pod starts from the stable template.
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true", removeRules)
	s.Eventually("the release waits as a candidate", func() bool {
		return rolloutstate.PlanOf(s.StatefulSet()).State == rolloutstate.Paused
	})
	s.DeleteRecreated("pod/gw-0")
	s.DeleteRecreated("pod/gw-1")
	s.Runs(running)

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	s.Runs(recorded)
	assert.Contains(t, s.Plugin("history gw", 0), "removal of an ignore-drift rule")
	s.Says("dp/gw", "Warning", "False")
}
