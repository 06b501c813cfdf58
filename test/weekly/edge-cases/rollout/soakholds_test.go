// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestTheTimeEndsNoSoakWhileAnInputIsRefused(t *testing.T) {
	s := shared.Start(t, "soak-refused", "rolloutGate: {soakSeconds: 3600}", "replicas: 2")
	revision := s.Change("dp/gw", rollouttest.NewEnv)
	s.Becomes("dp/gw", rolloutState, "Soaking")

	s.Delete("configmap/shop")
	s.Says("dpr/"+revision, "Progressing", "True AwaitingPromotion", "are refused", "rollout promote gw")
	s.Plugin("promote gw --revision=2", 0)
	s.Runs(revision)
}

func TestAScaleDownDoesNotGiveTheOnlyGatewayToTheCanary(t *testing.T) {
	s := shared.Start(t, "soak-scale-down", supervised, "replicas: 2")
	revision := soaks(s, "scaled")
	old := s.UIDs("pod/gw-0")

	s.Patch("dp/gw", `{"spec": {"replicas": 1}}`)
	s.Says("dp/gw", "Stalled", "True OnlyGateway")
	s.Becomes("dp/gw", rolloutState, "Blocked")
	s.Patch("dp/gw", `{"spec": {"replicas": 2}}`)
	awaitsPromotion(s, revision)
	assert.Equal(t, old, s.UIDs("pod/gw-0"))

	s.Patch("dp/gw", `{"spec": {"replicas": 1}}`)
	s.Says("dp/gw", "Stalled", "True OnlyGateway")
	s.Plugin("accept gw --yes", 0)
	s.Runs(revision)
}

func TestAnAbortReplacesASingleGateway(t *testing.T) {
	s := shared.Start(t, "soak-abort-alone", supervised, "replicas: 1")
	stable := s.Desired()
	soaks(s, "alone")
	s.Plugin("abort gw", 0)
	s.Runs(stable)
	s.Says("dp/gw", "Stalled", "True Aborted")
}
