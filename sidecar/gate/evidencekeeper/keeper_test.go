// SPDX-License-Identifier: Apache-2.0

package evidencekeeper

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
)

func TestTheEvidenceHasTheLogOfTheFailingContainer(t *testing.T) {
	type status = corev1.ContainerStatus
	exited := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	recovered := status{Ready: true, State: running, LastTerminationState: exited}
	for name, c := range map[string]struct {
		init, gateway status
		want          string
		previous      bool
	}{
		"all are ready":              {recovered, recovered, "datapower", false},
		"the gateway has crashed":    {recovered, status{LastTerminationState: exited}, "datapower", true},
		"the gateway has just ended": {recovered, status{State: exited}, "datapower", false},
		"a sidecar has crashed":      {status{LastTerminationState: exited}, recovered, "init", true},
		"both are unready":           {status{State: running}, status{State: running}, "datapower", false},
		"an init container hangs":    {status{State: running}, status{}, "init", false},
	} {
		c.init.Name = "init"
		c.gateway.Name = "datapower"
		container, previous := failingContainer(&corev1.Pod{Status: corev1.PodStatus{
			InitContainerStatuses: []status{c.init}, ContainerStatuses: []status{c.gateway},
		}})
		assert.Equal(t, c.want, container, name)
		assert.Equal(t, c.previous, previous, name)
	}
}
