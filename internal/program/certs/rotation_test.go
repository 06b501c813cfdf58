package certs_test

import (
	"crypto/x509"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
)

var subject = certs.Subject{CommonName: "the-ca", Names: names}

func next(t require.TestingT, state certs.State, published certs.Published, at time.Time) (certs.State, time.Time) {
	after, again, err := certs.Next(state, published, subject, policy, at)
	require.NoError(t, err)
	return after, again
}

func TestWhatIsReplacedAndWhatIsTrusted(t *testing.T) {
	first, _ := next(t, certs.State{}, certs.Published{}, now)
	published := certs.Published{Bundle: first.Trusted, Since: now}
	other, _ := newCA(t, now)
	_, expired := newCA(t, now.AddDate(-11, 0, 0))
	const (
		ca   = "ca"
		leaf = "leaf"
	)
	for name, tc := range map[string]struct {
		damage   func(*certs.State)
		at       time.Time
		replaced []string
		trusted  int
	}{
		"nothing while all is right":                      {trusted: 1},
		"the leaf when it is due":                         {at: now.AddDate(0, 9, 0), replaced: []string{leaf}, trusted: 1},
		"the leaf when it has ended":                      {at: now.AddDate(2, 0, 0), replaced: []string{leaf}, trusted: 1},
		"the leaf when it is lost":                        {damage: func(s *certs.State) { s.Leaf = certs.Pair{} }, replaced: []string{leaf}, trusted: 1},
		"the leaf when it is that of an unknown CA":       {damage: func(s *certs.State) { s.Leaf = newLeaf(t, other, now) }, replaced: []string{leaf}, trusted: 1},
		"the CA alone when it is lost":                    {damage: func(s *certs.State) { s.CA = certs.Pair{} }, replaced: []string{ca}, trusted: 2},
		"the CA alone when its key is lost":               {damage: func(s *certs.State) { s.CA.Key = nil }, replaced: []string{ca}, trusted: 2},
		"both when all is lost, and callers keep the old": {damage: func(s *certs.State) { *s = certs.State{} }, replaced: []string{ca, leaf}, trusted: 2},
		"nothing when the bundle is lost":                 {damage: func(s *certs.State) { s.Trusted = nil }, trusted: 1},
		"nothing when the bundle has an expired CA": {damage: func(s *certs.State) {
			s.Trusted = append(s.Trusted, certs.EncodeBundle([]*x509.Certificate{expired})...)
		}, trusted: 1},
	} {
		t.Run(name, func(t *testing.T) {
			state := first
			if tc.damage != nil {
				tc.damage(&state)
			}
			at := tc.at
			if at.IsZero() {
				at = now.Add(time.Hour)
			}
			after, again := next(t, state, published, at)
			var replaced []string
			if string(after.CA.Cert) != string(state.CA.Cert) || string(after.CA.Key) != string(state.CA.Key) {
				replaced = append(replaced, ca)
			}
			if string(after.Leaf.Cert) != string(state.Leaf.Cert) {
				replaced = append(replaced, leaf)
			}
			assert.Equal(t, tc.replaced, replaced)
			bundle, err := certs.ParseBundle(after.Trusted)
			require.NoError(t, err)
			assert.Len(t, bundle, tc.trusted)
			assert.True(t, again.After(at))
		})
	}
}

// A cluster in which the API server learns late of a bundle, and replicas of a leaf, goes through years in random steps.
// Secrets are lost now and then. The API server never meets a leaf that it does not trust.
func TestNoCallFailsHoweverLateOthersAre(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		late := func(what string) time.Duration {
			return time.Duration(rapid.Int64Range(0, int64(policy.Overlap)-1).Draw(t, what))
		}
		var state certs.State
		var published certs.Published
		replica := &certs.Serving{}
		var trusted []byte // by the API server
		at := now
		for range rapid.IntRange(1, 25).Draw(t, "reconciles") {
			after, again := next(t, state, published, at)
			state = after
			if string(published.Bundle) != string(state.Trusted) {
				published = certs.Published{Bundle: state.Trusted, Since: at}
			}
			// Both arrive within the overlap, in any order; the first certificate of all has nobody to disappoint.
			learn := func() { trusted = state.Trusted }
			load := func() {
				secret := &corev1.Secret{Data: map[string][]byte{"tls.crt": state.Leaf.Cert, "tls.key": state.Leaf.Key}}
				require.NoError(t, replica.Follow(secret, [][]byte{published.Bundle}, "hooks.ns.svc", at))
			}
			steps := []func(){learn, load}
			if rapid.Bool().Draw(t, "the leaf comes first") {
				slices.Reverse(steps)
			}
			fresh := trusted == nil
			for _, step := range steps {
				at = at.Add(late("delay") / 2)
				step()
				if !fresh {
					require.NoError(t, replica.AcceptedBy([][]byte{trusted}, "hooks.ns.svc", at))
				}
			}
			if again.After(at) {
				at = again
			}
			switch rapid.IntRange(0, 9).Draw(t, "loss") {
			case 0:
				state.CA = certs.Pair{}
			case 1:
				state.Leaf, state.Trusted = certs.Pair{}, nil
			}
		}
	})
}
