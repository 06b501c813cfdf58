// SPDX-License-Identifier: Apache-2.0

// Package ownership lets a team's files win over the cluster. An apply removes only the fields that its own field
// manager has set. So [HandOver] gives the fields of an undo to that manager, and [Leftovers] names the fields that no
// apply will remove.
package ownership

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
)

// errInvalidAnnotation replaces the library's error, which may quote the object.
var errInvalidAnnotation = errors.New("the annotation " + corev1.LastAppliedConfigAnnotation +
	" is invalid: repair that annotation with kubectl apply set-last-applied")

// conflictRetries outlasts the writes of the status with which the operator reacts to an undo.
var conflictRetries = wait.Backoff{Steps: 30, Duration: 20 * time.Millisecond, Jitter: 1}

// HandOver gives the fields that rollout undo has written to the tool that deploys an object. It changes no content, so
// it starts no rollout. It does nothing for a tool such as Helm 3, which compares its own copies of the files.
func HandOver(ctx context.Context, objects client.Client, object *unstructured.Unstructured, to dryrun.Method) error {
	if to.Strategy == dryrun.OwnedFields {
		return nil
	}
	err := retry.RetryOnConflict(conflictRetries, func() error {
		live := object.DeepCopy()
		if err := objects.Get(ctx, client.ObjectKeyFromObject(object), live); err != nil {
			return err
		}
		after, err := handedOver(live, to)
		if err != nil {
			return err
		}
		// The writer becomes the manager of a changed annotation, and kubectl takes that manager for the deployer.
		writer := client.FieldOwner(to.FieldManager())
		patch := client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{})
		return objects.Patch(ctx, after, patch, writer)
	})
	if err != nil {
		return fmt.Errorf("hand %s %s to the field manager %s: %w",
			object.GetKind(), object.GetName(), to.FieldManager(), err)
	}
	return nil
}

// handedOver returns a copy of an object in which a tool has the fields of the undo.
func handedOver(live *unstructured.Unstructured, to dryrun.Method) (*unstructured.Unstructured, error) {
	after := live.DeepCopy()
	after.SetManagedFields(withRestoredFields(live, to))
	applied := live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]
	if applied == "" && to.Strategy == dryrun.ServerSide {
		return after, nil
	}
	// A ConfigMap that the undo has created again has no annotation yet.
	empty := fmt.Sprintf(`{"apiVersion":%q,"kind":%q}`, live.GetAPIVersion(), live.GetKind())
	merged, err := jsonpatch.MergePatch([]byte(cmp.Or(applied, empty)), restoredContent(live))
	if err != nil {
		return nil, errInvalidAnnotation
	}
	err = unstructured.SetNestedField(after.Object, string(merged)+"\n",
		"metadata", "annotations", corev1.LastAppliedConfigAnnotation)
	return after, err
}

// withRestoredFields moves the fields of the undo's entry to the entry of a tool.
func withRestoredFields(live *unstructured.Unstructured, to dryrun.Method) []metav1.ManagedFieldsEntry {
	entries := live.GetManagedFields()
	from := indexOf(entries, datapower.UndoFieldManager, metav1.ManagedFieldsOperationUpdate)
	if from < 0 {
		return entries
	}
	operation := metav1.ManagedFieldsOperationUpdate
	if to.Strategy == dryrun.ServerSide {
		operation = metav1.ManagedFieldsOperationApply
	}
	restored := fieldsOf(entries[from])
	entries[from] = withFields(entries[from], fieldpath.NewSet()) // The API server drops an empty entry.

	if at := indexOf(entries, to.FieldManager(), operation); at >= 0 {
		entries[at] = withFields(entries[at], fieldsOf(entries[at]).Union(restored))
		return entries
	}
	added := withFields(entries[from], restored)
	added.Manager = to.FieldManager()
	added.Operation = operation
	return append(entries, added)
}

// restoredContent returns the fields of the undo as JSON. The values of a ConfigMap are left out, because kubectl needs
// only the keys, and the values could exceed the size of an annotation.
func restoredContent(live *unstructured.Unstructured) []byte {
	restored := dryrun.OwnedBy(datapower.UndoFieldManager, live.DeepCopy())
	for _, field := range []string{"data", "binaryData"} {
		values, _ := restored[field].(map[string]any)
		for key := range values {
			values[key] = ""
		}
	}
	text, _ := json.Marshal(restored) // The object was JSON before.
	return text
}

func indexOf(entries []metav1.ManagedFieldsEntry, manager string, operation metav1.ManagedFieldsOperationType) int {
	return slices.IndexFunc(entries, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == manager && entry.Operation == operation && entry.Subresource == ""
	})
}

func fieldsOf(entry metav1.ManagedFieldsEntry) *fieldpath.Set {
	fields := fieldpath.NewSet()
	if entry.FieldsV1 != nil {
		_ = fields.FromJSON(entry.FieldsV1.GetRawReader()) // The API server stores only valid entries.
	}
	return fields
}

func withFields(entry metav1.ManagedFieldsEntry, fields *fieldpath.Set) metav1.ManagedFieldsEntry {
	text, _ := fields.ToJSON() // The set was JSON before.
	entry.FieldsV1 = metav1.NewFieldsV1(string(text))
	return entry
}
