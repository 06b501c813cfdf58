// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestThePrintedCommandEndsTheWaitForAGatewayOnALostNode(t *testing.T) {
	s := shared.Start(t, "last-gateway", "replicas: 2", "terminationGracePeriodSeconds: 1")
	kept := s.UIDs("pod/gw-1")
	s.Kubectl("annotate", "pod/gw-0", "example.test/keep-terminating=true")
	s.Kubectl("delete", "pod/gw-0", "--wait=false")
	s.Says("dp/gw", "Error", "True", "does not terminate")
	revision := s.Change("dp/gw", rollouttest.NewEnv)

	const command = "kubectl delete pod gw-1 -n last-gateway"
	s.Says("dp/gw", "Stalled", "True", command)
	assert.Equal(t, kept, s.UIDs("pod/gw-1"))

	// The wait of kubectl 1.34 can mistake the new pod for the deleted one.
	s.Kubectl(strings.Fields(command + " --wait=false")[1:]...)
	s.Becomes("statefulset/gw", "{.spec.updateStrategy.type} {.status.updatedReplicas}", "RollingUpdate 1")
	s.Kubectl("annotate", "pod/gw-0", "example.test/keep-terminating-")
	s.Runs(revision)
}
