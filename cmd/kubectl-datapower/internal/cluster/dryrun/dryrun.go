// SPDX-License-Identifier: Apache-2.0

// Package dryrun finds out what the API server would store if a file were applied. It sends the request of the tool
// that deploys the object, as a dry run.
package dryrun

import (
	"context"
	"fmt"
	"maps"
	"regexp"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	kubectl "k8s.io/kubectl/pkg/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const strict = client.FieldValidation(metav1.FieldValidationStrict)

// Applier makes the dry runs.
type Applier struct {
	Client client.Client
	Flags  Flags
}

// Result is an object before and after the apply, in the API version of the file.
type Result struct {
	// Live is nil for a new object. Stored then has no UID.
	Live, Stored *unstructured.Unstructured
	Method       Method
	// Assumption is set if the dry run may differ from the request of the deploying tool.
	Assumption string
	// Drifted names the fields of the spec that another manager has changed, and that Stored has from the file again.
	// Helm 3 leaves such a field as it is, unless the file changes the field too.
	Drifted [][]string
}

// Apply applies a file as a dry run. For an input of a service, ofService is the method of that service, and otherwise
// nil. The error quotes no secret value.
func (a Applier) Apply(ctx context.Context, file *unstructured.Unstructured, ofService *Method) (Result, error) {
	key := client.ObjectKeyFromObject(file)
	r := Result{Live: &unstructured.Unstructured{}}
	r.Live.SetGroupVersionKind(file.GroupVersionKind())
	err := a.Client.Get(ctx, key, r.Live)
	if apierrors.IsNotFound(err) {
		r.Live = nil
	} else if err != nil {
		return Result{}, fmt.Errorf("read %s %s: %w", file.GetKind(), key, err)
	}
	found := MethodOf(r.Live, ofService)
	r.Method = a.Flags.override(found)
	if found.Strategy != ClientSide && found.FieldManager() != r.Method.FieldManager() {
		r.Assumption = fmt.Sprintf("the field manager %q applies the files in place of %q: see --field-manager",
			r.Method.FieldManager(), found.FieldManager())
	}
	if r.Live != nil && r.Method.Strategy == OwnedFields {
		r.Drifted = driftedFields(r.Live, file, r.Method.FieldManager())
	}
	r.Stored = asSent(file, r.Live)
	if err := a.send(ctx, &r); err != nil {
		return r, refusalOf(err, file, r)
	}
	if r.Live == nil {
		r.Stored.SetUID("") // A dry run returns a random one.
	}
	return r, nil
}

// send replaces the file in r.Stored by the response.
func (a Applier) send(ctx context.Context, r *Result) error {
	method := r.Method
	owner := client.FieldOwner(method.FieldManager())
	if previous := migratedManager(r.Live, method); previous != "" {
		method = Method{OwnedFields, previous}
	}
	switch method.Strategy {
	case ServerSide:
		data, err := r.Stored.MarshalJSON()
		if err != nil {
			return err
		}
		patch := client.RawPatch(types.ApplyPatchType, data)
		return a.Client.Patch(ctx, r.Stored, patch, client.DryRunAll, client.ForceOwnership, owner, strict)
	case ClientSide:
		if err := kubectl.CreateApplyAnnotation(r.Stored, unstructured.UnstructuredJSONScheme); err != nil {
			return err
		}
	case OwnedFields:
		r.Assumption = fmt.Sprintf("the apply removes the fields of the field manager %q that the files lack",
			method.FieldManager())
	}
	if r.Live == nil {
		return a.Client.Create(ctx, r.Stored, client.DryRunAll, owner, strict)
	}
	patch, err := threeWayPatch(r.Live, r.Stored, method)
	if err != nil {
		return err
	}
	return a.Client.Patch(ctx, r.Stored, client.RawPatch(types.MergePatchType, patch), client.DryRunAll, owner, strict)
}

// migratedManager returns the client-side manager whose fields kubectl takes over at its first server-side apply, or
// "". That takeover needs several writes, so a dry run of the apply does not show which fields are removed.
func migratedManager(live *unstructured.Unstructured, method Method) string {
	if live == nil || method.Strategy != ServerSide {
		return ""
	}
	if deployerOf(live, metav1.ManagedFieldsOperationApply) == method.FieldManager() {
		return ""
	}
	return annotationManager(live)
}

// toolMark matches the labels and annotations that Helm, Argo CD and Flux add to each file.
var toolMark = regexp.MustCompile(`^(meta\.helm\.sh/.*|app\.kubernetes\.io/(managed-by|instance)|` +
	`argocd\.argoproj\.io/tracking-id|\w+\.toolkit\.fluxcd\.io/name(space)?)$`)

// asSent returns a file with the marks of the deploying tool, and without the fields that the API server sets. live may
// be nil.
func asSent(file, live *unstructured.Unstructured) *unstructured.Unstructured {
	sent := file.DeepCopy()
	delete(sent.Object, "status")
	for _, field := range []string{"managedFields", "resourceVersion", "uid", "generation", "creationTimestamp"} {
		unstructured.RemoveNestedField(sent.Object, "metadata", field)
	}
	if live == nil {
		return sent
	}
	if marks := marksAmong(live.GetLabels()); len(marks) > 0 {
		sent.SetLabels(labels.Merge(marks, file.GetLabels()))
	}
	if marks := marksAmong(live.GetAnnotations()); len(marks) > 0 {
		sent.SetAnnotations(labels.Merge(marks, file.GetAnnotations()))
	}
	return sent
}

func marksAmong(entries map[string]string) map[string]string {
	maps.DeleteFunc(entries, func(key, _ string) bool { return !toolMark.MatchString(key) })
	return entries
}
