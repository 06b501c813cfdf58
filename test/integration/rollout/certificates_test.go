// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/shapes"
)

const withCertificate = `domains: [{name: default, dpApp: {config: [management]}},
  {name: shop, dpApp: {config: [shop, tls]}, certs: [{certType: usrcerts, secret: tls}]}]`

func keyPair(lifetime time.Duration) (certificate, key string) {
	return shapes.KeyPair(time.Now().AddDate(-1, 0, 0), time.Now().Add(lifetime))
}

func tlsData(certificate, key string) string {
	return fmt.Sprintf(`{"stringData": {"tls.crt": %q, "tls.key": %q}}`, certificate, key)
}

// startWithCertificate is [start] for a domain that uses the Secret tls.
func startWithCertificate(t *testing.T, namespace, certificate, key string, spec ...string) *service {
	t.Helper()
	t.Parallel()
	e := shared.In(t, namespace)
	e.Kubectl("create", "configmap", "tls", "--from-literal=tls.cfg="+shapes.Credentials)
	e.Kubectl("create", "secret", "generic", "tls",
		"--from-literal=tls.crt="+certificate, "--from-literal=tls.key="+key)
	s := create(e, append(spec, withCertificate)...)
	s.Ready("gw")
	return s
}

func TestAWrongKeyIsRefusedOnlyIfAChangeAddsIt(t *testing.T) {
	const lifetime = 1000 * time.Hour
	certificate, key := keyPair(lifetime)
	_, wrongKey := keyPair(lifetime)
	s := startWithCertificate(t, "wrong-key", certificate, wrongKey, "replicas: 1")
	s.Says("dp/gw", "Warning", "True", "does not match")
	s.runs(s.change("dp/gw", newEnv))

	good := s.change("secret/tls", tlsData(certificate, key))
	s.runs(good)
	s.promotes(good)
	pod := s.uids("pod/gw-0")
	s.Patch("secret/tls", tlsData(certificate, wrongKey))
	s.Says("dp/gw", "Irreconcilable", "True ReferenceUnusable", "does not match", "Secret tls, key tls.key")
	s.Patch("dp/gw", `{"spec":{"replicas":2}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	s.runs(good)
	assert.Equal(t, pod, s.uids("pod/gw-0"))
}
