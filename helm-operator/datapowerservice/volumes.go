package datapowerservice

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// Source combines all that the reconciler needs for DataPowerService: its values, its status and its claims.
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
