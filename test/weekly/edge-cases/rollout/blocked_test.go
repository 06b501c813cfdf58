// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// addMistake edits a service without the gate, and returns the value of the annotation that accepts the mistake.
func addMistake(s *rollouttest.Service) string {
	s.Helper()
	s.Patch("configmap/shop", fmt.Sprintf(`{"data":{"b.cfg":%q}}`, rollouttest.MissingFile))
	s.Says("dp/gw", "Stalled", "True LintFailed", "missing.pem", "rollout undo")
	hash := rolloutstate.PlanOf(s.StatefulSet()).Withheld
	s.Says("dp/gw", "Stalled", "True", "datapower.ibm.com/accept-revision="+hash+" ")
	return hash
}

func TestWithoutTheGateAnAddedMistakeReachesNoGatewayUntilItIsAccepted(t *testing.T) {
	s := shared.Start(t, "ungated-mistake", "replicas: 2")
	stable := s.Desired()
	s.Promotes(stable)
	pods := s.UIDs("pod/gw-0", "pod/gw-1")
	hash := addMistake(s)
	s.Plugin("undo gw --yes", 0)
	s.Ready("gw")
	assert.Contains(t, s.Plugin("undo gw --yes", 1), "nothing to undo")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	assert.Contains(t, s.Plugin("history gw", 0), "No revisions")

	assert.Equal(t, hash, addMistake(s))
	s.Patch("dp/gw", `{"spec":{"replicas":0}}`)
	s.Gone("pod/gw-0")
	s.Patch("dp/gw", `{"spec":{"replicas":2}}`)
	s.Becomes("statefulset/gw", ".spec.replicas", "2") // The status may still count the former pods.
	s.Runs(stable)
	s.Becomes("dp/gw", ".status.rolloutState", "Blocked")

	s.Plugin("accept gw --yes", 0)
	s.Runs(s.Changes("statefulset/gw", rollouttest.UpdateRevision, stable))
	s.Ready("gw")
}

// A restored StatefulSet has no status, so Kubernetes creates all its pods from its template.
func TestARestoredStatefulSetStartsNoGatewayWithABlockedMistake(t *testing.T) {
	s := shared.Start(t, "restored-blocked", "replicas: 1")
	stable := s.Desired()
	s.Promotes(stable)
	addMistake(s)
	backup := s.There("statefulset/gw")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "Reconciliation is paused")
	s.Kubectl("delete", "statefulset/gw")
	s.Gone("pod/gw-0")
	restore(s, s.Env, backup)
	s.Becomes("pod/gw-0", rollouttest.PodRevision, stable)

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Runs(stable)
	s.Becomes("dp/gw", ".status.rolloutState", "Blocked")
}
