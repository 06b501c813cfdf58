// SPDX-License-Identifier: Apache-2.0

package move

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// After returns a reader that shows the cluster with the new Secrets and the marks of the PVCs.
func (m *Move) After() client.Reader { return afterWrites{m.cluster, m.writes} }

type afterWrites struct {
	client.Reader
	writes []Write
}

// Get implements [client.Reader].
func (a afterWrites) Get(ctx context.Context, key client.ObjectKey, into client.Object, o ...client.GetOption) error {
	written := a.written(into.GetObjectKind().GroupVersionKind().Kind, key.Name)
	if written == nil {
		return a.Reader.Get(ctx, key, into, o...)
	}
	encoded, err := json.Marshal(written)
	if err != nil {
		return fmt.Errorf("encode %s: %w", key, err)
	}
	return json.Unmarshal(encoded, into)
}

// List implements [client.Reader]. Only labels differ from the live list.
func (a afterWrites) List(ctx context.Context, into client.ObjectList, opts ...client.ListOption) error {
	_, isTyped := into.(*corev1.PersistentVolumeClaimList)
	hasClaims := isTyped || strings.TrimSuffix(into.GetObjectKind().GroupVersionKind().Kind, "List") == claimKind
	if err := a.Reader.List(ctx, into, opts...); err != nil || !hasClaims {
		return err
	}
	items, err := meta.ExtractList(into.DeepCopyObject()) // The live items may be shared.
	if err != nil {
		return fmt.Errorf("list the PVCs: %w", err)
	}
	for _, item := range items {
		a.relabel(item)
	}
	return meta.SetList(into, items)
}

func (a afterWrites) relabel(item runtime.Object) {
	if claim, isObject := item.(metav1.Object); isObject {
		if written := a.written(claimKind, claim.GetName()); written != nil {
			claim.SetLabels(written.GetLabels())
		}
	}
}

func (a afterWrites) written(kind, name string) client.Object {
	for _, write := range a.writes {
		if write.After.GetObjectKind().GroupVersionKind().Kind == kind && write.After.GetName() == name {
			return write.After
		}
	}
	return nil
}
