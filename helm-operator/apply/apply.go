// Package apply writes the objects of a custom resource with server-side apply. It never writes an object of another
// owner.
//
// A [Writer] first checks an object by a dry run, so that the caller can check all objects before it changes one. It
// owns exactly the fields that the chart rendered. Other field managers keep theirs: a service mesh its container, an
// autoscaler the replicas.
package apply

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Ref identifies an object in the owner's namespace.
type Ref struct {
	schema.GroupKind
	Name string
}

// RefOf returns the Ref of an object.
func RefOf(o client.Object) Ref {
	return Ref{GroupKind: o.GetObjectKind().GroupVersionKind().GroupKind(), Name: o.GetName()}
}

// String returns kind and name, "StatefulSet gw".
func (r Ref) String() string { return r.Kind + " " + r.Name }

// Writer writes objects for one owner.
type Writer struct {
	// Client must read unstructured objects from the API server, not from a cache.
	Client client.Client
	Owner  Owner
	// Ignored are fields that the operator sets at creation and never changes afterwards.
	Ignored Ignored
	// IgnoredIfRendered are the only rules for the fields that the chart renders. If it is nil, Ignored applies to
	// those fields too.
	IgnoredIfRendered *Ignored
	// PrunedManagers are patterns of field managers whose additions are removed; nil means DefaultPrunedManagers.
	PrunedManagers []string
	// Staging is true for the writes between the stages of a rollout. Such a write is checked for pods that the
	// namespace would refuse only if Kubernetes then replaces pods by itself, so that a rollback is never refused.
	Staging bool
	// HasFallback is true if the caller can deploy an earlier pod template instead of a refused one. Then a new
	// template is checked even if it replaces no pod, because the workload is stopped or does not exist.
	HasFallback bool
	// JustRead has live objects that the caller has read from the API server just before the check. The check does not
	// read them again.
	JustRead map[Ref]*unstructured.Unstructured
	// IsForeign, unless nil, reports whether an object belongs to the user although it has the owner's label.
	IsForeign func(live metav1.Object) bool
}

// Plan is the result of a check of one object.
type Plan struct {
	Ref Ref
	// desired is the object with the owner's label and reference.
	desired *unstructured.Unstructured
	// live is the existing object, nil if there is none.
	live *unstructured.Unstructured
	// result is the response to the dry run. It is nil for a new object.
	result *unstructured.Unstructured
	// unchanged is true when the live object matches desired.
	unchanged bool
	// paths are the fields that the apply would change. The pointer keeps a Plan comparable.
	paths *[]string
	// switchesUnions is true if the apply needs the patch of [switchedUnions] first.
	switchesUnions bool
	// unadmitted is the result of the dry run, if its pods need an account that may be among the objects applied before it.
	unadmitted *unstructured.Unstructured
}

// Exists reports whether the object existed when it was checked.
func (p Plan) Exists() bool { return p.live != nil }

// Objects returns the object before and after the apply. For a new object, before is nil, and after lacks the API
// server's defaults.
func (p Plan) Objects() (before, after *unstructured.Unstructured) {
	return p.live, cmp.Or(p.result, p.desired)
}

// Changes reports whether the apply would write a field whose path has a prefix, such as "spec.template". The empty
// prefix stands for any write.
func (p Plan) Changes(prefix string) bool {
	hasPrefix := func(path string) bool { return strings.HasPrefix(path, prefix) }
	isAnyWrite := prefix == "" && !p.unchanged
	return !p.Exists() || isAnyWrite || slices.ContainsFunc(ptr.Deref(p.paths, nil), hasPrefix)
}

// Verb is the effect of a write.
type Verb string

// Effects of writes.
const (
	Created   Verb = "created"
	Changed   Verb = "changed"
	Unchanged Verb = "unchanged"
	Deleted   Verb = "deleted"
)

// Change is the effect of a write on one object.
type Change struct {
	Ref  Ref
	Verb Verb
	// Paths are the changed fields, without their values.
	Paths []string
	// Conflicts are the changed fields that other field managers had set.
	Conflicts []Conflict
	// Metadata of the object after the write, compact; nil for deleted objects.
	Metadata *metav1.PartialObjectMetadata
}

