package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"k8s.io/client-go/util/cert"
)

var (
	// ErrAbsent is returned when there is no certificate.
	ErrAbsent = errors.New("there is no certificate")
	// ErrNotCA is returned for a certificate that cannot sign others at this time.
	ErrNotCA = errors.New("the certificate is not that of a valid CA")
)

// CheckCA returns the certificate of a CA that can sign at this time. No error contains any of the key.
func CheckCA(ca Pair, now time.Time) (*x509.Certificate, error) {
	loaded, err := ca.load()
	if err != nil {
		return nil, err
	}
	if leaf := loaded.Leaf; !leaf.IsCA || leaf.KeyUsage&x509.KeyUsageCertSign == 0 || now.Before(leaf.NotBefore) || !now.Before(leaf.NotAfter) {
		return nil, ErrNotCA
	}
	return loaded.Leaf, nil
}

// CheckLeaf returns the certificate of a leaf that callers who trust the bundle accept at this time under each of the
// names.
func CheckLeaf(leaf Pair, bundle []*x509.Certificate, names Names, now time.Time) (*x509.Certificate, error) {
	loaded, err := leaf.load()
	if err != nil {
		return nil, err
	}
	return loaded.Leaf, accepts(loaded.Leaf, bundle, names, now)
}

// accepts checks a leaf as a client does who trusts the bundle and uses each of the names.
func accepts(leaf *x509.Certificate, bundle []*x509.Certificate, names Names, now time.Time) error {
	if _, err := leaf.Verify(x509.VerifyOptions{Roots: pool(bundle), CurrentTime: now}); err != nil { // of a server, by default
		return err
	}
	for _, name := range names.all() {
		if err := leaf.VerifyHostname(name); err != nil {
			return err
		}
	}
	return nil
}

// load reads the certificate and its key, and checks that they belong together.
func (p Pair) load() (tls.Certificate, error) {
	if len(p.Cert) == 0 || len(p.Key) == 0 {
		return tls.Certificate{}, ErrAbsent
	}
	return tls.X509KeyPair(p.Cert, p.Key)
}

// ParseBundle reads PEM-encoded certificates, at least one.
func ParseBundle(text []byte) ([]*x509.Certificate, error) { return cert.ParseCertsPEM(text) }

// EncodeBundle returns certificates as PEM.
func EncodeBundle(certs []*x509.Certificate) []byte {
	var text []byte
	for _, each := range certs {
		text = append(text, pem.EncodeToMemory(&pem.Block{Type: certificateBlock, Bytes: each.Raw})...)
	}
	return text
}

// newBundle has the CA first, and then those of the others that still are of use, the youngest first, each once.
func newBundle(ca *x509.Certificate, others []*x509.Certificate, now time.Time) []*x509.Certificate {
	bundle := []*x509.Certificate{ca}
	slices.SortStableFunc(others, func(a, b *x509.Certificate) int { return b.NotBefore.Compare(a.NotBefore) })
	for _, other := range others {
		if other.IsCA && now.Before(other.NotAfter) && !slices.ContainsFunc(bundle, other.Equal) {
			bundle = append(bundle, other)
		}
	}
	return bundle[:min(len(bundle), maxBundle)]
}

// maxBundle bounds a bundle, which would otherwise grow each time a Secret is damaged.
const maxBundle = 8

func pool(certs []*x509.Certificate) *x509.CertPool {
	p := x509.NewCertPool()
	for _, each := range certs {
		p.AddCert(each)
	}
	return p
}

// handshakeTimeout bounds a [Handshake].
const handshakeTimeout = 3 * time.Second

// Handshake opens a TLS connection as the API server would with this bundle and this name, and closes it. The error
// names the address.
func Handshake(ctx context.Context, address, name string, bundle []byte) error {
	ctx, cancel := context.WithTimeout(ctx, handshakeTimeout)
	defer cancel()
	dialer := &tls.Dialer{
		NetDialer: &net.Dialer{},
		Config:    &tls.Config{RootCAs: pool(authorities(bundle)), ServerName: name, MinVersion: tls.VersionTLS12},
	}
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return fmt.Errorf("connecting to %s: %w", address, err)
	}
	_ = conn.Close() // the handshake has answered the question
	return nil
}
