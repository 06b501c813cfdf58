package certs_test

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/x509"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
)

var (
	now    = time.Date(2026, 11, 21, 12, 0, 0, 0, time.UTC)
	policy = certs.DefaultPolicy()
	names  = certs.Names{DNS: []string{"hooks.ns.svc"}, IPs: []net.IP{net.IPv4(127, 0, 0, 1)}}
)

func newCA(t require.TestingT, at time.Time) (certs.Pair, *x509.Certificate) {
	ca, err := certs.NewCA("the-ca", at, policy)
	require.NoError(t, err)
	cert, err := certs.CheckCA(ca, at)
	require.NoError(t, err)
	return ca, cert
}

func newLeaf(t require.TestingT, ca certs.Pair, at time.Time) certs.Pair {
	leaf, err := certs.Issue(ca, names, at, policy)
	require.NoError(t, err)
	return leaf
}

func TestWhatIsIssuedIsWhatThePolicySays(t *testing.T) {
	ca, cert := newCA(t, now)
	assert.Equal(t, "the-ca", cert.Subject.CommonName)
	assert.Equal(t, now.Add(-time.Hour), cert.NotBefore)
	assert.Equal(t, now.AddDate(0, 0, 3650), cert.NotAfter)
	assert.True(t, cert.IsCA)
	assert.True(t, cert.MaxPathLenZero, "it signs no other CA")
	key, ok := cert.PublicKey.(*ecdsa.PublicKey)
	require.True(t, ok)
	assert.Equal(t, elliptic.P256(), key.Curve)

	leaf, err := certs.CheckLeaf(newLeaf(t, ca, now), []*x509.Certificate{cert}, names, now)
	require.NoError(t, err)
	assert.Equal(t, now.AddDate(0, 0, 365), leaf.NotAfter)
	assert.Equal(t, "hooks.ns.svc", leaf.Subject.CommonName)
	assert.Equal(t, []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}, leaf.ExtKeyUsage)
	assert.False(t, leaf.IsCA)
	assert.NoError(t, leaf.CheckSignatureFrom(cert))
}

func TestALeafDoesNotOutliveItsCA(t *testing.T) {
	ca, cert := newCA(t, now)
	late := cert.NotAfter.Add(-24 * time.Hour)
	leaf, err := certs.CheckLeaf(newLeaf(t, ca, late), []*x509.Certificate{cert}, names, late)
	require.NoError(t, err)
	assert.Equal(t, cert.NotAfter, leaf.NotAfter)
}

func TestServiceNamesAreThoseThatTheAPIServerUses(t *testing.T) {
	assert.Equal(t, []string{"s.n.svc", "s.n.svc.cluster.local", "s.n"}, certs.ServiceNames("s", "n").DNS)
}

func TestWhyACACannotBeUsed(t *testing.T) {
	ca, cert := newCA(t, now)
	other, _ := newCA(t, now)
	for name, tc := range map[string]struct {
		pair certs.Pair
		at   time.Time
		want string
	}{
		"nothing":       {certs.Pair{}, now, "there is no certificate"},
		"no key":        {certs.Pair{Cert: ca.Cert}, now, "there is no certificate"},
		"no PEM":        {certs.Pair{Cert: []byte("x"), Key: ca.Key}, now, "PEM"},
		"another's key": {certs.Pair{Cert: ca.Cert, Key: other.Key}, now, "private key does not match public key"},
		"a leaf":        {newLeaf(t, ca, now), now, "not that of a valid CA"},
		"too old":       {ca, cert.NotAfter, "not that of a valid CA"},
		"too new":       {ca, cert.NotBefore.Add(-time.Second), "not that of a valid CA"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := certs.CheckCA(tc.pair, tc.at)
			require.ErrorContains(t, err, tc.want)
		})
	}
}

func TestWhyALeafCannotBeUsed(t *testing.T) {
	ca, cert := newCA(t, now)
	_, stranger := newCA(t, now)
	leaf := newLeaf(t, ca, now)
	for name, tc := range map[string]struct {
		ca    *x509.Certificate
		names certs.Names
		at    time.Time
		want  string
	}{
		"a stranger's":       {stranger, names, now, "unknown authority"},
		"too old":            {cert, names, now.AddDate(1, 0, 1), "expired"},
		"for another name":   {cert, certs.Names{DNS: []string{"other.ns.svc"}}, now, "other.ns.svc"},
		"for another number": {cert, certs.NameOf("127.0.0.2"), now, "127.0.0.2"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := certs.CheckLeaf(leaf, []*x509.Certificate{tc.ca}, tc.names, tc.at)
			require.ErrorContains(t, err, tc.want)
		})
	}
}

func TestRenewalsAreDueBeforeTwoThirdsOfALifeAndSpread(t *testing.T) {
	ca, cert := newCA(t, now)
	due := map[time.Time]bool{}
	for range 20 {
		leaf, err := certs.CheckLeaf(newLeaf(t, ca, now), []*x509.Certificate{cert}, names, now)
		require.NoError(t, err)
		life := leaf.NotAfter.Sub(leaf.NotBefore)
		at := certs.RenewAt(leaf)
		assert.False(t, at.After(leaf.NotBefore.Add(life*2/3)))
		assert.True(t, at.After(leaf.NotBefore.Add(life*3/5)))
		assert.Equal(t, at, certs.RenewAt(leaf), "the same for every replica")
		due[at] = true
	}
	assert.Greater(t, len(due), 10)
}

func TestBundlesSurviveTheirText(t *testing.T) {
	_, a := newCA(t, now)
	_, b := newCA(t, now)
	back, err := certs.ParseBundle(append([]byte("\n"), certs.EncodeBundle([]*x509.Certificate{a, b})...))
	require.NoError(t, err)
	require.Len(t, back, 2)
	assert.True(t, back[0].Equal(a))
	assert.True(t, back[1].Equal(b))
}

func TestArbitraryTextIsNoCertificate(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.SliceOf(rapid.Byte()).Draw(t, "text")
		_, err := certs.ParseBundle(text)
		require.Error(t, err)
		_, err = certs.CheckCA(certs.Pair{Cert: text, Key: text}, now)
		require.Error(t, err)
	})
}

func TestALeafOfAnotherAuthorityIsServedWhenItsBundleNoLongerHasTheLast(t *testing.T) {
	ca, _ := newCA(t, now)
	other, _ := newCA(t, now)
	secret := func(ca certs.Pair, bundle ...[]byte) *corev1.Secret {
		leaf := newLeaf(t, ca, now)
		return &corev1.Secret{Data: map[string][]byte{"tls.crt": leaf.Cert, "tls.key": leaf.Key, "ca.crt": bytes.Join(bundle, nil)}}
	}
	published, serving := [][]byte{ca.Cert}, &certs.Serving{}
	accepted := func(bundle []byte) bool { return serving.AcceptedBy([][]byte{bundle}, "hooks.ns.svc", now) == nil }
	require.NoError(t, serving.Follow(secret(ca, ca.Cert), nil, "hooks.ns.svc", now))
	require.NoError(t, serving.Follow(secret(other, other.Cert, ca.Cert), published, "hooks.ns.svc", now))
	assert.True(t, accepted(ca.Cert), "both are trusted soon: nothing is lost by waiting")
	require.NoError(t, serving.Follow(secret(other, other.Cert), published, "hooks.ns.svc", now))
	assert.True(t, accepted(other.Cert), "else the new bundle would never be published")
}
