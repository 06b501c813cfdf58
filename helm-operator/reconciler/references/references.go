// Package references reads the objects that a custom resource refers to (Secrets, ConfigMaps and others), and hashes the
// content of an object when it changes.
package references

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Reader reads the objects that one custom resource refers to. It remembers the content of each version.
type Reader struct {
	cache    client.Reader
	live     client.Reader
	contents map[kind.Reference]*kind.Content
	// rememberedKeys is the number of keys that contents describe.
	rememberedKeys int
	// data are those that Content read since the last Release, held is their size.
	data map[kind.Reference]map[string][]byte
	held int
}

var _ kind.Cluster = (*Reader)(nil)

// NewReader returns a Reader that reads metadata from cache and content from live.
func NewReader(cache, live client.Reader) *Reader {
	return &Reader{cache: cache, live: live, contents: map[kind.Reference]*kind.Content{}}
}

// Keep forgets all objects except these.
func (r *Reader) Keep(refs []kind.Reference) {
	kept := sets.New(refs...)
	for ref := range r.contents {
		if !kept.Has(ref) {
			r.forget(ref)
		}
	}
}

// Content implements [kind.Cluster]. It reads an object only if its resourceVersion is new.
func (r *Reader) Content(ctx context.Context, ref kind.Reference, namespace string) (*kind.Content, error) {
	m, err := r.Metadata(ctx, ref, namespace)
	if err != nil {
		return nil, err
	}
	if known := r.contents[ref]; known != nil {
		_, isOfThisReconcile := r.data[ref]
		if (m != nil && known.Version == VersionOf(m)) || (m == nil && isOfThisReconcile) {
			return known, nil
		}
	}
	// An object that is missing in the cache may have been created just now.
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(ref.GroupVersionKind)
	if found, err := get(ctx, r.live, ref, namespace, u); !found {
		return nil, err
	}
	return r.remember(ref, u)
}

// Created remembers a Secret that the caller has just created, so that this reconcile does not read it back.
func (r *Reader) Created(secret *corev1.Secret) error {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(secret)
	if err != nil {
		return fmt.Errorf("encode Secret %s: %w", secret.Name, err)
	}
	u := &unstructured.Unstructured{Object: fields}
	u.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	_, err = r.remember(kind.Reference{GroupVersionKind: u.GroupVersionKind(), Name: secret.Name}, u)
	return err
}

// remember describes an object, and holds its data until [Reader.Release].
func (r *Reader) remember(ref kind.Reference, u *unstructured.Unstructured) (*kind.Content, error) {
	hash, err := contentHash(u)
	if err != nil {
		return nil, err
	}
	data, size, err := dataOf(u)
	if err != nil {
		return nil, err
	}
	r.hold(ref, data, size)
	fresh := &kind.Content{Version: VersionOf(u), Hash: hash, Size: size, Keys: len(data)}
	if seal := u.GetAnnotations()[revision.SealAnnotation]; len(seal) == hex.EncodedLen(sha256.Size) {
		fresh.Seal = seal
	}
	r.forget(ref)
	if r.rememberedKeys+fresh.Keys <= maxRememberedKeys {
		fresh.KeyNames = sets.KeySet(data)
		r.rememberedKeys += fresh.Keys
	}
	r.contents[ref] = fresh
	return fresh, nil
}

// maxRememberedKeys bounds the memory that a Reader keeps between reconciles.
const maxRememberedKeys = 2000

func (r *Reader) forget(ref kind.Reference) {
	if known, found := r.contents[ref]; found {
		r.rememberedKeys -= len(known.KeyNames)
		delete(r.contents, ref)
	}
}

// VersionOf returns the [kind.Content.Version] of an object.
func VersionOf(o metav1.Object) string { return string(o.GetUID()) + "/" + o.GetResourceVersion() }

// contentHash covers data and binaryData. It ignores metadata, so that a label on a Secret restarts no pod.
func contentHash(u *unstructured.Unstructured) (string, error) {
	data, err := json.Marshal([]any{u.Object["data"], u.Object["binaryData"]})
	if err != nil {
		return "", fmt.Errorf("hash %s %s: %w", u.GetKind(), u.GetName(), err)
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:]), nil
}

// Get implements [kind.Cluster].
func (r *Reader) Get(ctx context.Context, ref kind.Reference, namespace string) (*unstructured.Unstructured, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(ref.GroupVersionKind)
	if found, err := get(ctx, r.cache, ref, namespace, u); !found {
		return nil, err
	}
	return u, nil
}

// List implements [kind.Cluster].
func (r *Reader) List(ctx context.Context, kind schema.GroupVersionKind, namespace string) ([]unstructured.Unstructured, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind)
	if err := r.cache.List(ctx, list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
	}
	return list.Items, nil
}

// Metadata returns the cached metadata of an object, without annotations, and nil when it does not exist.
func (r *Reader) Metadata(
	ctx context.Context, ref kind.Reference, namespace string,
) (*metav1.PartialObjectMetadata, error) {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(ref.GroupVersionKind)
	if found, err := get(ctx, r.cache, ref, namespace, m); !found {
		return nil, err
	}
	return m, nil
}

// get reads an object. It returns false when the object does not exist.
func get(
	ctx context.Context, from client.Reader, ref kind.Reference, namespace string, object client.Object,
) (bool, error) {
	err := from.Get(ctx, types.NamespacedName{Namespace: namespace, Name: ref.Name}, object)
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("read %s %s: %w", ref.Kind, ref.Name, err)
	}
	return true, nil
}
