// SPDX-License-Identifier: Apache-2.0

package shapes

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"strings"
	"time"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Credentials are the commands that use cert:///tls.key and cert:///tls.crt as a pair.
const Credentials = "crypto\n key k cert:///tls.key\n certificate c cert:///tls.crt\n idcred i k c\nexit\n"

// KeyPair returns a self-signed certificate and its new key as PEM.
func KeyPair(notBefore, notAfter time.Time) (certificate, key string) {
	public, private, err := ed25519.GenerateKey(nil)
	utilruntime.Must(err)
	template := &x509.Certificate{NotBefore: notBefore, NotAfter: notAfter}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	utilruntime.Must(err)
	encoded, err := x509.MarshalPKCS8PrivateKey(private)
	utilruntime.Must(err)
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed})),
		string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded}))
}

// withCredentials returns a service whose key matches none of the certificates that chain returns.
func withCredentials(commands string, chain func(certificate string) string) *Service {
	certificate, _ := KeyPair(time.Unix(0, 0), time.Unix(1, 0))
	_, key := KeyPair(time.Unix(0, 0), time.Unix(1, 0))
	s := newService().withCommands(Credentials + commands)
	s.Secrets["tls"] = map[string][]byte{"tls.crt": []byte(chain(certificate)), "tls.key": []byte(key)}
	s.Spec.Domains[0].Certs = []v1beta3.Cert{{CertType: v1beta3.CertTypeUsrCerts, Secret: "tls"}}
	return s
}

// certificateShapes are expensive for the checks of certificates and keys.
var certificateShapes = []Shape{
	{"credentials-that-share-a-long-chain", 100, 0, func(size int) *Service {
		return withCredentials(numbered("certificate c%d cert:///tls.crt\nidcred i%[1]d k c%[1]d\n", size),
			func(certificate string) string { return strings.Repeat(certificate, size) })
	}},
	{"unfinished-pem-blocks", 1000, 0, func(size int) *Service {
		return withCredentials("", func(certificate string) string {
			return strings.Repeat("-----BEGIN CERTIFICATE-----\n", size) + certificate
		})
	}},
	{"many-keys", 20, 0, func(size int) *Service {
		s := withCredentials(numbered("key k%d cert:///%[1]d.key\nidcred i%[1]d k%[1]d c\n", size),
			func(certificate string) string { return strings.Repeat(certificate, size) })
		for i := range size {
			s.Secrets["tls"][fmt.Sprint(i, ".key")] = s.Secrets["tls"]["tls.key"]
		}
		return s
	}},
}
