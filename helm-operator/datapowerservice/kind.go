// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/lanes"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/rollouts"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/store"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/memory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// NewKind returns what DataPowerService adds to the reconciler: its values, revisions, rollouts, claims and status.
// cached must have the metadata of Secrets, ConfigMaps and CRDs, and the pods and StatefulSets of services.
func NewKind(
	cached cache.Cache, live client.Reader, writer client.Client, site *config.Service, validator kind.Validator,
) kind.Opaque {
	keeper := claims.New(cached, live, writer, site.Values, site.Overrides)
	k := newServiceKind(NewValues(site), cached, live, writer, keeper)
	k.Validator = validator
	return kind.Wrap(k)
}

// serviceKind implements [kind.Kind].
type serviceKind struct {
	defaults
	kind.Validator
	values.KindRequirer
	values.Preparer
	kind.Retainer

	source       Values
	cached, live client.Reader
	writer       client.Writer
	claims       *claims.Reconciler
	reporter     *status.Reporter
	lanes        *lanes.Lanes
	// stager is copied for each run.
	stager rollouts.Stager
	caches memory.Map[serviceCache]
}

// defaults puts [kind.Plain] one level deeper, so that the methods of the other embedded fields take precedence.
type defaults struct{ kind.Plain }

// serviceCache is everything about one service that outlives a reconcile.
type serviceCache struct {
	// assembly has the last assembly, which may be one that was refused.
	assembly assembly.Cache
	store    store.Cache
	rollout  rollouts.Cache
	// dropped is the last known [run.dropped]. A paused service warns about these fields without loading its record.
	dropped []string
}

func newServiceKind(
	source Values, cached, live client.Reader, writer client.Writer, keeper *claims.Reconciler,
) *serviceKind {
	k := &serviceKind{
		KindRequirer: source, Preparer: keeper, Retainer: keeper,
		source: source, cached: cached, live: live, writer: writer, claims: keeper,
		lanes: lanes.New(clock.RealClock{}), stager: newStager(source.config, cached, live),
	}
	k.stager.Writer = writer
	k.reporter = &status.Reporter{
		Cached: cached, Live: live, Catalogue: source.config.Catalogue, Config: source.config,
		Clock: clock.RealClock{}, Claims: keeper, Place: k.stager.Places.Of,
		Record: func(cr metav1.Object) rolloutstate.Record { return k.caches.Get(cr).rollout.Record() },
		Warnings: func(svc *v1beta3.DataPowerService) []v1beta3.Warning {
			return k.caches.Get(svc).rollout.HeldBack(svc)
		},
	}
	return k
}

func (k *serviceKind) Begin(cr *unstructured.Unstructured, cluster values.Cluster) kind.Run {
	r := k.newOperatorRun(cr, cluster)
	if !k.source.takesRevision() {
		return r
	}
	return storingRun{r}
}

func (k *serviceKind) Forget(name types.NamespacedName) {
	k.caches.Forget(name)
	k.stager.Places.Forget(name)
}

func (*serviceKind) ReferencedKinds() []schema.GroupVersionKind { return ReferencedKinds }
func (*serviceKind) HasFallbacks() bool                         { return true }
func (*serviceKind) KeptKinds() []schema.GroupKind              { return keptKinds() }
func (k *serviceKind) ConditionTypes() []string                 { return k.reporter.ConditionTypes() }

// keptKinds are the kinds that hibernation does not delete. Users keep their settings in the default monitor.
func keptKinds() []schema.GroupKind { return []schema.GroupKind{MonitorKind.GroupKind()} }

func (k *serviceKind) Watches() []values.Watch {
	return slices.Concat(watchValues(k.stager.Places.Wake), k.claims.Watches(), k.reporter.Watches())
}

func (k *serviceKind) References(cr *unstructured.Unstructured) ([]values.Reference, error) {
	return k.source.References(cr)
}

func (k *serviceKind) IsStored(cr metav1.Object, object *metav1.PartialObjectMetadata) bool {
	return k.source.takesRevision() && store.Keeps(cr.GetName(), revision.Ref{Kind: object.Kind, Name: object.Name})
}

func (k *serviceKind) Generated(cr *unstructured.Unstructured) ([]values.GeneratedSecret, error) {
	return generatedSecrets(k.source.Generated, k.claims, cr)
}

// generatedSecrets adds the hash key to the Secrets of a spec. Data on a volume can be read only with the passphrase
// that encrypted them, so generated passphrases and passwords are kept as long as the volumes.
func generatedSecrets(
	ofSpec func(*unstructured.Unstructured) ([]values.GeneratedSecret, error),
	keeper *claims.Reconciler, cr *unstructured.Unstructured,
) ([]values.GeneratedSecret, error) {
	secrets, err := ofSpec(cr)
	if err != nil {
		return nil, err
	}
	if len(secrets) > 0 {
		outlives, err := keeper.Outlives(cr)
		if err != nil {
			return nil, err
		}
		for i := range secrets {
			secrets[i].Outlives = outlives
		}
	}
	return append(secrets, assembly.HashKeyOf(cr.GetName())), nil
}
