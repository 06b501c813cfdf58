// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestOnlyAGatewayThatPassesTheRequestsGetsTraffic(t *testing.T) {
	t.Parallel()
	s := rollouttest.CreateGreeter(shared.In(t, "requests"), "hello", "replicas: 2",
		"rolloutGate: "+rollouttest.Greeting("hello"))

	// The first installation waits for the requests too, and a retry recovers it.
	s.Says("dp/gw", "Stalled", "True", "request greeting was not sent: Secret token does not exist")
	good := s.Desired()
	_, served := s.Served.Load(good)
	assert.False(t, served, "a pod was ready before the request had passed")
	s.Kubectl("create", "secret", "generic", "token", "--from-literal=value=secret\n")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/retry-rollout=1")
	s.Runs(good)
	serving := s.UIDs("pod/gw-0")

	wrong := s.Edit("script", "greeter.js", config.Script("wrong"))
	s.Rejects(wrong, good, "RequestFailed", "request greeting failed: the status is 200, but the body lacks")
	s.Says("dpr/"+wrong, "Progressing", "False", "the old gateway in pod gw-0 passes the request")

	s.Patch("dp/gw", `{"spec": {"rolloutGate": `+rollouttest.Greeting("goodbye")+`}}`)
	s.Rejects(wrong, good, "RequestFailed", "the old gateway in pod gw-0 fails the request too")
	assert.Equal(t, serving, s.UIDs("pod/gw-0"))
	assert.NotContains(t, s.Field("statefulset/gw", ".metadata.annotations"), "goodbye")

	s.Runs(s.Edit("script", "greeter.js", config.Script("goodbye")))
	s.Ready("gw")
}
