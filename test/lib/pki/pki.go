// SPDX-License-Identifier: Apache-2.0

// Package pki issues chains of certificates for tests.
package pki

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"time"
)

// Certificate is a certificate with its private key.
type Certificate struct {
	*x509.Certificate
	key *ecdsa.PrivateKey
}

// Root returns a self-signed CA with a new key.
func Root() Certificate { return issue("root", true, Certificate{}, nextYear()) }

// SelfSigned returns a self-signed leaf with a new key.
func SelfSigned() Certificate { return issue("peers", false, Certificate{}, nextYear()) }

// Intermediate returns a CA with a new key. Its name depends only on the name of its issuer, as after a renewal.
func (c Certificate) Intermediate() Certificate {
	return issue("below "+c.Subject.CommonName, true, c, nextYear())
}

// Leaf returns a certificate for servers and clients with a new key.
func (c Certificate) Leaf() Certificate { return c.LeafUntil(nextYear()) }

// LeafUntil is [Certificate.Leaf] with a time of expiry.
func (c Certificate) LeafUntil(notAfter time.Time) Certificate {
	return issue("peers", false, c, notAfter)
}

// Key returns the private key as PEM.
func (c Certificate) Key() string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(c.key))}))
}

// PEM returns one file with all certificates.
func PEM(certificates ...Certificate) string {
	var file []byte
	for _, c := range certificates {
		file = append(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})...)
	}
	return string(file)
}

// Secret returns the data of a TLS Secret. The chain begins with the leaf.
func Secret(chain []Certificate, trusted ...Certificate) map[string]string {
	return map[string]string{"tls.key": chain[0].Key(), "tls.crt": PEM(chain...), "ca.crt": PEM(trusted...)}
}

// Chain returns its arguments as a slice.
func Chain(certificates ...Certificate) []Certificate { return certificates }

func nextYear() time.Time { return time.Now().AddDate(1, 0, 0) }

func issue(name string, isCA bool, issuer Certificate, notAfter time.Time) Certificate {
	key := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotBefore: time.Now().AddDate(-1, 0, 0), NotAfter: notAfter,
		IsCA: isCA, BasicConstraintsValid: true,
	}
	if issuer.key == nil {
		issuer = Certificate{template, key}
	}
	signed := must(x509.CreateCertificate(rand.Reader, template, issuer.Certificate, key.Public(), issuer.key))
	return Certificate{must(x509.ParseCertificate(signed)), key}
}

// must panics, because only a mistake in this package can cause an error.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
