// SPDX-License-Identifier: Apache-2.0

// Package observed defines the field status.observedVersions of a DataPowerService. The helm-operator writes the field,
// and rollout status compares the field with the cluster.
//
// An input has a key such as "Secret/shop-admin". Its value is the resourceVersion, which says nothing about the
// content, or "" for an optional input that does not exist. An operating annotation has its own key, and a hash of its
// value.
package observed

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// MaxInputs is the number of inputs that the status lists at most.
const MaxInputs = 1000

// digestKey has the first part of status.deployedRelease.inventoryDigest, which covers the inputs.
const digestKey = "inputs"

// Versions is the value of status.observedVersions.
type Versions map[string]string

// Input is a Secret or a ConfigMap in the namespace of the service.
type Input struct{ Kind, Name string }

// Key returns the key of the input in [Versions].
func (i Input) Key() string { return i.Kind + "/" + i.Name }

// Version reads the present version of the input. It asks only for the metadata.
func (i Input) Version(ctx context.Context, from client.Reader, namespace string) (string, error) {
	object := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: i.Kind}}
	err := from.Get(ctx, client.ObjectKey{Namespace: namespace, Name: i.Name}, object)
	if client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("read the metadata of %s %s: %w", i.Kind, i.Name, err)
	}
	return object.ResourceVersion, nil
}

// Inputs returns the listed inputs in a fixed order.
func (v Versions) Inputs() []Input {
	var inputs []Input
	for _, key := range slices.Sorted(maps.Keys(v)) {
		kind, name, _ := strings.Cut(key, "/")
		if kind == v1beta3.KindSecret || kind == v1beta3.KindConfigMap {
			inputs = append(inputs, Input{Kind: kind, Name: name})
		}
	}
	return inputs
}

// SetAnnotations notes the present values of some annotations.
func (v Versions) SetAnnotations(annotations map[string]string, keys ...string) {
	for _, key := range keys {
		delete(v, key)
		if annotations[key] != "" {
			v[key] = datapower.ShortHash(annotations[key])
		}
	}
}

// ChangedAnnotation returns the key of an operating annotation that was set, edited or removed since, or "".
func (v Versions) ChangedAnnotation(annotations map[string]string) string {
	present := Versions{}
	present.SetAnnotations(annotations, operating.Keys...)
	for _, key := range operating.Keys {
		if present[key] != v[key] {
			return key
		}
	}
	return ""
}

// SetDigest notes the digest of the inputs that were deployed with these versions.
func (v Versions) SetDigest(inputs string) { v[digestKey] = inputs }

// Describes reports whether the versions belong to a deployment. After a downgrade, the older operator goes on
// deploying, but leaves the versions as they are.
func (v Versions) Describes(release *v1beta3.DeployedRelease) bool {
	return len(v) > 0 && (release == nil || strings.HasPrefix(release.InventoryDigest, v[digestKey]))
}