// Check finds out by dry runs whether the API server would accept the object. It changes nothing. cached says that the
// caller's cache has the object.
func (w Writer) Check(ctx context.Context, object *unstructured.Unstructured, cached bool) (Plan, error) {
	plan := Plan{Ref: RefOf(object), desired: w.desired(object, nil)}
	if ns := object.GetNamespace(); ns != "" && ns != w.Owner.Namespace {
		return plan, fmt.Errorf("%w: %s is in %s", ErrOutside, plan.Ref, ns)
	}
	var refused error
	if !cached {
		response := metadataFor(plan.desired)
		err := w.patch(ctx, plan.desired, response, client.DryRunAll, client.ForceOwnership)
		if err == nil && response.GetResourceVersion() == "" {
			return w.checkFirstPods(ctx, plan, response) // the object does not exist and would be created
		}
		if err != nil && !apierrors.IsInvalid(err) {
			return plan, err
		}
		refused = err // because of the object's content, or because another controller owns the existing object
	}
	live, err := w.read(ctx, plan.desired)
	switch {
	case apierrors.IsNotFound(err) && !cached:
		return plan, refused
	case apierrors.IsNotFound(err): // it was deleted just now
		return w.Check(ctx, object, false)
	case err != nil:
		return plan, fmt.Errorf("read %s: %w", plan.Ref, err)
	}
	if err := cmp.Or(w.Owner.MayWrite(live), w.Owner.mayTakeOver(object, live)); err != nil {
		return plan, err
	}
	if w.IsForeign != nil && w.IsForeign(live) {
		return plan, fmt.Errorf("%w: %s", ErrForeign, plan.Ref)
	}
	plan.live, plan.desired = live, w.desired(object, live)
	if err := errors.Join(w.keepAdded(plan.desired, live), w.KeepOverrides(plan.desired, live)); err != nil {
		return plan, err
	}
	return w.compare(ctx, plan)
}

// read returns the live form of an object.
func (w Writer) read(ctx context.Context, desired *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	if live := w.JustRead[RefOf(desired)]; live != nil && live.GetAPIVersion() == desired.GetAPIVersion() {
		return live, nil
	}
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(desired.GroupVersionKind())
	return live, w.Client.Get(ctx, client.ObjectKeyFromObject(desired), live)
}

// desired returns the object to apply over the live one, which may be nil. It sets the owner last, because no rule may
// ignore it.
func (w Writer) desired(object, live *unstructured.Unstructured) *unstructured.Unstructured {
	var out *unstructured.Unstructured
	if live == nil {
		out = object.DeepCopy()
	} else {
		out = ptr.Deref(w.IgnoredIfRendered, w.Ignored).asWritten(object, live)
		out.SetUID(live.GetUID()) // the write fails if another object of this name replaces it before
	}
	out.SetNamespace(w.Owner.Namespace)
	w.Owner.Label(out)
	return out
}

// compare finds out by a dry run what an apply would change.
func (w Writer) compare(ctx context.Context, plan Plan) (Plan, error) {
	live, desired := plan.live, plan.desired
	result := &unstructured.Unstructured{}
	result.SetGroupVersionKind(live.GroupVersionKind())
	err := w.patch(ctx, desired, result, client.DryRunAll, client.ForceOwnership)
	// The apply itself removes the former member of a union if the operator has set that member.
	if switched := switchesOf(desired, live); switched != nil && Refused(err) {
		plan.switchesUnions = true
		desired = &unstructured.Unstructured{Object: withFormerTypes(desired.Object, live.Object, switched)}
		err = w.patch(ctx, desired, result, client.DryRunAll, client.ForceOwnership)
	}
	if err != nil {
		return plan, err
	}
	unmanaged, err := w.unmanaged(result)
	plan.result = result
	plan.paths = new(changedPaths(live.Object, result.Object))
	plan.unchanged = err == nil && !plan.switchesUnions && len(unmanaged) == 0 && len(*plan.paths) == 0
	if err != nil || plan.unchanged || !w.mayRefusePods(plan.desired) {
		return plan, err
	}
	if err = w.checkSuccessors(ctx, live, result); successor.NeedsAccount(err) {
		plan.unadmitted, err = result, nil
	}
	return plan, err
}

// FinishCheck repeats the check of pods that lacked their ServiceAccount in [Writer.Check]. Call it after the objects
// that the pods need were applied. It sends no request for any other plan.
func (w Writer) FinishCheck(ctx context.Context, plan Plan) (_ Plan, err error) {
	if plan.unadmitted != nil {
		if err = w.checkSuccessors(ctx, plan.live, plan.unadmitted); err == nil {
			plan.unadmitted = nil
		}
	}
	return plan, err
}

