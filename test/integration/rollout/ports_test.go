//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAChangeThatClosesAnExposedPortIsRejectedUntilItIsAccepted(t *testing.T) {
	s := shared.Start(t, "closed-port", rollouttest.QuickGate, "replicas: 2",
		"expose: {ports: [{name: web, port: 80, targetPort: 8080}]}")
	good := s.Edit("shop", "b.cfg", config.WebService("internal", 8081))
	s.Runs(good)
	first := s.UIDs("pod/gw-0")

	moved := s.Edit("shop", "a.cfg", config.WebService("web", 8008))
	s.Rejects(moved, good, "PortClosed", "no longer listens on port 8080")
	assert.Equal(t, first, s.UIDs("pod/gw-0"))

	s.Accept(moved)
	s.Runs(moved)
	s.Says("dp/gw", "Warning", "True", "spec.expose sends clients to port 8080")
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":80,"targetPort":8008}]}}}`)
	s.Says("dp/gw", "Warning", "False")
	assert.Equal(t, moved, s.Field("statefulset/gw", rollouttest.UpdateRevision),
		"spec.expose is not part of the revision")

	s.Runs(s.Edit("shop", "b.cfg", "# Port 8081 is not exposed, so it may close.\n"))
}
