// SPDX-License-Identifier: Apache-2.0

// Package commonmeta puts the labels and annotations of spec.commonMetadata on objects. All functions are pure.
//
// Each such object also gets a label and an annotation with the name [Key]. The label is a digest of the metadata, so a
// cache without annotations shows which objects are outdated. The annotation lists the added keys, so a later change
// removes these keys and no others. The chart writes the same two entries in _metadata.tpl.
package commonmeta

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Key is the name of the label with the digest, and of the annotation with the added keys.
const Key = "datapower.ibm.com/common-metadata"

// Metadata is the common metadata of one service. The zero value removes the common metadata from an object.
type Metadata struct {
	// The fields are in alphabetical order, so that the chart computes the same digest.
	Annotations map[string]string `json:"annotations,omitempty"`
	Labels      map[string]string `json:"labels,omitempty"`
}

// addedKeys is the content of the annotation [Key].
type addedKeys struct {
	Annotations []string `json:"annotations,omitempty"`
	Labels      []string `json:"labels,omitempty"`
}

// For returns the metadata for the objects of a service. spec may be nil.
//
// A standard label of the operator gets the operator's value, even on objects that otherwise lack that label. With the
// user's value of app.kubernetes.io/instance, Argo CD could take a PVC for its own, and prune it.
func For(service metav1.Object, spec *v1beta3.CommonMetadata) Metadata {
	if spec == nil {
		return Metadata{}
	}
	m := Metadata{Annotations: spec.Annotations, Labels: maps.Clone(spec.Labels)}
	for key, value := range datapower.Labels(service.GetNamespace(), service.GetName()) {
		if _, isSet := m.Labels[key]; isSet {
			m.Labels[key] = value
		}
	}
	return m
}

// On returns the common metadata that an object has. The object must have been read with its annotations.
func On(object metav1.Object) Metadata {
	added := addedTo(object)
	return Metadata{
		Annotations: pick(object.GetAnnotations(), added.Annotations), Labels: pick(object.GetLabels(), added.Labels),
	}
}

func pick(all map[string]string, keys []string) map[string]string {
	picked := map[string]string{}
	for _, key := range keys {
		if value, isSet := all[key]; isSet {
			picked[key] = value
		}
	}
	return picked
}

// addedTo returns the keys that an object has got from common metadata. A damaged annotation names no keys.
func addedTo(object metav1.Object) addedKeys {
	var added addedKeys
	if json.Unmarshal([]byte(object.GetAnnotations()[Key]), &added) != nil {
		return addedKeys{}
	}
	added.Annotations = slices.DeleteFunc(added.Annotations, operatorKeys.MatchString)
	added.Labels = slices.DeleteFunc(added.Labels, operatorKeys.MatchString)
	return added
}

// Digest returns the value of the label [Key]. It is empty if the metadata is empty.
func (m Metadata) Digest() string {
	if len(m.Annotations)+len(m.Labels) == 0 {
		return ""
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(encode(m)))
}

// AddTo replaces the common metadata of an object that the operator is about to write. The object's own keys win.
func (m Metadata) AddTo(object metav1.Object) { m.write(object, false) }

// Update replaces the common metadata of an existing object. The metadata wins over values that others have set.
// A key that others have set to the same value stays theirs.
func (m Metadata) Update(object metav1.Object) { m.write(object, true) }

func (m Metadata) write(object metav1.Object, overwrites bool) {
	digest := m.Digest()
	if _, isLabeled := object.GetLabels()[Key]; digest == "" && !isLabeled {
		return
	}
	added := addedTo(object)
	var annotations, labels map[string]string
	annotations, added.Annotations = merge(object.GetAnnotations(), added.Annotations, m.Annotations, overwrites)
	labels, added.Labels = merge(object.GetLabels(), added.Labels, m.Labels, overwrites)
	if digest != "" {
		annotations[Key], labels[Key] = string(encode(added)), digest
	}
	object.SetAnnotations(annotations)
	object.SetLabels(labels)
}

// merge returns a copy of present in which the common entries replace the former ones, and the keys that it has added.
func merge(
	present map[string]string, former []string, common map[string]string, overwrites bool,
) (merged map[string]string, added []string) {
	merged = map[string]string{}
	for key, value := range present {
		if key != Key && !slices.Contains(former, key) {
			merged[key] = value
		}
	}
	for _, key := range slices.Sorted(maps.Keys(common)) {
		if value, isSet := merged[key]; !isSet || (overwrites && value != common[key]) {
			merged[key], added = common[key], append(added, key)
		}
	}
	return merged, added
}

func encode(value any) []byte {
	data, _ := json.Marshal(value) // Maps and lists of strings have no errors.
	return data
}
