package reconciler

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"helm.sh/helm/v3/pkg/chartutil"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/helmrelease"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/secrets"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// observe reads the annotations, the inputs and the objects. It sends no request while nothing changes. It writes only
// what must exist before the chart can be rendered: the expiration of a pause, the generated Secrets, and what the
// kind writes in UpdateMetadata and BeforeApply.
func (q *request) observe(ctx context.Context) observation {
	o := observation{paused: q.options.paused, hibernates: q.options.hibernate}
	for _, problem := range q.options.invalid {
		q.reporter.warn(datapower.ReasonInvalidAnnotation, problem)
	}
	if o.failure = q.annotate(ctx); o.failure == nil && !o.paused {
		o.failure = q.run.Load(ctx, q.staging(ctx))
	}
	mayWrite := o.failure == nil && !o.paused
	if mayWrite {
		// This write comes first, because a policy may refuse any change of an object that lacks a label.
		q.metadataErr = q.run.UpdateMetadata(ctx, q.view(ctx))
	}
	if mayWrite && o.hibernates {
		o.adoptsFirst, o.failure = q.hasOrphans(ctx)
		o.hibernates = !o.adoptsFirst
	}
	if refs, err := q.kind.References(q.cr); err == nil { // Otherwise Generated returns the error.
		q.known.references.Keep(refs)
	}
	if o.failure != nil || o.paused || o.hibernates {
		return o
	}
	if o.unprepared = q.prepare(ctx); o.unprepared != nil {
		return o
	}
	if o.desired, o.missingKinds, o.unusable = q.readInputs(ctx); o.unusable != nil {
		return q.observeObjects(ctx, o)
	}
	o.present.Inputs, o.failure = q.digestOf(o.desired)
	if o.failure != nil {
		return o
	}
	o = q.observeObjects(ctx, o)
	o.backoff = q.known.failure.wait(o.present, time.Now())
	return o
}

// observeObjects adds the objects and the deployed digest to an observation.
func (q *request) observeObjects(ctx context.Context, o observation) observation {
	o.objects, o.failure = q.readObjects(ctx)
	o.present.Objects = o.objects.Digest()
	o.deployed, o.hasRelease = q.reporter.deployedDigest(), q.reporter.status.DeployedRelease != nil
	isRecorded := true
	if o.failure == nil {
		isRecorded, o.failure = q.run.IsRecorded(ctx, q.staging(ctx))
	}
	o.mustDeploy = q.known.mustDeploy || !isRecorded
	return o
}

// annotate writes the expiration of a pause, and removes it when the pause has ended.
func (q *request) annotate(ctx context.Context) error {
	if len(q.options.set)+len(q.options.remove) == 0 {
		return nil
	}
	patch := client.MergeFromWithOptions(q.cr.DeepCopy(), client.MergeFromWithOptimisticLock{})
	annotations := q.cr.GetAnnotations()
	maps.Copy(annotations, q.options.set)
	for _, key := range q.options.remove {
		delete(annotations, key)
	}
	q.cr.SetAnnotations(annotations)
	if err := q.client.Patch(ctx, q.cr, patch); err != nil {
		return fmt.Errorf("write the expiration of the pause: %w", err)
	}
	return nil
}

// prepare returns the reason why no object may be written yet.
func (q *request) prepare(ctx context.Context) error {
	if unlisted := q.controller.Read.WaitUntilListed(ctx); unlisted != "" {
		return &kind.BlockedError{Reason: datapower.ReasonKindNotListed, Waits: true, Message: fmt.Sprintf(
			"the API server does not list %s: check the operator's list and watch permissions, "+
				"and the CRD's conversion webhook", unlisted)}
	}
	return q.kind.BeforeApply(ctx, q.cr)
}

