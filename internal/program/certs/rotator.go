package certs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Rotator keeps the two Secrets right. One goroutine at a time may use it; several processes may keep the same Secrets.
type Rotator struct {
	// Client reads the Secrets, from a cache if it has one, and writes them.
	Client client.Client
	// Namespace is that of the Secrets, CASecret and LeafSecret are their names.
	Namespace, CASecret, LeafSecret string
	// Names are what the leaf is valid for.
	Names Names
	// External says that another controller, for example cert-manager, keeps the Secret of the leaf. It is only read then,
	// and there is no Secret of a CA.
	External bool
	// Prepare sets labels and owners of a Secret before it is written.
	Prepare func(secret *corev1.Secret)
	// Use is the label of the certificates in Metrics.
	Use     string
	Metrics *Metrics
	Policy  Policy
	Clock   clock.PassiveClock

	published Published
}

// Rotate writes what [Next] decides. published is the bundle that the API server was given, nil when there is none or
// several differ. It returns the bundle that the API server should be given, and when to call again if neither the
// Secrets nor the published bundle change.
//
// A Secret that has changed since it was cached is not written, and no bundle is returned: its event follows. Errors are
// those of the API server.
func (r *Rotator) Rotate(ctx context.Context, published []byte) (trusted []byte, again time.Duration, err error) {
	defer func() { r.Metrics.failing(r.Use, err) }()
	now := r.Clock.Now()
	leaf, err := r.get(ctx, r.LeafSecret)
	if err != nil {
		return nil, 0, err
	}
	if r.External {
		return r.external(leaf, now)
	}
	ca, err := r.get(ctx, r.CASecret)
	if err != nil {
		return nil, 0, err
	}
	if r.published.Since.IsZero() || !bytes.Equal(published, r.published.Bundle) {
		r.published = Published{Bundle: published, Since: now}
	}
	state := State{CA: pairOf(ca), Leaf: pairOf(leaf), Trusted: leaf.Data[corev1.ServiceAccountRootCAKey]}
	next, at, err := Next(state, r.published, Subject{CommonName: r.CASecret, Names: r.Names}, r.Policy, now)
	if err != nil {
		return nil, 0, err
	}
	// The CA first: a leaf without its CA could not be renewed.
	if !equalPair(state.CA, next.CA) {
		err = r.write(ctx, ca, next.CA, nil)
	}
	if err == nil && (!equalPair(state.Leaf, next.Leaf) || !bytes.Equal(state.Trusted, next.Trusted)) {
		err = r.write(ctx, leaf, next.Leaf, next.Trusted)
	}
	if errors.Is(err, errStale) {
		return nil, 0, nil
	}
	if err != nil {
		return nil, 0, err
	}
	r.Metrics.stored(r.Use, next)
	return next.Trusted, max(at.Sub(now), time.Second), nil
}

// externalCheck is how often a Secret of another controller is checked.
const externalCheck = 10 * time.Minute

// external checks a Secret that another controller keeps.
func (r *Rotator) external(secret *corev1.Secret, now time.Time) ([]byte, time.Duration, error) {
	trusted := secret.Data[corev1.ServiceAccountRootCAKey]
	if _, err := CheckLeaf(pairOf(secret), authorities(trusted), r.Names, now); err != nil {
		return nil, 0, fmt.Errorf("checking Secret %s: %w", secret.Name, err)
	}
	r.Metrics.set(r.Use, "leaf", secret.Data[corev1.TLSCertKey])
	return trusted, externalCheck, nil
}

// errStale says that a Secret has changed since it was cached.
var errStale = errors.New("the Secret has changed")

// get returns a Secret, or one without a UID when there is none.
func (r *Rotator) get(ctx context.Context, name string) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: r.Namespace, Name: name}, secret)
	if apierrors.IsNotFound(err) {
		return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: name}, Type: corev1.SecretTypeTLS}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading Secret %s: %w", name, err)
	}
	return secret, nil
}

// write creates or updates a Secret. One that is immutable is deleted; its event leads to a new one.
func (r *Rotator) write(ctx context.Context, secret *corev1.Secret, pair Pair, bundle []byte) error {
	if ptr.Deref(secret.Immutable, false) {
		if err := r.Client.Delete(ctx, secret, client.Preconditions{UID: &secret.UID}); err != nil {
			return fmt.Errorf("deleting Secret %s, which is immutable: %w", secret.Name, err)
		}
		return errStale
	}
	r.Prepare(secret)
	secret.Data = map[string][]byte{corev1.TLSCertKey: pair.Cert, corev1.TLSPrivateKeyKey: pair.Key}
	certificate := "ca"
	if bundle != nil {
		secret.Data[corev1.ServiceAccountRootCAKey] = bundle
		certificate = "leaf"
	}
	var err error
	if secret.UID == "" {
		err = r.Client.Create(ctx, secret)
	} else {
		err = r.Client.Update(ctx, secret)
	}
	switch {
	case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err), apierrors.IsNotFound(err) && secret.UID != "":
		return errStale
	case err != nil:
		return fmt.Errorf("writing Secret %s: %w", secret.Name, err)
	}
	r.Metrics.written(r.Use, certificate)
	return nil
}

func pairOf(secret *corev1.Secret) Pair {
	return Pair{Cert: secret.Data[corev1.TLSCertKey], Key: secret.Data[corev1.TLSPrivateKeyKey]}
}

func equalPair(a, b Pair) bool { return bytes.Equal(a.Cert, b.Cert) && bytes.Equal(a.Key, b.Key) }
