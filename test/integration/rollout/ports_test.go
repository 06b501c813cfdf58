//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func TestAChangeThatClosesAnExposedPortIsRejectedUntilItIsAccepted(t *testing.T) {
	s := start(t, "closed-port", quickGate, "replicas: 2",
		"expose: {ports: [{name: web, port: 80, targetPort: 8080}]}")
	good := s.edit("shop", "b.cfg", config.WebService("internal", 8081))
	s.runs(good)
	first := s.uids("pod/gw-0")

	moved := s.edit("shop", "a.cfg", config.WebService("web", 8008))
	s.rejects(moved, good, "PortClosed", "no longer listens on port 8080")
	assert.Equal(t, first, s.uids("pod/gw-0"))

	s.accept(moved)
	s.runs(moved)
	s.Says("dp/gw", "Warning", "True", "spec.expose sends clients to port 8080")
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":80,"targetPort":8008}]}}}`)
	s.Says("dp/gw", "Warning", "False")
	assert.Equal(t, moved, s.Field("statefulset/gw", updateRevision), "spec.expose is not part of the revision")

	s.runs(s.edit("shop", "b.cfg", "# Port 8081 is not exposed, so it may close.\n"))
}
