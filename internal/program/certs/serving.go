package certs

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// ErrNoLeaf says that there is no leaf to serve yet.
var ErrNoLeaf = errors.New("there is no certificate to serve yet")

// Serving is the certificate that a server serves: that of a Secret as it was when it was last seen whole. It may be
// used by many goroutines; the zero value has no certificate.
type Serving struct {
	current atomic.Pointer[tls.Certificate]
}

// Load serves the leaf of a Secret. A Secret without a usable pair is an error, and what was served stays.
func (s *Serving) Load(secret *corev1.Secret) error {
	certificate, err := pairOf(secret).load()
	if err != nil {
		return err
	}
	s.current.Store(&certificate)
	return nil
}

// Follow serves the leaf of a Secret as soon as the API server accepts it: with each of the published bundles, under
// the name that it calls. Until then the present leaf stays, if it is accepted now and by the Secret's own bundle, which is
// published next.
func (s *Serving) Follow(secret *corev1.Secret, published [][]byte, name string, now time.Time) error {
	next := &Serving{}
	if err := next.Load(secret); err != nil {
		return err
	}
	both := append(slices.Clone(published), secret.Data[corev1.ServiceAccountRootCAKey])
	if next.AcceptedBy(published, name, now) != nil && s.AcceptedBy(both, name, now) == nil {
		return nil
	}
	return s.Load(secret)
}

// AcceptedBy checks that clients who trust any of the bundles accept the served leaf under a name. Without a leaf it
// fails with [ErrNoLeaf].
func (s *Serving) AcceptedBy(bundles [][]byte, name string, now time.Time) error {
	current := s.current.Load()
	if current == nil {
		return ErrNoLeaf
	}
	for _, bundle := range bundles {
		if err := accepts(current.Leaf, authorities(bundle), NameOf(name), now); err != nil {
			return err
		}
	}
	return nil
}

// GetCertificate is for [tls.Config]. It fails with [ErrNoLeaf] before the first success of Load.
func (s *Serving) GetCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	current := s.current.Load()
	if current == nil {
		return nil, ErrNoLeaf
	}
	return current, nil
}

// Leaf is what is served, and nil before the first success of Load.
func (s *Serving) Leaf() *x509.Certificate {
	if current := s.current.Load(); current != nil {
		return current.Leaf
	}
	return nil
}
