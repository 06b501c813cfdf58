// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/routes"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// ReferencedKinds are the kinds of objects that a DataPowerService may refer to.
var ReferencedKinds = []schema.GroupVersionKind{
	corev1.SchemeGroupVersion.WithKind("Secret"), corev1.SchemeGroupVersion.WithKind("ConfigMap"),
}

func (*serviceKind) ReferencedKinds() []schema.GroupVersionKind { return ReferencedKinds }

func (k *serviceKind) References(cr *unstructured.Unstructured) ([]kind.Reference, error) {
	return References(k.source.config, cr)
}

// References lists the Secrets and ConfigMaps whose change reconciles a service.
func References(site *config.Service, cr *unstructured.Unstructured) ([]kind.Reference, error) {
	svc, err := services{config: site}.Effective(withoutStatus(cr))
	if err != nil {
		return nil, err
	}
	var refs []kind.Reference
	for _, ref := range v1beta3.References(svc) {
		refs = append(refs, assembly.Reference(ref.Kind, ref.Name))
	}
	for _, g := range v1beta3.GeneratedSecrets(svc) {
		refs = append(refs, assembly.Reference("Secret", g.Name))
	}
	for _, port := range ptr.Deref(svc.Spec.Expose, v1beta3.Expose{}).Ports {
		if port.Ingress != nil && port.Ingress.TLSSecret != "" { // The status warns while this Secret is missing.
			refs = append(refs, assembly.Reference("Secret", port.Ingress.TLSSecret))
		}
	}
	for _, name := range svc.Spec.ImagePullSecrets { // The status also warns while a pull Secret is missing.
		refs = append(refs, assembly.Reference("Secret", name))
	}
	refs = append(refs, assembly.Reference("ConfigMap", revision.RecordName(cr.GetName())))
	return append(refs, assembly.Reference("Secret", assembly.HashKeyOf(cr.GetName()).Name)), nil
}

// RequiredKinds lists the routes and the VerticalPodAutoscaler. All other kinds are built into Kubernetes or installed
// with the operator.
func (k *serviceKind) RequiredKinds(cr *unstructured.Unstructured) ([]kind.RequiredKind, error) {
	svc, err := k.source.decode(withoutStatus(cr))
	if err != nil {
		return nil, err
	}
	required := routes.RequiredKinds(svc)
	if svc.Spec.PodAutoScaling == nil || svc.Spec.PodAutoScaling.Method != "VPA" {
		return required, nil
	}
	return append(required, kind.RequiredKind{
		GroupKind: schema.GroupKind{Group: "autoscaling.k8s.io", Kind: "VerticalPodAutoscaler"},
		Versions:  []string{"v1"},
		CRD:       "verticalpodautoscalers.autoscaling.k8s.io",
	}), nil
}

// Generated lists the Secrets of the spec, and the hash key. Data on a volume can be read only with the passphrase that
// encrypted them, so generated passphrases and passwords are kept as long as the volumes.
func (k *serviceKind) Generated(cr *unstructured.Unstructured) ([]kind.GeneratedSecret, error) {
	svc, err := k.source.decode(withoutStatus(cr))
	if err != nil {
		return nil, err
	}
	if err := assembly.CheckCount(svc); err != nil {
		return nil, err
	}
	ofSpec := v1beta3.GeneratedSecrets(svc)
	outlives := false
	if len(ofSpec) > 0 {
		if outlives, err = k.claims.Outlives(cr); err != nil {
			return nil, err
		}
	}
	var secrets []kind.GeneratedSecret
	for _, g := range ofSpec {
		secrets = append(secrets, kind.GeneratedSecret{
			Name: g.Name, Key: g.Key, Outlives: outlives, Certificate: g.Key == corev1.TLSPrivateKeyKey,
		})
	}
	return append(secrets, assembly.HashKeyOf(cr.GetName())), nil
}

// withoutStatus saves the decoding of the status, which is larger than most specs. The result shares all other fields.
func withoutStatus(cr *unstructured.Unstructured) *unstructured.Unstructured {
	fields := maps.Clone(cr.Object)
	delete(fields, "status")
	return &unstructured.Unstructured{Object: fields}
}
