// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// greeter creates a service with one replica, whose script responds with a text. It has the Secret for [greeting].
func greeter(t *testing.T, namespace, response, gate string) *service {
	t.Helper()
	t.Parallel()
	e := shared.In(t, namespace)
	e.Kubectl("create", "secret", "generic", "token", "--from-literal=value=secret")
	return createGreeter(e, response, "replicas: 1", "rolloutGate: "+gate)
}

func TestACorrectionOrAnAcceptanceRecoversARejectedFirstInstallation(t *testing.T) {
	for name, recovery := range map[string]func(*service) string{
		"first-corrected": func(s *service) string { return s.edit("script", "greeter.js", config.Script("hello")) },
		"first-accepted":  func(s *service) string { s.accept(s.desired()); return s.desired() },
	} {
		t.Run(name, func(t *testing.T) {
			s := greeter(t, name, "wrong", greeting("hello"))
			s.Says("dp/gw", "Stalled", "True", "request greeting failed")
			_, served := s.served.Load(s.desired())
			assert.False(t, served, "a pod of the rejected revision was ready")
			assert.Regexp(t, "rollout retry gw", plan(s.Env, "")[0].Notes, "a repeated pipeline needs a next step")
			s.runs(recovery(s))
			s.Ready("gw")
		})
	}
}

func TestRequestsThatAreAddedWhileTheServiceIsStoppedCheckTheChange(t *testing.T) {
	s := greeter(t, "requests-stopped", "hello", "{}")
	s.Ready("gw")
	good := s.desired()
	s.Patch("dp/gw", `{"spec": {"replicas": 0}}`)
	s.Gone("pod/gw-0")
	s.Patch("configmap/script", `{"data": {"greeter.js": "session.output.write('wrong');"}}`)
	s.Patch("dp/gw", `{"spec": {"replicas": 1, "rolloutGate": `+greeting("hello")+`}}`)
	s.Says("dp/gw", "Stalled", "True", "request greeting failed")
	s.rejects(s.desired(), good, "RequestFailed", "request greeting failed")
}
