package certs

import (
	"bytes"
	"crypto/x509"
	"slices"
	"time"
)

// State is what the two Secrets hold.
type State struct {
	// CA signs.
	CA Pair
	// Leaf is what the replicas serve.
	Leaf Pair
	// Trusted is the bundle of authorities beside the leaf, PEM-encoded.
	Trusted []byte
}

// Published is the bundle that the API server was given.
type Published struct {
	Bundle []byte
	// Since is when it was first observed.
	Since time.Time
}

// Subject is the name in the CA and the names in the leaf.
type Subject struct {
	// CommonName is that of the CA.
	CommonName string
	// Names are what the leaf is valid for.
	Names Names
}

// Next returns what the Secrets should hold now, and when to ask again if nothing changes. Only certificates that are
// new differ from those of state. The error is that of the system's random numbers.
func Next(state State, published Published, subject Subject, policy Policy, now time.Time) (State, time.Time, error) {
	old := append(authorities(state.CA.Cert), authorities(state.Trusted)...)
	ca, err := CheckCA(state.CA, now)
	lost := err != nil // what the Secrets held may still be served from memory
	if lost {
		if state.CA, ca, err = newCA(subject.CommonName, now, policy); err != nil {
			return state, time.Time{}, err
		}
	}
	leaf, unusable := CheckLeaf(state.Leaf, newBundle(ca, old, now), subject.Names, now)
	known := slices.ContainsFunc(authorities(published.Bundle), ca.Equal)
	switch {
	case unusable != nil || leafDue(leaf, ca, known, published.Since.Add(policy.Overlap), now):
		lost = lost || unusable != nil
		if state.Leaf, err = Issue(state.CA, subject.Names, now, policy); err != nil {
			return state, time.Time{}, err
		}
		leaf = authorities(state.Leaf.Cert)[0]
	case !now.Before(RenewAt(ca)): // not together with the leaf: no client trusts the new CA yet
		known = false
		if state.CA, ca, err = newCA(subject.CommonName, now, policy); err != nil {
			return state, time.Time{}, err
		}
	}
	if lost {
		old = append(old, authorities(published.Bundle)...)
	}
	bundle := newBundle(ca, old, now)
	again := earliest(RenewAt(ca), RenewAt(leaf))
	if len(bundle) > 1 {
		switch served := leaf.NotBefore.Add(policy.Backdate + policy.Overlap); {
		case !signedBy(leaf, ca) && known:
			again = published.Since.Add(policy.Overlap)
		case !signedBy(leaf, ca): // the change of what is published is an event
		case now.Before(served):
			again = served
		default:
			bundle = bundle[:1]
		}
	}
	state.Trusted = EncodeBundle(bundle)
	return state, again, nil
}

// leafDue reports whether a usable leaf is to be replaced. One of an old CA is kept until clients trust the new one.
func leafDue(leaf, ca *x509.Certificate, known bool, trusted, now time.Time) bool {
	if signedBy(leaf, ca) {
		return !now.Before(RenewAt(leaf))
	}
	return known && !now.Before(trusted)
}

// signedBy reports whether a CA signed a certificate.
func signedBy(cert, ca *x509.Certificate) bool {
	return bytes.Equal(cert.RawIssuer, ca.RawSubject) && cert.CheckSignatureFrom(ca) == nil
}

func newCA(commonName string, now time.Time, policy Policy) (Pair, *x509.Certificate, error) {
	pair, err := NewCA(commonName, now, policy)
	if err != nil {
		return Pair{}, nil, err
	}
	cert, err := CheckCA(pair, now)
	return pair, cert, err
}

// authorities are the certificates of a bundle; a damaged one has none.
func authorities(bundle []byte) []*x509.Certificate {
	certs, _ := ParseBundle(bundle)
	return certs
}

func earliest(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}
