package datapowerservice

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// NewHooks returns what DataPowerService adds to the reconciler: its values, revisions, rollouts, claims and status.
// [Values.WithStore] says what cached must have. The caller adds the hooks that validate.
func NewHooks(cached cache.Cache, live client.Reader, writer client.Client, service *config.Service) values.Hooks {
	keeper := claims.New(cached, live, writer, service.Values, service.Overrides)
	reporter := &status.Reporter{
		Cached: cached, Live: live, Catalogue: service.Catalogue, Clock: clock.RealClock{}, Claims: keeper,
		Config: service,
	}
	own := NewValues(service).WithStore(cached, live, writer)
	own.foreignCRDs = reporter.ForeignCRDs // The values and the status must agree about the CRDs.
	own.foreignCRDLacks = reporter.ForeignCRDLacks
	reporter.Record = own.stager.Record
	all := Source{Source: own, Watcher: own, Reconciler: keeper, Reporter: reporter}
	hooks := values.Hooks{
		ReferencedKinds: ReferencedKinds, References: own.References, Generated: all.Generated, Values: own.Values,
		KindRequirer: own, Watcher: all, Preparer: keeper, Rollout: own.stager, Hibernator: all, Reporter: reporter,
		Complete: own.restoreDropped, Fallbacks: own.fallbacks, Labeler: own.labeler,
	}
	if own.store != nil {
		hooks.Store, hooks.Restorer, hooks.EventSource = own.store, own.store, own.store
	}
	return hooks
}

// Source combines the values, the status and the claims of DataPowerService as optional interfaces. See [NewHooks].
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

// Watches implements values.Watcher.
func (s Source) Watches() []values.Watch {
	return slices.Concat(s.Watcher.Watches(), s.Reconciler.Watches(), s.Reporter.Watches())
}

// Generated implements [values.Source]. Data on a volume can be read only with the passphrase that encrypted them, so
// generated passphrases and passwords are kept as long as the volumes.
func (s Source) Generated(cr *unstructured.Unstructured) ([]values.GeneratedSecret, error) {
	secrets, err := s.Source.Generated(cr)
	if err != nil {
		return nil, err
	}
	if len(secrets) > 0 {
		outlives, err := s.Outlives(cr)
		if err != nil {
			return nil, err
		}
		for i := range secrets {
			secrets[i].Outlives = outlives
		}
	}
	return append(secrets, hashKeyOf(cr.GetName())), nil
}

// KeptKinds implements [values.Hibernator]. Users keep their settings in the default monitor.
func (s Source) KeptKinds() []schema.GroupKind { return []schema.GroupKind{MonitorKind.GroupKind()} }
