// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/memory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// Source combines the values, the status and the claims of DataPowerService as optional interfaces.
//
// Deprecated: Use [NewKind].
type Source struct {
	values.Source
	values.KindRequirer
	values.Watcher
	*claims.Reconciler
	*status.Reporter
	// Revisions is the result of [Values.Store].
	Revisions values.Store
	// Rollouts is the result of [Values.Stager].
	Rollouts values.Stager
}

// Values implements [values.Source].
func (s Source) Values(
	ctx context.Context, cr *unstructured.Unstructured, cluster values.Cluster,
) (map[string]any, error) {
	return s.Source.Values(ctx, cr, cluster)
}

// Stager implements [values.Staged].
func (s Source) Stager() values.Stager { return s.Rollouts }

// Store implements [values.Storer].
func (s Source) Store() values.Store { return s.Revisions }

// Watches implements [values.Watcher].
func (s Source) Watches() []values.Watch {
	return slices.Concat(s.Watcher.Watches(), s.Reconciler.Watches(), s.Reporter.Watches())
}

// Generated implements [values.Source].
func (s Source) Generated(cr *unstructured.Unstructured) ([]values.GeneratedSecret, error) {
	return generatedSecrets(s.Source.Generated, s.Reconciler, cr)
}

// KeptKinds implements [values.Hibernator].
func (s Source) KeptKinds() []schema.GroupKind { return keptKinds() }

// WithStore returns Values that store the revisions that they name, and that detect foreign CRDs.
//
// Deprecated: Use [NewKind].
func (v Values) WithStore(cached, live client.Reader, writer client.Writer) Values {
	v.adapter = &adapter{kind: newServiceKind(v, cached, live, writer, nil)}
	return v
}

// Values implements [values.Source].
//
// Deprecated: Use [Values.Preview] or [NewKind].
func (v Values) Values(
	ctx context.Context, cr *unstructured.Unstructured, cluster values.Cluster,
) (map[string]any, error) {
	if v.adapter == nil {
		return v.Preview(ctx, cr, cluster)
	}
	return v.adapter.values(ctx, cr, cluster)
}

// Watches implements [values.Watcher].
//
// Deprecated: Use [NewKind].
func (v Values) Watches() []values.Watch {
	if v.adapter == nil {
		return watchValues(func(_, _ client.Object) []reconcile.Request { return nil })
	}
	return watchValues(v.adapter.kind.stager.Places.Wake)
}

// Store implements [values.Storer].
//
// Deprecated: Use [NewKind].
func (v Values) Store() values.Store {
	if v.adapter == nil || !v.takesRevision() {
		return nil
	}
	return v.adapter
}

// Stager implements [values.Staged]. It returns nil before [Values.WithStore].
//
// Deprecated: Use [NewKind].
func (v Values) Stager() values.Stager {
	if v.adapter == nil {
		return nil
	}
	return v.adapter
}

// NewHooks is [NewKind] as hooks. The caller adds the hooks that validate.
//
// Deprecated: Use [NewKind].
func NewHooks(cached cache.Cache, live client.Reader, writer client.Client, service *config.Service) values.Hooks {
	keeper := claims.New(cached, live, writer, service.Values, service.Overrides)
	k := newServiceKind(NewValues(service), cached, live, writer, keeper)
	a := &adapter{kind: k}
	hooks := values.Hooks{
		ReferencedKinds: ReferencedKinds, References: k.References, Generated: k.Generated, Values: a.values,
		KindRequirer: k, Watcher: k, Preparer: k, Rollout: a, Hibernator: k, Reporter: a,
		Complete: a.complete, Fallbacks: a.fallbacks, Labeler: a,
	}
	if k.source.takesRevision() {
		hooks.Store = a
		hooks.Restorer = a
		hooks.EventSource = a
	}
	return hooks
}

// adapter offers a [serviceKind] as the released hooks. A hook gets no run, so the adapter keeps the open run of each
// service from one hook to the next.
type adapter struct {
	kind *serviceKind
	open memory.Map[openRun]
}

type openRun struct {
	*operatorRun
	// events are those of the last pruning that the caller has not taken yet.
	events []values.Event
}

func (a *adapter) runOf(cr *unstructured.Unstructured) storingRun {
	open := a.open.Get(cr)
	if open.operatorRun == nil {
		open.operatorRun = a.kind.newOperatorRun(cr, nil)
	}
	open.cr = cr
	return storingRun{open.operatorRun}
}

func (a *adapter) runIn(cr *unstructured.Unstructured, cluster values.Cluster) storingRun {
	r := a.runOf(cr)
	r.cluster = cluster
	return r
}

// resourceOf serves the hooks that get only the metadata of a service.
func resourceOf(metadata metav1.Object) *unstructured.Unstructured {
	cr := &unstructured.Unstructured{}
	cr.SetNamespace(metadata.GetNamespace())
	cr.SetName(metadata.GetName())
	cr.SetUID(metadata.GetUID())
	cr.SetAnnotations(metadata.GetAnnotations())
	return cr
}

