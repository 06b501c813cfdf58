// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// disabledManager is in each saved domain. The releases up to 0.8.0 have trusted each target port because of it.
const disabledManager = "gateway-peering-manager\n admin-state disabled\n apic-gw-service default\nexit\n"

// deployUncheckedMistakes adds two services whose mistakes the releases up to 0.8.0 have not taken for certain. The
// Service of "saved" sends clients to a closed port, and "supplied" lacks a file that its initCmds do not copy.
func deployUncheckedMistakes(e *env.Env) {
	e.Kubectl("create", "configmap", "saved", "--from-literal=a.cfg="+config.WebService("web", 8080)+disabledManager)
	e.Kubectl("create", "configmap", "supplied", "--from-literal=a.cfg=gatewayscript-location local:///absent.js\n")
	e.Apply(env.Service("saved", "{replicas: 1}", exposing(`{"name":"web","port":80,"targetPort":8080}`, "saved")))
	e.Apply(env.Service("supplied", "replicas: 1", "domains: [{name: shop, dpApp: {config: [supplied]}}]",
		"initCmds: [mkdir -p /opt/ibm/datapower/root/secure/sharedcerts]"))
	for _, name := range []string{"saved", "supplied"} {
		e.Ready(name)
		e.Becomes("dp/"+name, ".status.rolloutState", "Stable")
	}
	expose(e, "saved", movedPort, "saved")
	e.Becomes("svc/saved", servicePorts, "80>8081")
}

// keepsUncheckedMistakes checks that the mistakes of [deployUncheckedMistakes] change no Service, and block no edit.
func keepsUncheckedMistakes(e *env.Env) {
	e.Says("dp/saved", "Warning", "True", "sends clients to port 8081, but no command opens that port")
	for _, name := range []string{"saved", "supplied"} {
		e.Ready(name)
		pod := e.Field("pod/"+name+"-0", uid)
		e.Patch("dp/"+name, `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`)
		e.Changes("pod/"+name+"-0", uid, pod)
	}
	e.Ready("saved")
	e.Becomes("svc/saved", servicePorts, "80>8081")
}
