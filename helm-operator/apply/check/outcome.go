// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// Outcome says what happens if a list of rendered objects is deployed.
type Outcome struct {
	// Writes has the objects that have passed their dry run, including the unchanged objects.
	Writes []Write

	batch   *Batch
	objects []*unstructured.Unstructured
}

// Write is a checked object.
type Write struct {
	apply.Plan
	// Rendered differs from Ref if the object takes the name of an existing object.
	Rendered apply.Ref
}

// Keeps reports whether an object of the custom resource stays. All other objects are deleted.
func (o *Outcome) Keeps(ref apply.Ref) bool {
	// An object that was left out may be the replacement of this one.
	isAwaited := func(other apply.Ref) bool { return other.Kind == ref.Kind && o.batch.Existing[other] == nil }
	return o.has(ref) || slices.ContainsFunc(o.batch.LeftOut, isAwaited)
}

func (o *Outcome) has(ref apply.Ref) bool {
	isRendered := func(u *unstructured.Unstructured) bool { return apply.RefOf(u) == ref }
	isWritten := func(w Write) bool { return w.Ref == ref }
	return slices.ContainsFunc(o.objects, isRendered) || slices.ContainsFunc(o.Writes, isWritten)
}

// Difference is an object before and after a deployment.
type Difference struct {
	Ref apply.Ref
	// Before is nil for a new object, and After is nil for a deleted object.
	Before, After *unstructured.Unstructured
	// IsWritten is true if the object is created or changed.
	IsWritten bool
}

// Differences returns the checked objects, and then the deleted objects. It reads the content of each deleted object.
func (o *Outcome) Differences(ctx context.Context) ([]Difference, error) {
	var all []Difference
	for _, write := range o.Writes {
		before, after := write.Objects()
		all = append(all, Difference{Ref: write.Ref, Before: before, After: after, IsWritten: write.Changes("")})
	}
	for _, ref := range slices.DeleteFunc(o.batch.existingRefs(), o.Keeps) {
		existing := o.batch.Existing[ref]
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(existing.GroupVersionKind())
		err := o.batch.Writer.Client.Get(ctx, client.ObjectKeyFromObject(existing), live)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
		all = append(all, Difference{Ref: ref, Before: live})
	}
	return all, nil
}

// ExistingOf indexes a list of objects.
func ExistingOf(objects []metav1.PartialObjectMetadata) Existing {
	existing := Existing{}
	for i := range objects {
		existing[apply.RefOf(&objects[i])] = &objects[i]
	}
	return existing
}
