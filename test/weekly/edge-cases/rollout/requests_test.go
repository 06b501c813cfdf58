// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// greeter creates a service with one replica, whose script responds with a text. It has the Secret for
// [rollouttest.Greeting].
func greeter(t *testing.T, namespace, response, gate string) *rollouttest.Service {
	t.Helper()
	t.Parallel()
	e := shared.In(t, namespace)
	e.Kubectl("create", "secret", "generic", "token", "--from-literal=value=secret")
	return rollouttest.CreateGreeter(e, response, "replicas: 1", "rolloutGate: "+gate)
}

func TestACorrectionOrAnAcceptanceRecoversARejectedFirstInstallation(t *testing.T) {
	for name, recovery := range map[string]func(*rollouttest.Service) string{
		"first-corrected": func(s *rollouttest.Service) string {
			return s.Edit("script", "greeter.js", config.Script("hello"))
		},
		"first-accepted": func(s *rollouttest.Service) string { s.Accept(s.Desired()); return s.Desired() },
	} {
		t.Run(name, func(t *testing.T) {
			s := greeter(t, name, "wrong", rollouttest.Greeting("hello"))
			s.Says("dp/gw", "Stalled", "True", "request greeting failed")
			_, served := s.Served.Load(s.Desired())
			assert.False(t, served, "a pod of the rejected revision was ready")
			assert.Regexp(t, "rollout retry gw", rollouttest.Plan(s.Env, "")[0].Notes,
				"a repeated pipeline needs a next step")
			s.Runs(recovery(s))
			s.Ready("gw")
		})
	}
}

func TestRequestsThatAreAddedWhileTheServiceIsStoppedCheckTheChange(t *testing.T) {
	s := greeter(t, "requests-stopped", "hello", "{}")
	s.Ready("gw")
	good := s.Desired()
	s.Patch("dp/gw", `{"spec": {"replicas": 0}}`)
	s.Gone("pod/gw-0")
	s.Patch("configmap/script", `{"data": {"greeter.js": "session.output.write('wrong');"}}`)
	s.Patch("dp/gw", `{"spec": {"replicas": 1, "rolloutGate": `+rollouttest.Greeting("hello")+`}}`)
	s.Says("dp/gw", "Stalled", "True", "request greeting failed")
	s.Rejects(s.Desired(), good, "RequestFailed", "request greeting failed")
}
