package reconciler

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// enforceAnnotation on a rendered object exempts its rendered fields from the watch's ignoreDrift rules. The rules
// still protect fields that users added.
const enforceAnnotation = "helm.sdk.operatorframework.io/enforce"

var errJustDeleted = errors.New("the object was deleted during the reconcile")

// checked is a batch after its dry runs.
type checked struct {
	// blank are the objects that needed no dry run: see [isBlank].
	blank []*unstructured.Unstructured
	// workloads are the objects that create pods, and supporting are all others. Both lack the unchanged objects.
	supporting, workloads []apply.Plan
	// digests has the digests of all objects of the batch.
	digests map[apply.Ref]string
	// changes are the effects of the writes so far.
	changes []apply.Change
}

// check tries each necessary change as a dry run, and returns all refusals.
func (w *writer) check(ctx context.Context, applier apply.Writer, b batch) (*checked, error) {
	c := &checked{digests: map[apply.Ref]string{}}
	isTaken := func(ref apply.Ref) bool { return c.digests[ref] != "" || has(b.objects, ref) }
	var errs []error
	for _, u := range b.objects {
		ref := apply.RefOf(u)
		data, err := json.Marshal(u.Object)
		if err != nil {
			return nil, fmt.Errorf("encode %s: %w", ref, err)
		}
		c.digests[ref] = fmt.Sprintf("%.8x", sha256.Sum256(data))
		isItsKind := func(k schema.GroupVersionKind) bool { return k.GroupKind() == ref.GroupKind }
		isInNamespace := u.GetNamespace() == "" || u.GetNamespace() == w.cr.GetNamespace()
		switch {
		case !slices.ContainsFunc(w.controller.Watch.Kinds, isItsKind):
			errs = append(errs, fmt.Errorf("%w: it renders %s, and the kinds in watches.yaml lack %s",
				render.ErrUnsupported, ref, ref.GroupKind))
		case slices.Contains(b.leftOut, ref), !w.mayDiffer(ref, c.digests[ref], b):
		case b.isFirstInstall && isBlank(u) && isInNamespace:
			c.blank = append(c.blank, u)
		default:
			plan, err := w.checkObject(ctx, applier, u, b, isTaken)
			c.add(plan)
			c.digests[plan.Ref], errs = c.digests[ref], append(errs, w.noteFailure(ref, err))
		}
	}
	for _, u := range b.final {
		isSame := func(other *unstructured.Unstructured) bool { return other == u || reflect.DeepEqual(other, u) }
		if ref := apply.RefOf(u); !isWorkload(ref) && !slices.ContainsFunc(b.objects, isSame) {
			_, err := w.checkObject(ctx, applier, u, b, func(other apply.Ref) bool { return has(b.final, other) })
			errs = append(errs, w.noteFailure(ref, err))
		}
	}
	return c, errors.Join(errs...)
}

func has(objects []*unstructured.Unstructured, ref apply.Ref) bool {
	return slices.ContainsFunc(objects, func(u *unstructured.Unstructured) bool { return apply.RefOf(u) == ref })
}

// checkObject checks one object by a dry run.
//
// The webhook of ingress-nginx refuses a second Ingress for a host, so an Ingress cannot be renamed without an outage.
// Therefore a new Ingress that is refused takes the name of an existing one, unless that name isTaken.
func (w *writer) checkObject(
	ctx context.Context, applier apply.Writer, u *unstructured.Unstructured, b batch, isTaken func(apply.Ref) bool,
) (apply.Plan, error) {
	if isTrue(u.GetAnnotations()[enforceAnnotation]) {
		applier.IgnoredIfRendered = new(apply.Ignored(w.ignored))
	}
	existed := b.current.Cached[apply.RefOf(u)] != nil
	plan, err := applier.Check(ctx, u, existed)
	if b.isFallback && err == nil && existed && !plan.Exists() {
		// The user may have deleted the object so that the present spec can create it. That is tried first.
		return plan, apierrors.NewConflict(schema.GroupResource{Resource: u.GetKind()}, u.GetName(), errJustDeleted)
	}
	if existed || u.GetKind() != "Ingress" || !apply.Refused(err) {
		return plan, err
	}
	byName := func(a, b apply.Ref) int { return strings.Compare(a.Name, b.Name) }
	for _, ref := range slices.SortedFunc(maps.Keys(b.current.Cached), byName) {
		if ref.GroupKind == plan.Ref.GroupKind && !isTaken(ref) && !slices.Contains(b.leftOut, ref) {
			renamed := u.DeepCopy()
			renamed.SetName(ref.Name)
			if inPlace, err := applier.Check(ctx, renamed, true); !apply.Refused(err) {
				return inPlace, err
			}
		}
	}
	return plan, err
}

func isWorkload(ref apply.Ref) bool { return ref.Group == "apps" || ref.Group == "batch" }

func (c *checked) add(plan apply.Plan) {
	if isWorkload(plan.Ref) {
		c.workloads = append(c.workloads, plan)
	} else {
		c.supporting = append(c.supporting, plan)
	}
}

// mayDiffer reports whether an object with this rendered digest is in the scope of a batch, and may need a write.
func (w *writer) mayDiffer(ref apply.Ref, digest string, b batch) bool {
	hasDrifted := w.inventory.HasDrifted(ref, b.current)
	if b.scope == driftedObjects {
		// The user may be deleting a refused object, so that it can be created again.
		return hasDrifted && !slices.Contains(w.refused, ref)
	}
	return b.scope == givenObjects || hasDrifted || w.inventory.Objects[ref].Rendered != digest
}

// noteFailure returns the error of a check or a write, and notes the object.
func (w *writer) noteFailure(ref apply.Ref, err error) error {
	if err != nil && !apierrors.IsConflict(err) {
		w.failed = append(w.failed, ref)
	}
	if apply.Refused(err) {
		w.refused = append(w.refused, ref)
	}
	return err
}

// isBlank reports whether an object has no content that a user's spec could make invalid.
// That is true for a ServiceAccount, and for a resource whose spec is empty. A first install creates such objects
// without a dry run.
func isBlank(u *unstructured.Unstructured) bool {
	spec, hasSpec := u.Object["spec"].(map[string]any)
	return (hasSpec && len(spec) == 0) || u.GroupVersionKind().GroupKind() == schema.GroupKind{Kind: "ServiceAccount"}
}
