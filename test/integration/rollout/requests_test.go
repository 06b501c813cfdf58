// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// greeting returns a rollout gate with one request, which needs the Secret token.
func greeting(text string) string {
	return fmt.Sprintf(`{"timeoutSeconds": 1, "requests": [{"name": "greeting", "port": 8081,
		"headers": [{"name": "X-Token", "valueFrom": {"secretKeyRef": {"name": "token", "key": "value"}}}],
		"expect": {"bodyContains": %q}}]}`, text)
}

// createGreeter creates a service whose script responds with a text on port 8081.
func createGreeter(e *env.Env, response string, spec ...string) *service {
	e.Kubectl("create", "configmap", "script", "--from-literal=greeter.js="+config.Script(response))
	e.Kubectl("create", "configmap", "greeter", "--from-literal=a.cfg="+
		config.HTTPHandler("web", 8081, "GET")+config.ScriptedService("greeter", "web"))
	return create(e, append(spec, "domains: [{name: default, dpApp: {config: [management]}}, "+
		"{name: shop, dpApp: {config: [greeter], local: [script]}}]")...)
}

func TestOnlyAGatewayThatPassesTheRequestsGetsTraffic(t *testing.T) {
	t.Parallel()
	s := createGreeter(shared.In(t, "requests"), "hello", "replicas: 2", "rolloutGate: "+greeting("hello"))

	// The first installation waits for the requests too, and a retry recovers it.
	s.Says("dp/gw", "Stalled", "True", "request greeting was not sent: Secret token does not exist")
	good := s.desired()
	_, served := s.served.Load(good)
	assert.False(t, served, "a pod was ready before the request had passed")
	s.Kubectl("create", "secret", "generic", "token", "--from-literal=value=secret\n")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/retry-rollout=1")
	s.runs(good)
	serving := s.uids("pod/gw-0")

	wrong := s.edit("script", "greeter.js", config.Script("wrong"))
	s.rejects(wrong, good, "RequestFailed", "request greeting failed: the status is 200, but the body lacks")
	s.Says("dpr/"+wrong, "Progressing", "False", "the old gateway in pod gw-0 passes the request")

	s.Patch("dp/gw", `{"spec": {"rolloutGate": `+greeting("goodbye")+`}}`)
	s.rejects(wrong, good, "RequestFailed", "the old gateway in pod gw-0 fails the request too")
	assert.Equal(t, serving, s.uids("pod/gw-0"))
	assert.NotContains(t, s.Field("statefulset/gw", ".metadata.annotations"), "goodbye")

	s.runs(s.edit("script", "greeter.js", config.Script("goodbye")))
	s.Ready("gw")
}
