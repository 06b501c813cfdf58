// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// Source combines the values, the status and the claims of DataPowerService as optional interfaces.
//
// Deprecated: Use [NewHooks].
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
	return kind{s.Source, s.Watcher, s.Reconciler, s.Reporter}.Watches()
}

// Generated implements [values.Source].
func (s Source) Generated(cr *unstructured.Unstructured) ([]values.GeneratedSecret, error) {
	return kind{source: s.Source, claims: s.Reconciler}.Generated(cr)
}

// KeptKinds implements [values.Hibernator].
func (s Source) KeptKinds() []schema.GroupKind { return kind{}.KeptKinds() }

// WithStore returns Values that store the revisions that they name, and that detect foreign CRDs.
//
// Deprecated: Use [NewHooks].
func (v Values) WithStore(cached, live client.Reader, writer client.Writer) Values {
	return v.inOperator(&status.Reporter{Cached: cached, Live: live}, writer)
}

// Store implements [values.Storer].
//
// Deprecated: Use [NewHooks].
func (v Values) Store() values.Store {
	if v.operator == nil || !v.takesRevision() {
		return nil
	}
	return v.operator
}

// Stager implements [values.Staged]. It returns nil before [Values.WithStore].
//
// Deprecated: Use [NewHooks].
func (v Values) Stager() values.Stager {
	if v.operator == nil {
		return nil
	}
	return v.operator
}
