// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"fmt"
	"testing"
	"time"

	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

const withCertificate = `domains: [{name: default, dpApp: {config: [management]}},
  {name: shop, dpApp: {config: [shop, tls]}, certs: [{certType: usrcerts, secret: tls}]}]`

// KeyPair returns a certificate that expires after the given lifetime, and the certificate's key.
func KeyPair(lifetime time.Duration) (certificate, key string) {
	return shapes.KeyPair(time.Now().AddDate(-1, 0, 0), time.Now().Add(lifetime))
}

// TLSData returns a patch that writes a certificate and a key into a Secret.
func TLSData(certificate, key string) string {
	return fmt.Sprintf(`{"stringData": {"tls.crt": %q, "tls.key": %q}}`, certificate, key)
}

// StartWithCertificate is [Cluster.Start] for a domain that uses the Secret tls.
func (c *Cluster) StartWithCertificate(t *testing.T, namespace, certificate, key string, spec ...string) *Service {
	t.Helper()
	t.Parallel()
	e := c.In(t, namespace)
	e.Kubectl("create", "configmap", "tls", "--from-literal=tls.cfg="+shapes.Credentials)
	e.Kubectl("create", "secret", "generic", "tls",
		"--from-literal=tls.crt="+certificate, "--from-literal=tls.key="+key)
	s := Create(e, append(spec, withCertificate)...)
	s.Ready("gw")
	return s
}
