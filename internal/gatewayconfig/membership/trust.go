// SPDX-License-Identifier: Apache-2.0

package membership

import (
	"bytes"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"fmt"
	"slices"
)

const (
	// maxIntermediates is how many CA certificates an idcred can have. The attribute ca of datapower_crypto_ident_cred
	// in github.com/ScottW514/terraform-provider-datapower states this limit.
	maxIntermediates = 10
	// maxTrusted keeps the rollout record small. The trust of a member with more CA certificates is unknown.
	maxTrusted = 256
	// maxSignatures and maxKeyBits bound the time for finding a chain.
	maxSignatures, maxKeyBits = 32, 16384
)

// Trust has the fingerprints of the certificates that a member presents and trusts. The zero value means unknown.
type Trust struct {
	// Chain is the member's own certificate, followed by its issuers. The member presents the first Presented of them.
	Chain     []string `json:"chain"`
	Presented int      `json:"presented"`
	// Roots are the self-signed certificates that the member trusts, and Others are the remaining ones.
	Roots  []string `json:"roots,omitempty"`
	Others []string `json:"others,omitempty"`
	// NotAfter is the Unix time at which the first certificate of the chain expires.
	NotAfter int64 `json:"notAfter"`
}

// TrustOf describes a member that presents a leaf with intermediate CAs, and that trusts some certificates.
func TrustOf(leaf *x509.Certificate, intermediates, trusted []*x509.Certificate) Trust {
	if len(trusted) > maxTrusted {
		return Trust{}
	}
	t := Trust{Chain: []string{fingerprint(leaf.Raw)}, Presented: 1, NotAfter: leaf.NotAfter.Unix()}
	for _, one := range trusted {
		list := &t.Others
		if IsRoot(one) {
			list = &t.Roots
		}
		*list = append(*list, authority(one), fingerprint(one.Raw))
	}
	needsIssuer := true
	for _, issuer := range Issuers(leaf, slices.Concat(intermediates, trusted)) {
		if t.Presented == len(t.Chain) && slices.ContainsFunc(intermediates, issuer.Equal) {
			t.Presented++
		}
		t.Chain = append(t.Chain, authority(issuer))
		if isCrossSignedRoot := !IsRoot(issuer) && slices.Contains(t.Roots, authority(issuer)); isCrossSignedRoot {
			needsIssuer = false // The member trusts the root itself, so the dates from here on do not matter.
		}
		if needsIssuer {
			t.NotAfter = min(t.NotAfter, issuer.NotAfter.Unix())
		}
	}
	return t
}

// Issuers returns the issuer of a certificate, the issuer of that issuer, and so on, as far as the candidates have
// them. Only the last one can be a root.
func Issuers(leaf *x509.Certificate, candidates []*x509.Certificate) (chain []*x509.Certificate) {
	// A cross-signed CA leads further than the root of the same key. A renewed CA lasts longer than its predecessor.
	candidates = slices.Clone(candidates)
	slices.SortStableFunc(candidates, func(a, b *x509.Certificate) int {
		switch {
		case IsRoot(a) == IsRoot(b):
			return b.NotAfter.Compare(a.NotAfter)
		case IsRoot(a):
			return 1
		}
		return -1
	})
	signatures := 0
	for last := leaf; !IsRoot(last) && len(chain) <= maxIntermediates; last = chain[len(chain)-1] {
		at := slices.IndexFunc(candidates, func(issuer *x509.Certificate) bool {
			if !bytes.Equal(issuer.RawSubject, last.RawIssuer) || slices.ContainsFunc(chain, issuer.Equal) {
				return false
			}
			signatures++
			return signatures <= maxSignatures && hasSigned(issuer, last)
		})
		if at < 0 {
			break
		}
		chain = append(chain, candidates[at])
	}
	return chain
}

// Intermediates returns the part of [Issuers] that a member presents.
func Intermediates(issuers []*x509.Certificate) []*x509.Certificate {
	return slices.DeleteFunc(slices.Clone(issuers[:min(len(issuers), maxIntermediates)]), IsRoot)
}

// IsRoot reports whether a certificate names itself as its issuer.
func IsRoot(c *x509.Certificate) bool {
	hasOwnKey := len(c.AuthorityKeyId) == 0 || bytes.Equal(c.AuthorityKeyId, c.SubjectKeyId)
	return hasOwnKey && bytes.Equal(c.RawSubject, c.RawIssuer)
}

func hasSigned(issuer, c *x509.Certificate) bool {
	if key, isRSA := issuer.PublicKey.(*rsa.PublicKey); isRSA && key.N.BitLen() > maxKeyBits {
		return false
	}
	return issuer.CheckSignature(c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) == nil
}

// authority identifies a CA by its name and its key, so that a renewal with the same key changes nothing.
func authority(c *x509.Certificate) string {
	return fingerprint(slices.Concat(c.RawSubject, c.RawSubjectPublicKeyInfo))
}

func fingerprint(data []byte) string { return fmt.Sprintf("%.8x", sha256.Sum256(data)) }

// distrust reports whether one of two members refuses the certificate of the other one.
//
// OpenSSL accepts only a chain that ends in a trusted root. If the running members have no such chain, their firmware
// must be content with a trusted intermediate CA. If they have neither, they have no group that could be lost.
func distrust(running, next Trust) bool {
	if len(running.Chain) == 0 || len(next.Chain) == 0 {
		return false
	}
	for _, needsRoot := range []bool{true, false} {
		if running.accepts(running, needsRoot) {
			return !running.accepts(next, needsRoot) || !next.accepts(running, needsRoot)
		}
	}
	return false
}

// accepts follows the chain of a peer through the certificates that the peer presents or this member has.
func (t Trust) accepts(peer Trust, needsRoot bool) bool {
	for at, link := range peer.Chain {
		isKnown := slices.Contains(t.Others, link)
		switch {
		case slices.Contains(t.Roots, link), isKnown && !needsRoot:
			return true
		case at >= peer.Presented && !isKnown:
			return false
		}
	}
	return false
}
