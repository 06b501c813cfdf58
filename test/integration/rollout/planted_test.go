//go:build slow

package rollout_test

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// The test follows a service through its start, a new password and unusable values. Both containers log in to its
// gateway or read its Secret meanwhile.
func TestNoValueOfASecretReachesStatusEventsOrLogs(t *testing.T) {
	t.Parallel()
	const planted = "PLANTEDVALUE"
	e := shared.In(t, "planted")
	setValues := func(value string) {
		e.Apply(fmt.Sprintf("---\n{apiVersion: v1, kind: Secret, metadata: {name: planted}, "+
			"stringData: {password: %[1]q, passphrase: %[1]q, key.pem: %[1]q}}", value))
	}
	check := func(step string) {
		texts := map[string]string{
			"objects":                  e.Kubectl("get", "dp,dpm,datapowerrollouts,statefulsets,pods,cm", "-ojson"),
			"events":                   e.Kubectl("get", "events", "-ojson"),
			"log of the helm-operator": shared.With(t).Program("helm-operator").Log(0),
			"log of the sidecar":       shared.With(t).Program("sidecar").Log(0),
		}
		for name, text := range texts {
			assert.Contains(t, text, e.Namespace, "%s: %s", step, name)
			assert.NotContains(t, text, planted, "%s: %s", step, name)
			assert.NotContains(t, text, base64.StdEncoding.EncodeToString([]byte(planted)), "%s: %s", step, name)
		}
	}

	setValues(planted + "-first")
	s := rollouttest.Create(e, `
replicas: 1
users: [{name: admin, passwordSecret: planted, accessLevel: privileged}]
env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: planted, key: password}}}]
domains:
  - {name: default, dpApp: {config: [management]}}
  - name: shop
    passphraseSecret: planted
    passwordMap: [{alias: ldap, secret: planted}]
    certs: [{certType: usrcerts, secret: planted}]`)
	s.Ready("gw")
	s.Changes("dp/gw", ".status.firmware", "") // the sidecar has logged in
	check("after the start")

	s.Runs(s.Change("secret/planted", `{"stringData":{"password":"`+planted+`-second"}}`))
	check("after a new password")

	setValues(planted + "\n" + planted)
	s.Says("dp/gw", "Irreconcilable", "True", "planted")
	check("with unusable values")
}