// Apply writes a checked object.
func (w Writer) Apply(ctx context.Context, plan Plan) (Change, error) {
	switch {
	case plan.unchanged:
		return Change{Ref: plan.Ref, Verb: Unchanged, Metadata: MetadataOf(plan.live)}, nil
	case plan.live == nil:
		return w.create(ctx, plan.desired)
	}
	if _, err := w.FinishCheck(ctx, plan); err != nil {
		return Change{}, err
	}
	if err := w.switchUnions(ctx, plan); err != nil {
		return Change{}, err
	}
	if err := w.handOverReplicas(ctx, plan.desired, plan.live); err != nil {
		return Change{}, err
	}
	result := &unstructured.Unstructured{}
	result.SetGroupVersionKind(plan.live.GroupVersionKind())
	if err := w.patch(ctx, plan.desired, result, client.ForceOwnership); err != nil {
		return Change{}, err
	}
	result, removed, err := w.removeUnmanaged(ctx, result)
	if err != nil {
		return Change{}, err
	}
	change := Change{Ref: plan.Ref, Verb: Changed, Metadata: MetadataOf(result)}
	change.Conflicts = conflicts(plan.live, result)
	// A list that got shorter is reported by the items that were removed.
	change.Paths = slices.DeleteFunc(changedPaths(plan.live.Object, result.Object), func(path string) bool {
		return slices.ContainsFunc(removed, func(r string) bool { return strings.HasPrefix(r, path) })
	})
	if change.Paths = append(change.Paths, removed...); len(change.Paths) == 0 {
		change.Verb = Unchanged // only the managers of fields changed
	}
	return change, nil
}

// noVersion is a resourceVersion that no object can have, because the API server's storage uses it before the first
// object.
const noVersion = "1"

// create applies an object that does not exist. If it was created since the check, the API server returns a conflict,
// even when the applied fields differ, and the caller checks it again.
func (w Writer) create(ctx context.Context, desired *unstructured.Unstructured) (Change, error) {
	desired = desired.DeepCopy()
	desired.SetResourceVersion(noVersion)
	response := metadataFor(desired)
	if err := w.patch(ctx, desired, response); err != nil {
		return Change{}, err
	}
	Compact(response)
	return Change{Ref: RefOf(desired), Verb: Created, Metadata: response}, nil
}

// Write checks and applies an object that no other object depends on. It needs only one request for a new object.
func (w Writer) Write(ctx context.Context, object *unstructured.Unstructured, cached bool) (Change, error) {
	if !cached {
		if change, err := w.create(ctx, w.desired(object, nil)); !apierrors.IsConflict(err) {
			return change, err
		}
	}
	plan, err := w.Check(ctx, object, true)
	if err != nil {
		return Change{}, err
	}
	return w.Apply(ctx, plan)
}

// Delete deletes an object that the chart no longer renders. It deletes nothing when the object has another owner or
// was replaced, even if the metadata from the cache does not show that yet.
func (w Writer) Delete(ctx context.Context, m *metav1.PartialObjectMetadata) (Change, error) {
	change := Change{Ref: RefOf(m), Verb: Unchanged}
	if !w.Owner.Owns(m) {
		return change, nil
	}
	background := client.PropagationPolicy(metav1.DeletePropagationBackground)
	unchanged := client.Preconditions{UID: &m.UID, ResourceVersion: &m.ResourceVersion}
	err := w.Client.Delete(ctx, m.DeepCopy(), unchanged, background)
	if apierrors.IsConflict(err) { // The cache is behind, so the live object decides.
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(m.GroupVersionKind())
		if err = w.Client.Get(ctx, client.ObjectKeyFromObject(m), live); err == nil {
			if !w.Owner.Owns(live) {
				return change, nil
			}
			err = w.Client.Delete(ctx, live, client.Preconditions{UID: &m.UID}, background)
		}
	}
	if apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
		return change, nil
	}
	if err != nil {
		return change, fmt.Errorf("delete %s: %w", change.Ref, err)
	}
	change.Verb = Deleted
	return change, nil
}

