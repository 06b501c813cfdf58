// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// HashKeyOf returns the generated Secret with the key for the hashes of a service. It belongs to the service: with a
// key of the operator's own, a new installation of the operator would restart all gateways.
func HashKeyOf(service string) kind.GeneratedSecret {
	return kind.GeneratedSecret{Name: revision.HashKeyName(service), Key: "key"}
}

// SealKey returns the key with which the operator seals the objects of a service. It is empty until the operator has
// generated the service's hash key.
func SealKey(ctx context.Context, cr metav1.Object, cluster kind.Cluster) (string, error) {
	content, err := cluster.Content(ctx, Reference("Secret", HashKeyOf(cr.GetName()).Name), cr.GetNamespace())
	if content == nil {
		return "", err
	}
	return content.Hash, nil
}

// keyed hides contents. Pods carry the hashes as annotations, and a user who may read pods but no Secrets must not see
// that two services share a password, or test passwords until one fits.
func keyed(key, hash string) string {
	sum := hmac.New(sha256.New, []byte(key))
	sum.Write([]byte(hash))
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// Reference names a Secret or a ConfigMap.
func Reference(kindName, name string) kind.Reference {
	return kind.Reference{GroupVersionKind: corev1.SchemeGroupVersion.WithKind(kindName), Name: name}
}

// Hasher returns the keyed hash function for a key.
func Hasher(key string) func(string) string {
	return func(text string) string { return keyed(key, text) }
}
