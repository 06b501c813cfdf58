// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"fmt"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Greeting returns a rollout gate with one request, which needs the Secret token.
func Greeting(text string) string {
	return fmt.Sprintf(`{"timeoutSeconds": 1, "requests": [{"name": "greeting", "port": 8081,
		"headers": [{"name": "X-Token", "valueFrom": {"secretKeyRef": {"name": "token", "key": "value"}}}],
		"expect": {"bodyContains": %q}}]}`, text)
}

// CreateGreeter creates a service whose script responds with a text on port 8081.
func CreateGreeter(e *env.Env, response string, spec ...string) *Service {
	e.Kubectl("create", "configmap", "script", "--from-literal=greeter.js="+config.Script(response))
	e.Kubectl("create", "configmap", "greeter", "--from-literal=a.cfg="+
		config.HTTPHandler("web", 8081, "GET")+config.ScriptedService("greeter", "web"))
	return Create(e, append(spec, "domains: [{name: default, dpApp: {config: [management]}}, "+
		"{name: shop, dpApp: {config: [greeter], local: [script]}}]")...)
}
