package apply

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Compact reduces the memory of an object's metadata. It replaces the managed fields by one digest of all writes except
// those to the status, and large annotations by another digest. A second call changes nothing, because informers may
// transform an object twice.
func Compact(m *metav1.PartialObjectMetadata) {
	compactAnnotations(m)
	if m.Generation != 0 {
		m.ManagedFields = nil // the fingerprint uses the generation instead
	}
	if len(m.ManagedFields) == 0 || isCompact(m) {
		return
	}
	h := sha256.New()
	for _, mf := range m.ManagedFields {
		if mf.Subresource == "status" || mf.FieldsV1 == nil {
			continue
		}
		fmt.Fprintf(h, "%q %q %q ", mf.Manager, mf.Operation, mf.Subresource)
		h.Write(canonical(mf.FieldsV1.GetRawBytes()))
		if mf.Time != nil {
			fmt.Fprintf(h, " %d", mf.Time.Unix())
		}
	}
	digest := hex.EncodeToString(h.Sum(nil)[:8])
	m.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: digest, Time: WithoutAddressSince(m)}}
}

// WithoutAddressSince returns the time of the last write to a Service whose status has no address of a load balancer,
// or else nil. The managed fields show both facts, and [Compact] keeps the result.
func WithoutAddressSince(m *metav1.PartialObjectMetadata) (since *metav1.Time) {
	for _, mf := range m.ManagedFields {
		isStatus := mf.Subresource == "status" && mf.FieldsV1 != nil
		if isStatus && bytes.Contains(mf.FieldsV1.GetRawBytes(), []byte(`"f:ingress"`)) {
			return nil
		} else if !isStatus && (since == nil || since.Before(mf.Time)) {
			since = mf.Time
		}
	}
	return since
}

// maxAnnotations bounds the annotations that are cached for an object, in bytes. Any user who may write an object can
// give it the owner's label and 256 KiB of annotations.
const maxAnnotations = 8 << 10

// compactedAnnotation holds the digest of the removed annotations.
const compactedAnnotation = "helm.sdk.operatorframework.io/annotations-digest"

func compactAnnotations(m *metav1.PartialObjectMetadata) {
	size := 0
	for key, value := range m.Annotations {
		size += len(key) + len(value)
	}
	if size <= maxAnnotations {
		return
	}
	h := sha256.New()
	for _, key := range slices.Sorted(maps.Keys(m.Annotations)) {
		fmt.Fprintf(h, "%q %q\n", key, m.Annotations[key])
	}
	m.Annotations = map[string]string{compactedAnnotation: hex.EncodeToString(h.Sum(nil)[:16])}
}

func isCompact(m *metav1.PartialObjectMetadata) bool {
	return len(m.ManagedFields) == 1 && m.ManagedFields[0].FieldsV1 == nil
}

// canonical sorts the keys of JSON, because the API server may send managed fields in different orders.
func canonical(data []byte) []byte {
	var v any
	if json.Unmarshal(data, &v) != nil {
		return data
	}
	sorted, err := json.Marshal(v)
	if err != nil {
		return data
	}
	return sorted
}

// Fingerprint returns a digest of compact metadata. It changes whenever a field changes that a chart can render, and
// not with the status. It uses the generation if the kind has one, else the managed fields, and the resourceVersion
// only for objects without either.
func Fingerprint(m *metav1.PartialObjectMetadata) string {
	version := "r" + m.ResourceVersion
	switch {
	case m.Generation != 0:
		version = fmt.Sprintf("g%d", m.Generation)
	case isCompact(m):
		version = "w" + m.ManagedFields[0].Manager
	}
	meta, err := json.Marshal(struct {
		Labels, Annotations map[string]string
		Owners              []metav1.OwnerReference
		Finalizers          []string
		Deleting            bool
	}{m.Labels, m.Annotations, m.OwnerReferences, m.Finalizers, m.DeletionTimestamp != nil})
	if err != nil { // strings and bools always marshal
		return m.ResourceVersion
	}
	sum := sha256.Sum256(meta)
	return string(m.UID) + "/" + version + "/" + hex.EncodeToString(sum[:8])
}
