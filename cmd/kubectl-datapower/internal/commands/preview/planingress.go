// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// hostSecret is the TLS Secret of one Ingress. Several Ingresses can have one host, usually with different classes.
type hostSecret struct {
	host, class, name string
	// isIssued is true if cert-manager creates the Secret after the Ingress.
	isIssued bool
}

// predecessorsIn returns the names of the earlier Secrets that have served the same clients.
func (s hostSecret) predecessorsIn(earlier []hostSecret) (names []string) {
	for _, other := range earlier {
		if other.host == s.host && other.class == s.class {
			names = append(names, other.name)
		}
	}
	return names
}

// withMissingIngressSecrets corrects a forecast for each TLS Secret that the change gives to a host, and that neither
// the files nor the cluster have. That is an outage if the host loses an existing Secret, and a note otherwise.
func (p planner) withMissingIngressSecrets(
	ctx context.Context, c Change, final datapowerservice.Forecast,
) datapowerservice.Forecast {
	namespace := c.resource.GetNamespace()
	before := hostSecretsOf(cmp.Or(p.installed, p.Chart), c.live)
	isPresent := func(name string) bool {
		exists, _ := p.findIngressSecret(ctx, namespace, name)
		return exists
	}
	for _, next := range hostSecretsOf(p.Chart, c.resource) {
		previous := next.predecessorsIn(before)
		isInFiles := p.filesByKey[fileKey{v1beta3.KindSecret, namespace, next.name}] != nil
		if slices.Contains(previous, next.name) || isInFiles {
			continue
		}
		if exists, isKnown := p.findIngressSecret(ctx, namespace, next.name); exists || !isKnown {
			continue
		}
		note := fmt.Sprintf("HTTPS to host %s fails until Secret %q exists", next.host, next.name)
		if !slices.Contains(final.Notes, note) {
			final.Notes = append(final.Notes, note)
		}
		wouldServe := final.Gateways > 0 && !isAtLeast(final.Effect, forecast.Outage)
		if next.isIssued || !wouldServe {
			continue
		}
		if slices.ContainsFunc(previous, isPresent) {
			final.Effect = forecast.Outage
		}
	}
	return final
}

// findIngressSecret looks for a Secret in the cluster. If the Secret cannot be read, the plan gets a remark.
func (p planner) findIngressSecret(ctx context.Context, namespace, name string) (exists, isKnown bool) {
	key := client.ObjectKey{Namespace: namespace, Name: name}
	secret := &metav1.PartialObjectMetadata{}
	secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(v1beta3.KindSecret))
	err := p.Client.Get(ctx, key, secret)
	if client.IgnoreNotFound(err) != nil {
		p.remarks.skip("whether Secret %s of an Ingress exists, because it cannot be read", key)
		return false, false
	}
	return err == nil, true
}

// hostSecretsOf returns the TLS Secrets in the effective spec of a service. The service may be nil.
func hostSecretsOf(values *chart.Chart, stored *unstructured.Unstructured) (secrets []hostSecret) {
	if stored == nil {
		return nil
	}
	service, err := values.Decode(stored)
	if err != nil {
		return nil // The forecast has this error.
	}
	common := ptr.Deref(service.Spec.CommonMetadata, v1beta3.CommonMetadata{})
	for _, port := range ptr.Deref(service.Spec.Expose, v1beta3.Expose{}).Ports {
		if ingress := port.Ingress; ingress != nil && ingress.TLSSecret != "" {
			isIssued := asksCertManager(ingress.Annotations) || asksCertManager(common.Annotations)
			secrets = append(secrets, hostSecret{
				host: ingress.Host, class: ingress.ClassName, name: ingress.TLSSecret, isIssued: isIssued,
			})
		}
	}
	return secrets
}

// asksCertManager reports whether the annotations of an Ingress have one of cert-manager.
func asksCertManager(annotations map[string]string) bool {
	for key := range annotations {
		if strings.HasPrefix(key, "cert-manager.io/") {
			return true
		}
	}
	return annotations["kubernetes.io/tls-acme"] == "true"
}
