// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// editDuringPause pauses reconciliation, edits the StatefulSet, and returns the revision of the edit.
func (s *service) editDuringPause() string {
	s.Helper()
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "paused")
	before := s.Field("statefulset/gw", updateRevision)
	s.Kubectl("set", "env", "statefulset/gw", "SUPPORT_TRACE=on")
	return s.Changes("statefulset/gw", updateRevision, before)
}

func TestAStatefulSetThatIsEditedDuringAPauseServes(t *testing.T) {
	s := start(t, "pause-edit", gated, "replicas: 1", exposedWeb)
	good := s.desired()
	s.promotes(good)
	s.runs(good)
	s.Eventually("the plan is written", func() bool { return rolloutstate.PlanOf(s.statefulSet()).AdmitsEdits() })
	edited := s.editDuringPause()
	s.Kubectl("delete", "pod/gw-0", "--wait=false")
	s.Becomes("pod/gw-0", podRevision, edited)
	s.reaches("gw-0:8080")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Becomes("pod/gw-0", podRevision, good)
	s.Ready("gw")
}

func TestAnEditOfARejectedTemplateGetsNoTrafficAndTheStatusSaysSo(t *testing.T) {
	s := start(t, "pause-edit-rejected", quickGate, "replicas: 2")
	good := s.desired()
	s.promotes(good)
	s.rejects(s.edit("shop", "b.cfg", missingFile), good, "ObjectsDown", "shop/partner")
	edited := s.editDuringPause()
	s.Says("dp/gw", "Warning", "True", "edited StatefulSet get no traffic")

	s.Patch("statefulset/gw", `{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}`)
	s.Becomes("pod/gw-1", podRevision, edited)
	s.Says("pod/gw-1", "ContainersReady", "True")
	s.Idle(operator)
	_, served := s.served.Load(edited)
	assert.False(t, served)
}
