// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/lanes"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/rollouts"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/store"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/memory"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// NewKind returns what DataPowerService adds to the reconciler: its values, revisions, rollouts, claims and status.
// cached must have the metadata of Secrets, ConfigMaps and CRDs, and the pods and StatefulSets of services.
func NewKind(
	cached cache.Cache, live client.Reader, writer client.Client, site *config.Service, validator kind.Validator,
) kind.Kind {
	k := &serviceKind{
		source: NewValues(site), validator: validator, cached: cached, live: live, writer: writer,
		claims: claims.New(cached, live, writer, site.Values, site.Overrides),
		lanes:  lanes.New(clock.RealClock{}), stager: newStager(site, cached, live),
	}
	k.stager.Writer = writer
	k.claims.Record = func(cr metav1.Object) rolloutrecord.Record { return k.caches.Get(cr).rollout.Record() }
	k.reporter = &status.Reporter{
		Cached: cached, Live: live, Catalogue: site.Catalogue, Config: site,
		Clock: clock.RealClock{}, Claims: k.claims, Place: k.stager.Places.Of, Record: k.claims.Record,
		Warnings: func(svc *v1beta3.DataPowerService) []v1beta3.Warning {
			return k.caches.Get(svc).rollout.HeldBack(svc)
		},
	}
	return k
}

// serviceKind implements [kind.Kind].
type serviceKind struct {
	kind.Plain
	source       Values
	validator    kind.Validator
	cached, live client.Reader
	writer       client.Writer
	claims       *claims.Reconciler
	reporter     *status.Reporter
	lanes        *lanes.Lanes
	// stager is copied for each run.
	stager rollouts.Stager
	caches memory.Map[serviceCache]
}

// serviceCache is everything about one service that outlives a reconcile.
type serviceCache struct {
	// assembly has the last assembly, which may be one that was refused.
	assembly assembly.Cache
	store    store.Cache
	rollout  rollouts.Cache
	// dropped is the last known [run.dropped]. A paused service warns about these fields without loading its record.
	dropped []string
}

func (k *serviceKind) Begin(cr *unstructured.Unstructured, cluster kind.Cluster) kind.Run {
	return k.newOperatorRun(cr, cluster)
}

func (k *serviceKind) Forget(name types.NamespacedName) {
	k.caches.Forget(name)
	k.reporter.Forget(name)
	k.stager.Places.Forget(name)
}

func (k *serviceKind) Validate(cr *unstructured.Unstructured) error { return k.validator.Validate(cr) }

func (k *serviceKind) ValidateRecorded(chartValues map[string]any) error {
	return k.validator.ValidateRecorded(chartValues)
}

func (k *serviceKind) BeforeApply(ctx context.Context, cr *unstructured.Unstructured) error {
	r := newRun(k.source, k.stager, k.caches.Get(cr), cr, nil)
	if err := r.checkStart(ctx, k.claims); err != nil {
		return err
	}
	if err := r.awaitMove(ctx); err != nil {
		return err
	}
	return k.claims.BeforeApply(ctx, cr)
}

func (k *serviceKind) Retain(ctx context.Context, cr *unstructured.Unstructured) error {
	return k.claims.Retain(ctx, cr)
}

func (k *serviceKind) BeforeDelete(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	return k.claims.BeforeDelete(ctx, cr)
}

// keptKinds are the kinds that hibernation does not delete. Users keep their settings in the default monitor.
func keptKinds() []schema.GroupKind { return []schema.GroupKind{MonitorKind.GroupKind()} }

func (*serviceKind) KeptKinds() []schema.GroupKind { return keptKinds() }
func (*serviceKind) HasFallbacks() bool            { return true }
func (k *serviceKind) ConditionTypes() []string    { return k.reporter.ConditionTypes() }

func (k *serviceKind) Watches() []kind.Watch {
	return slices.Concat(watchValues(k.stager.Places.Wake), k.claims.Watches(), k.reporter.Watches())
}

func (*serviceKind) IsStored(cr metav1.Object, object *metav1.PartialObjectMetadata) bool {
	return store.Keeps(cr.GetName(), revision.Ref{Kind: object.Kind, Name: object.Name})
}
