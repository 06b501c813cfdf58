// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAServiceCanBeOperatedWhileItsChangeCannotBeDeployed(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, policy, mistake, condition, reason string }{
		{
			"missing-input", rollouttest.Gated, `{"spec":{"extraExe":["absent"]}}`,
			"Irreconcilable", "True ReferenceNotFound",
		},
		{"invalid-spec", "rolloutGate: null", `{"spec":{"version":"1.2-lts"}}`, "Irreconcilable", "True"},
		{"refused-spec", "rolloutGate: null", `{"spec":{"serviceAccountName":"typo"}}`, "ReleaseFailed", "True"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			e := withoutOperator.In(t, c.name)
			both := withoutOperator.Namespaced(e)
			helmOperator := e.Start(both[0])
			e.Start(both[1])
			s := rollouttest.Create(e, c.policy, "replicas: 1", rollouttest.ExposedWeb)
			s.Ready("gw")
			good := s.Desired()
			s.Promotes(good)
			s.Patch("dp/gw", c.mistake)
			s.Says("dp/gw", c.condition, c.reason)
			helmOperator.Stop(syscall.SIGKILL)
			e.Start(both[0])

			s.Kubectl("scale", "dp/gw", "--replicas=2")
			s.Reaches("gw-0:8080", "gw-1:8080")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop=true")
			s.Gone("pod/gw-0", "pod/gw-1")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop-")
			s.DeleteRecreated("service/gw")
			s.Reaches("gw-0:8080", "gw-1:8080")
			s.OrphanStatefulSet()
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
			s.Gone("statefulset/gw", "service/gw", "pod/gw-0", "pod/gw-1")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
			s.Reaches("gw-0:8080", "gw-1:8080")
			assert.Equal(t, good, s.Field("pod/gw-1", rollouttest.PodRevision))
			s.Says("dp/gw", c.condition, c.reason)
			user := both[0].User
			if mark := s.Idle(user); c.condition == "ReleaseFailed" { // The operator is idle only between two attempts.
				s.Eventually("the spec is tried again", func() bool { return len(s.Requests(user, mark)) > 0 })
			}
			s.StaysIdle(user, s.Idle(user))
		})
	}
}