// patch applies desired as FieldManager and reads the result into response.
func (w Writer) patch(ctx context.Context, desired *unstructured.Unstructured, response client.Object, opts ...client.PatchOption) error {
	data, err := json.Marshal(desired.Object)
	if err != nil {
		return fmt.Errorf("encode %s: %w", RefOf(desired), err)
	}
	response.SetNamespace(desired.GetNamespace())
	response.SetName(desired.GetName())
	// Server-side apply rejects unknown fields anyway. Field validation would only parse the object again.
	opts = append([]client.PatchOption{client.FieldOwner(FieldManager), client.FieldValidation(metav1.FieldValidationIgnore)}, opts...)
	err = w.Client.Patch(ctx, response, client.RawPatch(types.ApplyPatchType, escapeForYAML(data)), opts...)
	if immutable(err) {
		return w.immutableError(desired, err)
	}
	if isNodePortTaken(err) {
		return fmt.Errorf("apply %s: %w: Kubernetes has chosen this node port for another port of the Service: "+
			"set the nodePort of that port too, or choose another number", RefOf(desired), err)
	}
	if err != nil {
		return fmt.Errorf("apply %s: %w", RefOf(desired), err)
	}
	return nil
}

// isNodePortTaken reports whether the API server has refused a Service because a port names the node port that another
// port keeps. This error has code 500 and no reason.
func isNodePortTaken(err error) bool {
	return apierrors.IsInternalError(err) && strings.Contains(err.Error(), "duplicate nodePort")
}

// notYAML matches what JSON leaves unescaped, but YAML refuses or reads as a line break.
var notYAML = regexp.MustCompile(`[\x{7f}-\x{9f}\x{feff}\x{fffe}\x{ffff}]`)

// escapeForYAML makes JSON safe for the API server, which parses an apply patch as YAML.
func escapeForYAML(data []byte) []byte {
	if bytes.IndexByte(data, 0x7f) < 0 && bytes.IndexByte(data, 0xc2) < 0 && bytes.IndexByte(data, 0xef) < 0 {
		return data // none of their first bytes; large objects are base64
	}
	return notYAML.ReplaceAllFunc(data, func(char []byte) []byte { return fmt.Appendf(nil, `\u%04x`, bytes.Runes(char)[0]) })
}

func metadataFor(u *unstructured.Unstructured) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(u.GroupVersionKind())
	return m
}

// MetadataOf returns the compact metadata of a live object.
func MetadataOf(u *unstructured.Unstructured) *metav1.PartialObjectMetadata {
	m := metadataFor(u)
	m.ObjectMeta = metav1.ObjectMeta{
		Name: u.GetName(), Namespace: u.GetNamespace(), UID: u.GetUID(),
		ResourceVersion: u.GetResourceVersion(), Generation: u.GetGeneration(),
		Labels: u.GetLabels(), Annotations: u.GetAnnotations(), OwnerReferences: u.GetOwnerReferences(), Finalizers: u.GetFinalizers(),
		DeletionTimestamp: u.GetDeletionTimestamp(), ManagedFields: u.GetManagedFields(),
	}
	Compact(m)
	return m
}

// typeMismatch is in the API server's error for an object that does not match the schema of its kind: two list entries
// have the same key, or a field is unknown. This error has code 500 and no reason.
const typeMismatch = "failed to create typed patch object"

// Refused reports whether the API server or this package refused the object itself, so that a retry would fail again.
func Refused(err error) bool {
	if errors.Is(err, ErrForeign) || errors.Is(err, ErrOutside) || errors.Is(err, successor.ErrRefused) {
		return true
	}
	var status apierrors.APIStatus
	if !errors.As(err, &status) || apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return false
	}
	if strings.Contains(status.Status().Message, typeMismatch) || isNodePortTaken(err) {
		return true
	}
	switch code := status.Status().Code; code {
	case http.StatusUnauthorized, http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return false
	default:
		return code/100 == 4
	}
}

// Describe returns changes as text for an event or a log line: "created Service gw-headless, changed StatefulSet gw
// (spec.replicas)". It lists at most limit changes.
func Describe(changes []Change, limit int) string {
	var parts []string
	for _, ch := range changes {
		if ch.Verb == Unchanged {
			continue
		}
		part := fmt.Sprintf("%s %s", ch.Verb, ch.Ref)
		if len(ch.Paths) > 0 {
			part += " (" + strings.Join(text.First(ch.Paths, 5), ", ") + ")"
		}
		parts = append(parts, part)
	}
	return strings.Join(text.First(parts, limit), ", ")
}
