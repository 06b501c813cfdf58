package reconciler

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// enforceAnnotation on a rendered object exempts its rendered fields from the watch's ignoreDrift rules. The rules still
// protect fields that users added.
const enforceAnnotation = "helm.sdk.operatorframework.io/enforce"

// scope selects the objects that a write may change.
type scope bool

const (
	// all includes objects that are no longer rendered; they are pruned.
	all scope = false
	// drifted objects changed or went missing since the last write.
	drifted scope = true
)

func (q *request) writer() apply.Writer {
	return apply.Writer{
		Client: q.client, Owner: apply.OwnerOf(q.cr), PrunedManagers: q.watch.DriftManagers,
		Ignored: slices.Concat(q.watch.IgnoreDrift, q.options.ignored),
	}
}

// write checks all objects that may need a change before it changes the first one. Then it prunes objects that are no
// longer rendered.
func (q *request) write(ctx context.Context, now current, result render.Result, which scope) ([]apply.Change, error) {
	w := q.writer()
	staged, commit, err := q.stager.Stage(ctx, q.staging(ctx), result.Objects, which == drifted)
	if err != nil {
		return nil, err
	}
	result.Objects = staged
	c, err := q.check(ctx, w, now, result, which)
	if err != nil {
		return nil, err
	}
	// A new resource has no objects that could have been orphaned.
	if !q.isFirstInstall(now) || slices.ContainsFunc(c.plans, apply.Plan.Exists) {
		if err := q.stillExists(ctx); err != nil {
			return nil, err
		}
	}
	changes, err := q.writeBlank(ctx, w, c)
	if err != nil {
		return changes, err
	}
	if which == all {
		if err := q.store.Write(ctx, q.cr, func() error { return nil }); err != nil { // its existence was just checked
			return changes, err
		}
	}
	if which == all && len(c.plans) > 0 {
		q.known.inputs = "" // until all objects are written
	}
	applied, err := q.applyPlans(ctx, w, c.plans, c.digests, commit)
	if changes = append(changes, applied...); err != nil {
		return changes, err
	}
	if which == all {
		keep := func(ref apply.Ref) bool { return c.digests[ref] != "" || ref.Kind == secretGVK.Kind }
		pruned, err := q.prune(ctx, w, now, keep)
		changes = append(changes, pruned...)
		if err != nil {
			return changes, err
		}
	}
	return slices.DeleteFunc(changes, func(c apply.Change) bool { return c.Verb == apply.Unchanged }), nil
}

// applyPlans applies checked objects. It calls commit after all objects except the workloads have been written, so that
// a rollout never begins without the objects that its pods need.
func (q *request) applyPlans(
	ctx context.Context, w apply.Writer, plans []apply.Plan, rendered map[apply.Ref]string,
	commit func(context.Context) error,
) ([]apply.Change, error) {
	commitOnce := sync.OnceValue(func() error { return commit(ctx) })
	var changes []apply.Change
	for _, plan := range plans {
		if isWorkload(plan.Ref.Group) && commitOnce() != nil {
			break
		}
		change, err := w.Apply(ctx, plan)
		if err != nil {
			return changes, err
		}
		q.known.written = q.clock.Now()
		q.known.remember(plan.Ref, rendered[plan.Ref], change.Metadata)
		changes = append(changes, change)
	}
	return changes, commitOnce()
}

// isFirstInstall reports whether the custom resource has neither objects nor a deployed release.
func (q *request) isFirstInstall(now current) bool {
	return len(now.cached) == 0 && q.status.DeployedRelease == nil
}

// checked is the result of the dry runs.
type checked struct {
	// plans are for the objects that may differ from the rendered ones. The workloads come last, so that no pod starts
	// before the objects that it needs.
	plans []apply.Plan
	// blank are the objects that needed no dry run: see [isBlank].
	blank []*unstructured.Unstructured
	// digests has the digests of all rendered objects.
	digests map[apply.Ref]string
}

// check tries each necessary change as a dry run, and returns all refusals.
func (q *request) check(
	ctx context.Context, w apply.Writer, now current, result render.Result, which scope,
) (checked, error) {
	c := checked{digests: map[apply.Ref]string{}}
	var errs []error
	for _, u := range workloadsLast(result.Objects) {
		ref := apply.RefOf(u)
		if !slices.ContainsFunc(q.watch.Kinds, func(k schema.GroupVersionKind) bool { return k.GroupKind() == ref.GroupKind }) {
			errs = append(errs, fmt.Errorf("%w: it renders %s, and the kinds in watches.yaml lack %s", render.ErrUnsupported, ref, ref.GroupKind))
			continue
		}
		digest, err := digestOf(u)
		if err != nil {
			return c, err
		}
		if c.digests[ref] = digest; !q.mayDiffer(ref, digest, now, which) {
			continue
		}
		isInNamespace := u.GetNamespace() == "" || u.GetNamespace() == q.cr.GetNamespace()
		if q.isFirstInstall(now) && isBlank(u) && isInNamespace {
			c.blank = append(c.blank, u)
			continue
		}
		checker := w
		if isTrue(u.GetAnnotations()[enforceAnnotation]) {
			checker.IgnoredIfRendered = new(apply.Ignored(q.options.ignored))
		}
		plan, err := checker.Check(ctx, u, now.cached[ref] != nil)
		if err != nil {
			errs = append(errs, err)
			q.refusedObjects[ref] = true
		}
		c.plans = append(c.plans, plan)
	}
	return c, errors.Join(errs...)
}

// mayDiffer reports whether an object with this rendered digest is in the scope, and may need a write.
func (q *request) mayDiffer(ref apply.Ref, digest string, now current, which scope) bool {
	before := q.known.objects[ref]
	hasDrifted := before.fingerprint == "" || now.fingerprints[ref] != before.fingerprint
	if which == drifted {
		// The user may be deleting a refused object, so that it can be created again.
		return hasDrifted && !q.refusedObjects[ref]
	}
	return hasDrifted || before.rendered != digest
}

// workloadsLast moves the objects that create pods to the end.
func workloadsLast(objects []*unstructured.Unstructured) []*unstructured.Unstructured {
	objects = slices.Clone(objects)
	slices.SortStableFunc(objects, func(a, b *unstructured.Unstructured) int { return workload(a) - workload(b) })
	return objects
}

func isWorkload(group string) bool { return group == "apps" || group == "batch" }

func workload(u *unstructured.Unstructured) int {
	if isWorkload(u.GroupVersionKind().Group) {
		return 1
	}
	return 0
}

func digestOf(u *unstructured.Unstructured) (string, error) {
	data, err := json.Marshal(u.Object)
	if err != nil {
		return "", fmt.Errorf("encode %s: %w", apply.RefOf(u), err)
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8]), nil
}

// stillExists reads the custom resource from the API server, and returns errDeleted when it is being deleted. Call it
// before an object gets its owner reference back: `kubectl delete --cascade=orphan` removes these references, and the
// garbage collector would delete an object that has one again.
func (q *request) stillExists(ctx context.Context) error {
	live := metadataFor(q.cr.GroupVersionKind())
	if err := q.Reconciler.live.Get(ctx, client.ObjectKeyFromObject(q.cr), live); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the resource again: %w", err)
	}
	if live.GetUID() != q.cr.GetUID() || !live.GetDeletionTimestamp().IsZero() {
		return errDeleted
	}
	return nil
}
