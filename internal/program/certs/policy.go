package certs

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/binary"
	"time"
)

// Policy says how long certificates last and when they are replaced.
type Policy struct {
	// CALifetime and LeafLifetime are how long a CA and a leaf are valid.
	CALifetime, LeafLifetime time.Duration
	// Backdate is how long before its making a certificate is valid, for clients whose clock is behind.
	Backdate time.Duration
	// Overlap is how long clients may take to trust a new bundle, and replicas to serve a new leaf. The kubelet brings a
	// changed Secret into a pod within two minutes.
	Overlap time.Duration
}

// DefaultPolicy has a CA that lasts ten years and leaves that last one.
func DefaultPolicy() Policy {
	const year = 365 * 24 * time.Hour
	return Policy{CALifetime: 10 * year, LeafLifetime: year, Backdate: time.Hour, Overlap: 5 * time.Minute}
}

// ShortPolicy is for tests of rotation: the other times follow from that of the leaf.
func ShortPolicy(leaf time.Duration) Policy {
	return Policy{CALifetime: 3 * leaf, LeafLifetime: leaf, Backdate: time.Second, Overlap: leaf / 6}
}

// PolicyFor is [DefaultPolicy], or [ShortPolicy] for a lifetime that is not 0. An overlap that is not 0 replaces theirs.
func PolicyFor(leaf, overlap time.Duration) Policy {
	policy := DefaultPolicy()
	if leaf > 0 {
		policy = ShortPolicy(leaf)
	}
	if overlap > 0 {
		policy.Overlap = overlap
	}
	return policy
}

// jitterParts is the part of a lifetime, one of so many, over which renewals are spread.
const jitterParts = 20

// RenewAt is when a certificate should be replaced: after two thirds of its life, less up to a twentieth that differs
// between certificates, so that many operators do not renew at once. It is a function of the certificate alone: all
// replicas agree, also after a restart.
func RenewAt(cert *x509.Certificate) time.Time {
	life := cert.NotAfter.Sub(cert.NotBefore)
	sum := sha256.Sum256(cert.Raw)
	spread := life / jitterParts
	if spread <= 0 {
		return cert.NotBefore
	}
	jitter := time.Duration(binary.BigEndian.Uint64(sum[:8]) % uint64(spread))
	return cert.NotBefore.Add(life/3*2 - jitter)
}