func (a *adapter) Load(ctx context.Context, in values.Staging) error {
	return a.runOf(in.Resource).stager.Load(ctx, in)
}

func (a *adapter) complete(ctx context.Context, cr *unstructured.Unstructured) error {
	return a.runOf(cr).restoreDropped(ctx)
}

func (a *adapter) UpdateMetadata(ctx context.Context, cr *unstructured.Unstructured, objects values.Objects) error {
	return a.runOf(cr).UpdateMetadata(ctx, objects)
}

func (a *adapter) AddMetadata(cr *unstructured.Unstructured, object metav1.Object) error {
	return a.runOf(cr).AddMetadata(object)
}

func (a *adapter) Restore(
	ctx context.Context, cr *unstructured.Unstructured, missing []string,
) (map[string]map[string][]byte, error) {
	return a.runOf(cr).Restore(ctx, missing)
}

func (a *adapter) values(
	ctx context.Context, cr *unstructured.Unstructured, cluster values.Cluster,
) (map[string]any, error) {
	r := a.runIn(cr, cluster)
	r.revision = assembly.Revision{} // A caller may begin again without Finish.
	r.values = nil
	return r.Values(ctx)
}

func (a *adapter) IsRecorded(ctx context.Context, in values.Staging) (bool, error) {
	return a.runOf(in.Resource).IsRecorded(ctx, in)
}

func (a *adapter) Stage(
	ctx context.Context, in values.Staging, rendered kind.Objects, isRepair bool,
) (_ kind.Objects, _ kind.Commit, err error) {
	r := a.runIn(in.Resource, in.Cluster)
	if isRepair {
		return repairRun(r).Stage(ctx, in, rendered)
	}
	if r.service, err = r.source.decode(in.Resource); err != nil { // A caller may stage without Values.
		return nil, nil, err
	}
	return r.Stage(ctx, in, rendered)
}

func (a *adapter) Write(ctx context.Context, cr *unstructured.Unstructured, exists values.ExistenceCheck) error {
	return a.runOf(cr).Write(ctx, exists)
}

func (a *adapter) fallbacks(ctx context.Context, in values.Staging) ([]values.Fallback, error) {
	offered, err := a.runIn(in.Resource, in.Cluster).Fallbacks(ctx, in)
	var fallbacks []values.Fallback
	for _, f := range offered {
		fallbacks = append(fallbacks, values.Fallback{
			Resource: f.Resource, Baseline: f.Baseline, Values: f.Run.Values, Stage: f.Run.Stage,
		})
	}
	return fallbacks, err
}

func (a *adapter) NextStep(ctx context.Context, in values.Staging) (values.Step, error) {
	return a.runOf(in.Resource).NextStep(ctx, in)
}

func (a *adapter) Advance(ctx context.Context, in values.Staging) (*unstructured.Unstructured, error) {
	step, err := a.NextStep(ctx, in)
	if err != nil || step.Record == nil {
		return nil, err
	}
	if err = step.Record(ctx); err != nil && step.NeedsRecord {
		return nil, err
	}
	return step.Workload, err
}

func (a *adapter) Has(cr metav1.Object, object *metav1.PartialObjectMetadata) bool {
	return a.kind.IsStored(cr, object)
}

func (a *adapter) Prune(
	ctx context.Context, cr *unstructured.Unstructured, exists values.ExistenceCheck, hibernating bool,
) error {
	events, err := a.runOf(cr).Prune(ctx, exists, hibernating)
	open := a.open.Get(cr)
	open.events = append(open.events, events...)
	return err
}

func (a *adapter) TakeEvents(cr metav1.Object) []values.Event {
	open := a.open.Get(cr)
	events := slices.Concat(open.events, a.kind.caches.Get(cr).store.TakeEvents())
	open.events = nil
	return events
}

// Finish opens the next run, which keeps the applied versions until the report.
func (a *adapter) Finish(metadata metav1.Object) []string {
	cr := resourceOf(metadata)
	finished := a.runOf(cr)
	next := a.kind.newOperatorRun(cr, nil)
	next.appliedVersions = finished.appliedVersions
	a.open.Get(cr).operatorRun = next
	return finished.Finish()
}

func (a *adapter) ConditionTypes() []string { return a.kind.ConditionTypes() }

func (a *adapter) Report(
	ctx context.Context, cr *unstructured.Unstructured, objects values.Objects,
) (values.Report, error) {
	r := a.runOf(cr)
	defer func() { r.appliedVersions = nil }()
	return r.Report(ctx, objects)
}

func (a *adapter) Forget(name types.NamespacedName) {
	a.open.Forget(name)
	a.kind.Forget(name)
}
