package status

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// maxSecretTypes is the number of Secrets whose type is remembered.
const maxSecretTypes = 10_000

// secretTypes remembers the types of Secrets by UID. A type never changes, and the cache has only metadata.
type secretTypes struct {
	once  sync.Once
	known *lru.Cache
}

// ingressWarnings names the TLS Secrets of spec.expose that an ingress controller cannot use. They stop no gateway, and
// cert-manager creates them only after the Ingress.
func (r *Reporter) ingressWarnings(ctx context.Context, service *v1beta3.DataPowerService) ([]string, error) {
	if service.Spec.Expose == nil {
		return nil, nil
	}
	var warnings []string
	for at, port := range service.Spec.Expose.Ports {
		if port.Ingress == nil || port.Ingress.TLSSecret == "" {
			continue
		}
		subject := fmt.Sprintf("Secret %q (spec.expose.ports[%d].ingress.tlsSecret)", port.Ingress.TLSSecret, at)
		const remedy = "so the Ingress may not serve its host: create it with kubectl create secret tls"
		switch found, err := r.secretType(ctx, client.ObjectKey{Namespace: service.Namespace, Name: port.Ingress.TLSSecret}); {
		case apierrors.IsNotFound(err):
			warnings = append(warnings, subject+" does not exist, "+remedy)
		case err != nil:
			return nil, fmt.Errorf("read %s: %w", subject, err)
		case found != corev1.SecretTypeTLS:
			warnings = append(warnings, fmt.Sprintf("%s is not of type %s, %s", subject, corev1.SecretTypeTLS, remedy))
		}
	}
	return warnings, nil
}

func (r *Reporter) secretType(ctx context.Context, key client.ObjectKey) (corev1.SecretType, error) {
	metadata := &metav1.PartialObjectMetadata{}
	metadata.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(v1beta3.KindSecret))
	if err := r.Cached.Get(ctx, key, metadata); err != nil {
		return "", err
	}
	r.secretTypes.once.Do(func() { r.secretTypes.known = lru.New(maxSecretTypes) })
	remembered, _ := r.secretTypes.known.Get(metadata.UID)
	if found, known := remembered.(corev1.SecretType); known {
		return found, nil
	}
	secret := &corev1.Secret{}
	if err := r.Live.Get(ctx, key, secret); err != nil {
		return "", err
	}
	found := corev1.SecretTypeOpaque // for all others: users choose the text, and its length
	if secret.Type == corev1.SecretTypeTLS {
		found = corev1.SecretTypeTLS
	}
	r.secretTypes.known.Add(secret.UID, found)
	return found, nil
}

// addressPatience is how long a load balancer may lack its address after the last change of its Service.
const addressPatience = time.Minute

func serviceMetadata() *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Service"}}
}

// addressWarning reports a load balancer without an address. It sends no request. The second result is the time until
// the warning can change without an event, or 0.
func (r *Reporter) addressWarning(ctx context.Context, svc *v1beta3.DataPowerService) (string, time.Duration, error) {
	if svc.Spec.Expose == nil || svc.Spec.Expose.Type != corev1.ServiceTypeLoadBalancer || !deployedAsIs(svc) {
		return "", 0, nil
	}
	cached := serviceMetadata()
	err := r.Cached.Get(ctx, client.ObjectKeyFromObject(svc), cached)
	since := apply.WithoutAddressSince(cached)
	if since == nil {
		return "", 0, client.IgnoreNotFound(err)
	} else if wait := addressPatience - r.Clock.Since(since.Time); wait > 0 {
		return "", wait, nil
	}
	return "the load balancer has no address: see kubectl describe service " + svc.Name, 0, nil
}
