// SPDX-License-Identifier: Apache-2.0

// Package check finds out by dry runs what a deployment would write and delete. The reconciler applies the result,
// `kubectl datapower plan` classifies the result, and `kubectl datapower render --diff` prints the result.
package check

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// enforceAnnotation on a rendered object exempts its rendered fields from the watch's ignoreDrift rules. The rules
// still protect fields that users added.
const enforceAnnotation = "helm.sdk.operatorframework.io/enforce"

var errJustDeleted = errors.New("the object was deleted during the reconcile")

// Existing has the objects that a custom resource owns.
type Existing = map[apply.Ref]*metav1.PartialObjectMetadata

// Batch is a deployment of one custom resource.
type Batch struct {
	// Writer makes the dry runs. Its IgnoredIfRendered applies only to objects with the annotation enforce.
	Writer apply.Writer
	// Objects are those of the present stage of a rollout. Final are those of the finished rollout, and may be nil.
	Objects, Final []*unstructured.Unstructured
	Existing       Existing
	// Skipped are the objects of the present stage that need no dry run.
	Skipped []apply.Ref
	// LeftOut are objects that cannot be written. They get no dry run either.
	LeftOut []apply.Ref
	// IsFallback is true if the objects come from a record, and not from the present spec.
	IsFallback bool
}

// Result describes the present stage and the finished rollout. Both are compared with the live objects.
type Result struct {
	Stage, Final Outcome
	// Failures has an entry for each dry run that has failed.
	Failures []Failure
}

// Failure is the error of one dry run.
type Failure struct {
	Ref apply.Ref
	Err error
}

// Err joins the errors of all dry runs. It names an object once, even if both of its forms are refused.
func (r Result) Err() error {
	var errs []error
	isNamed := map[apply.Ref]bool{}
	for _, failure := range r.Failures {
		if !isNamed[failure.Ref] {
			errs = append(errs, failure.Err)
		}
		isNamed[failure.Ref] = true
	}
	return errors.Join(errs...)
}

// Run makes the dry runs. An object that is the same in the present stage and at the end is checked once.
func Run(ctx context.Context, b Batch) Result {
	r := Result{Stage: Outcome{batch: &b, objects: b.Objects}, Final: Outcome{batch: &b, objects: b.Final}}
	for _, u := range b.Objects {
		ref := apply.RefOf(u)
		if !slices.Contains(b.Skipped, ref) && !slices.Contains(b.LeftOut, ref) {
			r.check(ctx, &r.Stage, u)
		}
	}
	for _, u := range b.Final {
		isSame := func(other *unstructured.Unstructured) bool { return other == u || reflect.DeepEqual(other, u) }
		staged := slices.IndexFunc(r.Stage.Writes, func(w Write) bool { return w.Rendered == apply.RefOf(u) })
		if !slices.ContainsFunc(b.Objects, isSame) {
			r.check(ctx, &r.Final, u)
		} else if staged >= 0 {
			r.Final.Writes = append(r.Final.Writes, r.Stage.Writes[staged])
		}
	}
	return r
}

func (r *Result) check(ctx context.Context, into *Outcome, u *unstructured.Unstructured) {
	plan, err := into.batch.checkObject(ctx, u, into.has)
	if err != nil {
		r.Failures = append(r.Failures, Failure{apply.RefOf(u), err})
		return
	}
	into.Writes = append(into.Writes, Write{Plan: plan, Rendered: apply.RefOf(u)})
}

// checkObject checks one object by a dry run.
//
// The webhook of ingress-nginx refuses a second Ingress for a host, so an Ingress cannot be renamed without an outage.
// Therefore a new Ingress that is refused takes the name of an existing one, unless that name isTaken.
func (b *Batch) checkObject(
	ctx context.Context, u *unstructured.Unstructured, isTaken func(apply.Ref) bool,
) (apply.Plan, error) {
	writer := b.Writer
	isEnforced, _ := strconv.ParseBool(u.GetAnnotations()[enforceAnnotation])
	if !isEnforced {
		writer.IgnoredIfRendered = nil
	}
	existed := b.Existing[apply.RefOf(u)] != nil
	plan, err := writer.Check(ctx, u, existed)
	wasJustDeleted := err == nil && existed && !plan.Exists()
	if b.IsFallback && wasJustDeleted {
		// The user may have deleted the object so that the present spec can create it. That is tried first.
		return plan, apierrors.NewConflict(schema.GroupResource{Resource: u.GetKind()}, u.GetName(), errJustDeleted)
	}
	if existed || u.GetKind() != "Ingress" || !apply.Refused(err) {
		return plan, err
	}
	for _, ref := range b.existingRefs() {
		if ref.GroupKind != plan.Ref.GroupKind || isTaken(ref) || slices.Contains(b.LeftOut, ref) {
			continue
		}
		renamed := u.DeepCopy()
		renamed.SetName(ref.Name)
		inPlace, err := writer.Check(ctx, renamed, true)
		if !apply.Refused(err) {
			return inPlace, err
		}
	}
	return plan, err
}

// existingRefs returns the existing objects, sorted by kind and name.
func (b *Batch) existingRefs() []apply.Ref {
	byName := func(x, y apply.Ref) int { return strings.Compare(x.String(), y.String()) }
	return slices.SortedFunc(maps.Keys(b.Existing), byName)
}
