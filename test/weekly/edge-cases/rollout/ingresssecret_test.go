//go:build slow

package rollout_test

import "testing"

func TestTheSecretOfAnIngressIsNamedUntilItIsUsable(t *testing.T) {
	s := shared.Start(t, "ingress", "replicas: 0",
		"expose: {ports: [{name: web, port: 8080, ingress: {host: a.example.com, tlsSecret: tls}}]}")
	s.Says("dp/gw", "Warning", "True", `Secret "tls" (spec.expose.ports[0].ingress.tlsSecret) does not exist`)
	s.Apply("---\n{apiVersion: v1, kind: Secret, metadata: {name: tls}}")
	s.Says("dp/gw", "Warning", "True", "is not of type kubernetes.io/tls")
	s.Delete("secret/tls")
	s.Apply("---\n{apiVersion: v1, kind: Secret, metadata: {name: tls}, type: kubernetes.io/tls, stringData: {tls.crt: a, tls.key: b}}")
	s.Says("dp/gw", "Warning", "False")
}
