// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"time"
)

// shakeHands reports whether two members accept each other's certificates at a time.
func shakeHands(a, b *Options, now time.Time) bool {
	if len(a.Key) == 0 || len(b.Key) == 0 {
		return len(a.Key) == len(b.Key)
	}
	return accepts(a, b, now) && accepts(b, a, now)
}

// accepts verifies as OpenSSL does: the chain of the peer must end in a self-signed certificate that the member trusts.
func accepts(member, peer *Options, now time.Time) bool {
	presented := certificatesIn(peer.Certificate)
	if len(presented) == 0 {
		return false
	}
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: now}
	for _, intermediate := range presented[1:] {
		options.Intermediates.AddCert(intermediate)
	}
	for _, trusted := range certificatesIn(member.trusted()) {
		if bytes.Equal(trusted.RawSubject, trusted.RawIssuer) {
			options.Roots.AddCert(trusted)
		} else {
			options.Intermediates.AddCert(trusted)
		}
	}
	_, err := presented[0].Verify(options)
	return err == nil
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
