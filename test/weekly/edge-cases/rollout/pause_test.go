// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// editDuringPause pauses reconciliation, edits the StatefulSet, and returns the revision of the edit.
func editDuringPause(s *rollouttest.Service) string {
	s.Helper()
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "paused")
	before := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	s.Kubectl("set", "env", "statefulset/gw", "SUPPORT_TRACE=on")
	return s.Changes("statefulset/gw", rollouttest.UpdateRevision, before)
}

func TestAStatefulSetThatIsEditedDuringAPauseServes(t *testing.T) {
	s := shared.Start(t, "pause-edit", rollouttest.Gated, "replicas: 1", rollouttest.ExposedWeb)
	good := s.Desired()
	s.Promotes(good)
	s.Runs(good)
	s.Eventually("the plan is written", func() bool { return rolloutstate.PlanOf(s.StatefulSet()).AdmitsEdits() })
	edited := editDuringPause(s)
	s.Kubectl("delete", "pod/gw-0", "--wait=false")
	s.Becomes("pod/gw-0", rollouttest.PodRevision, edited)
	s.Reaches("gw-0:8080")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Becomes("pod/gw-0", rollouttest.PodRevision, good)
	s.Ready("gw")
}

func TestAnEditOfARejectedTemplateGetsNoTrafficAndTheStatusSaysSo(t *testing.T) {
	s := shared.Start(t, "pause-edit-rejected", rollouttest.QuickGate, "replicas: 2")
	good := s.Desired()
	s.Promotes(good)
	s.Rejects(s.Edit("shop", "b.cfg", rollouttest.MissingFile), good, "ObjectsDown", "shop/partner")
	edited := editDuringPause(s)
	s.Says("dp/gw", "Warning", "True", "edited StatefulSet get no traffic")

	s.Patch("statefulset/gw", `{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}`)
	s.Becomes("pod/gw-1", rollouttest.PodRevision, edited)
	s.Says("pod/gw-1", "ContainersReady", "True")
	s.Idle(env.Operator)
	_, served := s.Served.Load(edited)
	assert.False(t, served)
}
