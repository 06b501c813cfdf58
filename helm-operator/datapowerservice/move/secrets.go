// SPDX-License-Identifier: Apache-2.0

package move

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/service/commonmeta"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

var secretType = metav1.TypeMeta{APIVersion: "v1", Kind: v1beta3.KindSecret}

// keepSecrets finds a write or an obstacle for each generated Secret that does not have the old value yet.
func (m *Move) keepSecrets(ctx context.Context) error {
	regenerated := operating.SecretsToRegenerate(m.service.Annotations)
	for _, wanted := range foreign.GeneratedSecrets(m.service) {
		if slices.Contains(regenerated, wanted.Name) {
			m.secretNotes = append(m.secretNotes, "Secret "+wanted.Name+" does not get the value of the old gateways")
			continue
		}
		ours, err := m.readSecret(ctx, wanted.Name)
		if err != nil {
			return err
		}
		source, err := m.readSecret(ctx, m.sourceOf(wanted))
		if err != nil {
			return err
		}
		m.keepSecret(wanted, ours, source)
	}
	return nil
}

// sourceOf returns the other operator's name for a Secret, or "". The index in the path of an entry may be outdated.
func (m *Move) sourceOf(wanted v1beta3.GeneratedSecret) string {
	for _, entry := range m.service.Status.Generated {
		isSame := entry.Context.Domain == wanted.Domain && entry.Context.Alias == wanted.Alias
		isOfPeering := strings.HasPrefix(entry.Context.Path, "spec.peering")
		isOtherSecret := entry.Kind == v1beta3.KindSecret && entry.Name != wanted.Name
		if isSame && isOtherSecret && !isOfPeering {
			return entry.Name
		}
	}
	return ""
}

// readSecret returns nil if no Secret has the name.
func (m *Move) readSecret(ctx context.Context, name string) (*corev1.Secret, error) {
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return nil, nil
	}
	secret := &corev1.Secret{}
	err := m.cluster.Get(ctx, client.ObjectKey{Namespace: m.service.Namespace, Name: name}, secret)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", name, err)
	}
	secret.TypeMeta = secretType
	return secret, nil
}

// keepSecret decides about one Secret. ours has our name, and source is the one of status.generated. Both may be nil.
func (m *Move) keepSecret(wanted v1beta3.GeneratedSecret, ours, source *corev1.Secret) {
	value := valueIn(source, wanted.Key)
	deletion := fmt.Sprintf("run: kubectl delete secret %s -n %s", wanted.Name, m.service.Namespace)
	switch {
	case ours == nil && value != nil:
		m.writes = append(m.writes, Write{
			After: m.newSecret(wanted, value), Done: fmt.Sprintf("Copied Secret %s to %s.", source.Name, wanted.Name),
		})
	case ours == nil:
		m.refuseSecret(wanted, m.whyNoValue(wanted, source), fmt.Sprintf(
			"To keep the value, save it in a file, and run: kubectl create secret generic %s -n %s --from-file=%s=FILE",
			wanted.Name, m.service.Namespace, wanted.Key))
	case value != nil && !bytes.Equal(ours.Data[wanted.Key], value):
		m.refuseSecret(wanted, fmt.Sprintf("Secret %s has another value than Secret %s", wanted.Name, source.Name),
			"To keep the value of the old gateways, "+deletion)
	case value == nil && apply.IsRendered(ours):
		m.refuseSecret(wanted, "this operator has generated Secret "+wanted.Name+" before the move",
			"If the old gateways have another value, "+deletion)
	case !apply.IsRendered(ours):
		m.release(ours)
	}
}

// valueIn returns the value of a key, or else the only value, because no public record names the keys of IBM's
// Secrets. It returns nil for an empty value.
func valueIn(secret *corev1.Secret, key string) []byte {
	if secret == nil {
		return nil
	}
	value, hasKey := secret.Data[key]
	if !hasKey && len(secret.Data) == 1 {
		value = slices.Collect(maps.Values(secret.Data))[0]
	}
	if len(value) == 0 {
		return nil
	}
	return value
}

func (m *Move) whyNoValue(wanted v1beta3.GeneratedSecret, source *corev1.Secret) string {
	switch name := m.sourceOf(wanted); {
	case name == "":
		return "status.generated does not name the other operator's Secret: look for that name in your backup"
	case source == nil:
		return fmt.Sprintf("Secret %q, which status.generated names, does not exist", name)
	default:
		return fmt.Sprintf("Secret %s has neither a value for the key %s nor a single value", name, wanted.Key)
	}
}

func (m *Move) refuseSecret(wanted v1beta3.GeneratedSecret, cause, remedy string) {
	isInvalid := func(name string) bool { return len(validation.IsDNS1123Subdomain(name)) > 0 }
	regenerated := slices.DeleteFunc(operating.SecretsToRegenerate(m.service.Annotations), isInvalid)
	m.secretObstacles = append(m.secretObstacles, Obstacle{
		Cause: fmt.Sprintf("the move would change the generated %s of %s: %s", wanted.Key, wanted.Path, cause),
		Remedy: fmt.Sprintf("%s\nTo accept a new value, run: kubectl annotate --overwrite dp %s %s=%s", remedy,
			m.target(), datapower.RegenerateSecretsAnnotation, strings.Join(append(regenerated, wanted.Name), ",")),
	})
}

// newSecret returns a Secret as the operator would have generated it. The operator adds the owner reference, unless
// the Secret must outlive the service.
func (m *Move) newSecret(wanted v1beta3.GeneratedSecret, value []byte) *corev1.Secret {
	secret := &corev1.Secret{TypeMeta: secretType, Data: map[string][]byte{wanted.Key: value}}
	secret.ObjectMeta = metav1.ObjectMeta{Namespace: m.service.Namespace, Name: wanted.Name, Labels: map[string]string{
		apply.OwnerUIDLabel: string(m.service.UID), apply.NameHashLabel: datapower.ShortHash(wanted.Name),
	}}
	commonmeta.For(m.service, m.service.Spec.CommonMetadata).AddTo(secret)
	return secret
}

// release removes the service from the owners of a Secret that has our name, but not our label. The operator would
// leave that reference alone, and the Secret would be deleted with the service while the volumes stay.
func (m *Move) release(secret *corev1.Secret) {
	released := secret.DeepCopy()
	isService := func(owner metav1.OwnerReference) bool { return owner.UID == m.service.UID }
	released.OwnerReferences = slices.DeleteFunc(released.OwnerReferences, isService)
	if len(released.OwnerReferences) < len(secret.OwnerReferences) {
		done := fmt.Sprintf("Made Secret %s independent of the service.", secret.Name)
		m.writes = append(m.writes, Write{Before: secret, After: released, Done: done})
	}
}
