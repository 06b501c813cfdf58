// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

// deployMistakes adds a gated service with a conflict marker, an expired certificate, and a broken script that no
// release has parsed. Unless the release would refuse the service, the key does not match either.
func deployMistakes(e *env.Env, r release) {
	expired, key := shapes.KeyPair(time.Now().AddDate(-2, 0, 0), time.Now().AddDate(-1, 0, 0))
	if !r.ChecksKeys {
		_, key = shapes.KeyPair(time.Now(), time.Now().AddDate(1, 0, 0))
	}
	e.Kubectl("create", "secret", "generic", "mistaken",
		"--from-literal=tls.crt="+expired, "--from-literal=tls.key="+key)
	e.Kubectl("create", "configmap", "mistaken", "--from-literal=a.cfg="+shapes.Credentials+
		"gatewayscript-location local:///a.js\n<<<<<<< HEAD\n")
	e.Kubectl("create", "configmap", "script", "--from-literal=a.js=function* f() {"+strings.Repeat("yield 1;", 30))
	e.Apply(env.Service("mistaken", "replicas: 1", "rolloutGate: {}",
		"domains: [{name: shop, dpApp: {config: [mistaken], local: [script]}, "+
			"certs: [{certType: usrcerts, secret: mistaken}]}]"))
	e.Ready("mistaken")
	e.Becomes("dp/mistaken", ".status.rolloutState", "Stable")
}

// takesChangesDespiteItsMistakes checks the service of [deployMistakes]. pod is the UID of its pod before the upgrade.
func takesChangesDespiteItsMistakes(e *env.Env, r release, pod string) {
	warnings := []string{"expired at", "the script ends too early"}
	if !r.ChecksKeys {
		warnings = append(warnings, "does not match")
	}
	e.Says("dp/mistaken", "Warning", "True", warnings...)
	e.Ready("mistaken")
	e.Becomes("pod/mistaken-0", uid, pod)
	e.Patch("dp/mistaken", `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`)
	e.Changes("pod/mistaken-0", uid, pod)
}
