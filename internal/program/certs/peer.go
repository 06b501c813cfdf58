package certs

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"time"
)

// peerLifetime is long, because peers with different CAs cannot form one group: a renewal would split it.
const peerLifetime = 20 * 365 * 24 * time.Hour

// NewPeerCertificate returns a certificate for peers that are each other's servers and clients, and its CA. It discards
// the CA's key, so that the CA vouches for nothing else.
func NewPeerCertificate(name string, now time.Time) (leaf Pair, ca []byte, err error) {
	issuer, err := NewCA(name+" peers CA", now, Policy{Backdate: time.Hour, CALifetime: peerLifetime})
	if err != nil {
		return Pair{}, nil, err
	}
	leaf, err = issue(&x509.Certificate{
		Subject: pkix.Name{CommonName: name}, DNSNames: []string{name},
		NotBefore: now.Add(-time.Hour), NotAfter: now.Add(peerLifetime), BasicConstraintsValid: true,
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}, &issuer)
	return leaf, issuer.Cert, err
}
