package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"time"
)

// Types of PEM blocks.
const (
	certificateBlock = "CERTIFICATE"
	keyBlock         = "PRIVATE KEY"
)

// Pair is a certificate and its private key, both PEM-encoded, the key as PKCS #8.
type Pair struct {
	Cert []byte
	Key  []byte
}

// Names are what a leaf is valid for. The first DNS name, or else the first address, is its common name.
type Names struct {
	DNS []string
	IPs []net.IP
}

// ServiceNames are the names by which a Service is called within a cluster.
func ServiceNames(service, namespace string) Names {
	name := service + "." + namespace + ".svc"
	return Names{DNS: []string{name, name + ".cluster.local", service + "." + namespace}}
}

// NameOf is a single DNS name or IP address.
func NameOf(host string) Names {
	if ip := net.ParseIP(host); ip != nil {
		return Names{IPs: []net.IP{ip}}
	}
	return Names{DNS: []string{host}}
}

// all are the names in the form in which certificates are verified against them.
func (n Names) all() []string {
	names := append([]string(nil), n.DNS...)
	for _, ip := range n.IPs {
		names = append(names, ip.String())
	}
	return names
}

// NewCA makes a certificate authority that signs itself.
func NewCA(commonName string, now time.Time, policy Policy) (Pair, error) {
	return issue(&x509.Certificate{
		Subject: pkix.Name{CommonName: commonName}, NotBefore: now.Add(-policy.Backdate), NotAfter: now.Add(policy.CALifetime),
		BasicConstraintsValid: true, IsCA: true, MaxPathLenZero: true, KeyUsage: x509.KeyUsageCertSign,
	}, nil)
}

// Issue makes a leaf for a server. It does not outlive the CA. It returns the errors of [CheckCA].
func Issue(ca Pair, names Names, now time.Time, policy Policy) (Pair, error) {
	issuer, err := CheckCA(ca, now)
	if err != nil {
		return Pair{}, fmt.Errorf("issuing a certificate: %w", err)
	}
	template := &x509.Certificate{
		NotBefore: now.Add(-policy.Backdate), NotAfter: now.Add(policy.LeafLifetime), BasicConstraintsValid: true,
		DNSNames: names.DNS, IPAddresses: names.IPs,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if all := names.all(); len(all) > 0 && len(all[0]) <= maxCommonName {
		template.Subject.CommonName = all[0] // a longer name is only among the alternative names
	}
	if template.NotAfter.After(issuer.NotAfter) {
		template.NotAfter = issuer.NotAfter
	}
	if template.NotBefore.Before(issuer.NotBefore) {
		template.NotBefore = issuer.NotBefore
	}
	return issue(template, &ca)
}

// maxCommonName is the maximum length of a common name (RFC 5280, ub-common-name).
const maxCommonName = 64

// issue signs a certificate for a new ECDSA P-256 key. Without a CA it signs itself.
func issue(template *x509.Certificate, ca *Pair) (Pair, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return Pair{}, fmt.Errorf("making a key: %w", err)
	}
	parent, signer := template, any(key)
	if ca != nil {
		loaded, err := ca.load()
		if err != nil {
			return Pair{}, err
		}
		parent, signer = loaded.Leaf, loaded.PrivateKey
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), signer)
	if err != nil {
		return Pair{}, fmt.Errorf("signing a certificate: %w", err)
	}
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return Pair{}, fmt.Errorf("encoding a key: %w", err)
	}
	return Pair{
		Cert: pem.EncodeToMemory(&pem.Block{Type: certificateBlock, Bytes: der}),
		Key:  pem.EncodeToMemory(&pem.Block{Type: keyBlock, Bytes: keyDER}),
	}, nil
}
