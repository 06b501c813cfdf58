// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package traefik_test

import (
	"os/exec"
	"path/filepath"

	"github.com/stretchr/testify/require"
)

// certificate names the Secret and the key with a self-signed certificate.
type certificate struct{ secret, key string }

// Both certificates are valid for all hosts, so only the client's trust tells Traefik from a gateway.
var (
	frontCertificate   = certificate{"front", "tls.crt"}
	gatewayCertificate = certificate{"shop-tls", "shop.crt"}
)

func (j *journey) issueCertificates() {
	crt, key := j.selfSigned("front")
	for _, namespace := range []string{j.Namespace, infra} { // The Ingress and the Gateway each need a copy.
		j.At(namespace).Kubectl("create", "secret", "tls", frontCertificate.secret, "--cert="+crt, "--key="+key)
	}
	crt, key = j.selfSigned("shop")
	j.Delete("secret/" + gatewayCertificate.secret)
	j.Kubectl("create", "secret", "generic", gatewayCertificate.secret, "--from-file="+crt, "--from-file="+key)
	j.Kubectl("create", "configmap", "shop-ca", "--from-file=ca.crt="+crt)
}

// selfSigned returns the paths of a new certificate and its key.
func (j *journey) selfSigned(name string) (string, string) {
	path := filepath.Join(j.TempDir(), name)
	crt, key := path+".crt", path+".key"
	_, err := j.Exec(exec.CommandContext(j.Context(), "openssl", "req", "-x509", "-nodes",
		"-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", // A handshake with RSA needs much more CPU.
		"-subj", "/CN="+name, "-addext", "subjectAltName=DNS:*.example.com", "-keyout", key, "-out", crt), "")
	require.NoError(j, err)
	return crt, key
}
