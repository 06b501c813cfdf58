// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"time"
)

var errNoCertificate = errors.New("the peer presents no certificate")

// shakeHands reports whether two members accept each other's certificates at a time.
func shakeHands(a, b *Options, now time.Time) bool {
	if len(a.Key) == 0 || len(b.Key) == 0 {
		return len(a.Key) == len(b.Key)
	}
	return a.verify(certificatesIn(b.Certificate), now) == nil && b.verify(certificatesIn(a.Certificate), now) == nil
}

// verify checks the chain of a peer as OpenSSL does: it must end in a self-signed certificate that the member trusts.
func (o *Options) verify(presented []*x509.Certificate, now time.Time) error {
	if len(presented) == 0 {
		return errNoCertificate
	}
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: now}
	for _, intermediate := range presented[1:] {
		options.Intermediates.AddCert(intermediate)
	}
	for _, trusted := range certificatesIn(o.trusted()) {
		if bytes.Equal(trusted.RawSubject, trusted.RawIssuer) {
			options.Roots.AddCert(trusted)
		} else {
			options.Intermediates.AddCert(trusted)
		}
	}
	_, err := presented[0].Verify(options)
	return err
}

// trusted returns the CA certificates of a member. Without any, the member trusts its own certificate.
func (o *Options) trusted() []byte {
	if len(o.CA) == 0 {
		return o.Certificate
	}
	return o.CA
}

func certificatesIn(file []byte) (found []*x509.Certificate) {
	for block, rest := pem.Decode(file); block != nil; block, rest = pem.Decode(rest) {
		if parsed, err := x509.ParseCertificate(block.Bytes); err == nil {
			found = append(found, parsed)
		}
	}
	return found
}
