package reconciler

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply/check"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// Preview makes the operator's check of rendered objects, and returns each object before and after a deployment. It
// changes nothing. existing are the objects that the writer's owner has now. If some objects are refused, the other
// objects are returned together with the error.
func Preview(
	ctx context.Context, writer apply.Writer, objects []*unstructured.Unstructured,
	existing []metav1.PartialObjectMetadata,
) ([]check.Difference, error) {
	result := check.Run(ctx, check.Batch{Writer: writer, Objects: objects, Existing: check.ExistingOf(existing)})
	differences, err := result.Stage.Differences(ctx)
	return differences, errors.Join(result.Err(), err)
}

// checked is a batch after its dry runs.
type checked struct {
	// blank are the objects that needed no dry run: see [isBlank].
	blank []*unstructured.Unstructured
	// workloads are the objects that create pods, and supporting are all others. Both lack the unchanged objects.
	supporting, workloads []apply.Plan
	// digests has the digests of all objects of the batch.
	digests map[apply.Ref]string
	// keeps is [check.Outcome.Keeps].
	keeps func(apply.Ref) bool
	// changes are the effects of the writes so far.
	changes []apply.Change
}

// check tries each necessary change as a dry run, and returns all refusals.
func (w *writer) check(ctx context.Context, applier apply.Writer, b batch) (*checked, error) {
	c := &checked{digests: map[apply.Ref]string{}}
	var skipped []apply.Ref
	var errs []error
	for _, u := range b.objects {
		ref := apply.RefOf(u)
		data, err := json.Marshal(u.Object)
		if err != nil {
			return nil, fmt.Errorf("encode %s: %w", ref, err)
		}
		// Without an ignore-drift rule, the same rendering can differ from the live object.
		c.digests[ref] = fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(data, w.ignored)))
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
			continue
		}
		skipped = append(skipped, ref)
	}
	// A workload is checked when its stage comes.
	createsPods := func(u *unstructured.Unstructured) bool { return isWorkload(apply.RefOf(u)) }
	applier.IgnoredIfRendered = new(apply.Ignored(w.ignored))
	result := check.Run(ctx, check.Batch{
		Writer: applier, Objects: b.objects, Final: slices.DeleteFunc(slices.Clone(b.final), createsPods),
		Existing: b.current.Cached, Skipped: skipped, LeftOut: b.leftOut, IsFallback: b.isFallback,
	})
	c.keeps = result.Stage.Keeps
	for _, write := range result.Stage.Writes {
		c.add(write.Plan)
		c.digests[write.Ref] = c.digests[write.Rendered]
	}
	for _, failure := range result.Failures {
		errs = append(errs, w.noteFailure(failure.Ref, failure.Err))
	}
	return c, errors.Join(errs...)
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
