package references

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// maxHeld bounds the data that a Reader holds between Content and Data, in bytes. Further objects are read twice.
const maxHeld = 4 << 20

var errChanged = errors.New("it changed while it was read")

// Data implements [kind.Cluster].
func (r *Reader) Data(ctx context.Context, ref kind.Reference, namespace string) (map[string][]byte, error) {
	if data, held := r.data[ref]; held {
		return data, nil
	}
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(ref.GroupVersionKind)
	found, err := get(ctx, r.live, ref, namespace, u)
	if err != nil {
		return nil, err
	}
	if known := r.contents[ref]; !found || known == nil || known.Version != VersionOf(u) {
		r.forget(ref)
		return nil, apierrors.NewConflict(schema.GroupResource{Resource: ref.Kind}, ref.Name, errChanged)
	}
	data, _, err := dataOf(u)
	return data, err
}

// Release drops all data. Only their hashes outlast a reconcile.
func (r *Reader) Release() { r.data, r.held = nil, 0 }

func (r *Reader) hold(ref kind.Reference, data map[string][]byte, size int) {
	delete(r.data, ref)
	if r.held+size > maxHeld {
		return
	}
	if r.data == nil {
		r.data = map[kind.Reference]map[string][]byte{}
	}
	r.data[ref], r.held = data, r.held+size
}

// dataOf decodes the data of a Secret or ConfigMap.
func dataOf(u *unstructured.Unstructured) (data map[string][]byte, size int, err error) {
	data = map[string][]byte{}
	for _, field := range []string{"data", "binaryData"} {
		entries, _ := u.Object[field].(map[string]any)
		for key, entry := range entries {
			text, _ := entry.(string) // an empty value may be null
			if field == "data" && u.GetKind() != "Secret" {
				data[key] = []byte(text)
			} else if data[key], err = base64.StdEncoding.DecodeString(text); err != nil {
				return nil, 0, fmt.Errorf("decode key %s of %s %s: %w", key, u.GetKind(), u.GetName(), err)
			}
			size += len(key) + len(data[key])
		}
	}
	return data, size, nil
}