// readInputs collects everything that the chart depends on. missing describes the kinds that the API server does not
// serve.
func (q *request) readInputs(ctx context.Context) (desired render.Request, missing string, err error) {
	generated, err := q.kind.Generated(q.cr)
	if err != nil {
		return desired, "", err
	}
	keeper := secrets.Keeper{
		Client: q.client, Resource: q.cr, References: q.known.references, Restore: q.run.Restore,
		Exists: q.writer.existenceCheck(ctx), Event: q.reporter.event, AddMetadata: q.run.AddMetadata,
	}
	if err := keeper.Ensure(ctx, generated); err != nil {
		return desired, "", err
	}
	if err := q.validate(); err != nil {
		return desired, "", err
	}
	if desired, err = q.requestOf(ctx, q.run, q.cr); err != nil {
		return desired, "", err
	}
	required, err := q.kind.RequiredKinds(q.cr)
	return desired, missingKinds(required, desired.Capabilities.APIVersions), err
}

// requestOf combines the spec of a resource with the overrides and the values of a run.
func (q *request) requestOf(ctx context.Context, run kind.Run, cr *unstructured.Unstructured) (render.Request, error) {
	request := render.Request{Name: cr.GetName(), Namespace: cr.GetNamespace()}
	fromCluster, err := run.Values(ctx)
	if err != nil {
		return request, err
	}
	spec, _, err := unstructured.NestedMap(cr.Object, "spec")
	if err != nil {
		return request, fmt.Errorf("read spec: %w", err)
	}
	if fromCluster != nil {
		fromCluster = map[string]any{kind.ValuesKey: fromCluster}
		delete(spec, kind.ValuesKey) // A CRD without a schema would let users supply the operator's values.
	}
	if request.Values, err = q.overrides.Merge(spec, fromCluster); err != nil {
		return request, &kind.BlockedError{Reason: datapower.ReasonValuesError, Message: err.Error()}
	}
	request.Capabilities, err = q.discovery.Get()
	return request, err
}

// validate skips a resource that was valid before, because one change causes several reconciles.
func (q *request) validate() error {
	text, err := json.Marshal([]any{q.cr.GetAnnotations(), q.cr.Object["spec"]})
	if digest := sha256.Sum256(text); err == nil && digest != q.known.validated {
		if err = q.kind.Validate(q.cr); err == nil {
			q.known.validated = digest
		}
	}
	return err
}

// missingKinds describes the required kinds that the API server does not serve, "" when it serves all.
func missingKinds(required []kind.RequiredKind, served chartutil.VersionSet) string {
	var missing []string
	for _, n := range required {
		if !slices.ContainsFunc(n.Versions, func(v string) bool { return served.Has(path.Join(n.Group, v, n.Kind)) }) {
			missing = append(missing, fmt.Sprintf("%s (CustomResourceDefinition %s, version %s)",
				n.Kind, n.CRD, strings.Join(n.Versions, " or ")))
		}
	}
	if len(missing) == 0 {
		return ""
	}
	return fmt.Sprintf("the API server does not serve %s: install the CRD; all other objects are deployed",
		strings.Join(missing, ", "))
}

// readObjects returns the state of the rendered objects and the Helm release. It fails only if the cache has stopped.
func (q *request) readObjects(ctx context.Context) (inventory.Current, error) {
	cached, isListed, err := q.controller.Owned(ctx, q.cr)
	if err != nil {
		return inventory.Current{}, err
	}
	cached = slices.DeleteFunc(cached, func(m *metav1.PartialObjectMetadata) bool {
		if m.Kind == secretKind { // All other Secrets are generated or stored.
			return !helmrelease.IsRelease(m)
		}
		return q.kind.IsStored(q.cr, m)
	})
	readAt := time.Now()
	q.lastObjects = func() inventory.Current { return q.known.inventory.Compare(cached, isListed, readAt) }
	return q.lastObjects(), nil
}

// releaseInputs frees the memory and the lane that the inputs occupy.
func (q *request) releaseInputs() {
	q.known.references.Release()
	q.reporter.storeWarnings = q.run.Finish()
}
