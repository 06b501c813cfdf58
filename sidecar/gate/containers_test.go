// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheGateSaysWhatACanaryWaitsFor(t *testing.T) {
	for want, change := range map[string]edit{
		`init container "vault" still runs`: unready("initContainerStatuses: [{name: vault, state: {running: {}}}]"),
		"the containers are not ready":      booting,

		"the pod's volumes": unready(`conditions: [{type: PodReadyToStartContainers, status: "False"}]`),

		"a sidecar has restarted: container shipper exited with code 3 ()": sidecarRestarted(0, 1),
	} {
		assert.Contains(t, newScene(t, change).decide().Message, want)
	}
}

func TestTheNextCrashOfASidecarRejectsTheCandidate(t *testing.T) {
	s := newScene(t, booting, sidecarRestarted(0, 1), shown("GatewayFailed", 120))
	assert.Equal(t, Waiting, s.decide().Result)
	sidecar := &s.canary.Status.InitContainerStatuses[0]
	sidecar.Ready = false
	sidecar.State.Running = nil
	assert.Equal(t, Rejected, s.decide().Result)
}
