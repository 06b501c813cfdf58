// Package exposedapi adds values from the cluster to the chart exposedapi: whether another API has the path of an API,
// and which routes must precede its own. It computes the status, and copies the URL to the Component that owns an API.
package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

const (
	istioGroup = "networking.istio.io"
	// fieldManager owns the fields that the operator writes outside of the chart: in the status of Components, and
	// in routes from which it removes a rule.
	fieldManager = "datapower-helm-operator-exposure"
)

// errUnknown is returned for an API that was deleted or created just now. An event will reconcile it.
var errUnknown = errors.New("the API is not known")

var (
	virtualServiceKind = schema.GroupKind{Group: istioGroup, Kind: paths.KindVirtualService}
	gatewayKind        = schema.GroupKind{Group: istioGroup, Kind: "Gateway"}
	serviceMonitorKind = schema.GroupKind{Group: "monitoring.coreos.com", Kind: "ServiceMonitor"}
)

// Source is what one kind of API adds to the reconciler. It implements [kind.Kind].
type Source struct {
	kind.Plain
	cluster  *Cluster
	kind     string
	settings config.APISettings
	aliases  aliasIndex
	changed  chan event.GenericEvent
	// synced is closed when all APIs of the kind are known.
	synced     chan struct{}
	syncedOnce sync.Once
}

// Begin implements [kind.Kind].
func (s *Source) Begin(cr *unstructured.Unstructured, _ kind.Cluster) kind.Run {
	return run{Source: s, cr: cr}
}

// OnChange implements [kind.Kind]. All APIs together determine which one gets a path.
func (s *Source) OnChange(before, after *unstructured.Unstructured) {
	if after == nil {
		key := keyOf(before)
		s.cluster.paths.Forget(key)
		s.cluster.metrics.setConditions(key, nil)
		s.cluster.corrector.setUndeployable(before, false)
		s.cluster.corrector.schedule(key.Namespace, s.settings.Settings) // A restored route outlives its API.
	} else {
		api := oda.Read(after)
		s.cluster.paths.Set(api, s.settings.Settings)
		isHalted := isPaused(after) || after.GetDeletionTimestamp() != nil
		if isHalted { // For an active API, Report records whether it is stuck.
			s.cluster.corrector.setUndeployable(after, true)
		}
		isEdited := before != nil && before.GetGeneration() != after.GetGeneration()
		if isHalted || isEdited { // An internal API has no route that would change.
			s.cluster.corrector.schedule(api.Namespace, s.settings.Settings)
		}
	}
	s.followIgnoreRule(before, after)
	s.cluster.follow(before, after)
}

// Forget implements [kind.Kind].
func (s *Source) Forget(name types.NamespacedName) {
	s.cluster.corrector.setServed(oda.Key{Kind: s.kind, Namespace: name.Namespace, Name: name.Name}, false)
}

// OnSynced implements [kind.Kind].
func (s *Source) OnSynced() { s.syncedOnce.Do(func() { close(s.synced) }) }

func keyOf(cr *unstructured.Unstructured) oda.Key {
	return oda.Key{Kind: cr.GetKind(), Namespace: cr.GetNamespace(), Name: cr.GetName()}
}

// Changed implements [kind.Kind].
func (s *Source) Changed() <-chan event.GenericEvent { return s.changed }

// RequiredKinds implements [kind.Kind].
func (s *Source) RequiredKinds(cr *unstructured.Unstructured) ([]kind.RequiredKind, error) {
	api := oda.Read(cr)
	var out []kind.RequiredKind
	place, _ := s.cluster.paths.Place(api, s.settings.Settings)
	if _, exposure := s.settings.Route(api); exposure == oda.Routed && place.Conflict == nil {
		out = append(out, kind.RequiredKind{
			GroupKind: virtualServiceKind, Versions: s.settings.IstioVersions, CRD: "virtualservices." + istioGroup,
		})
	}
	if oda.Metrics(api.Type) && !api.External() && s.settings.Metrics == oda.MetricsServiceMonitor {
		out = append(out, kind.RequiredKind{
			GroupKind: serviceMonitorKind, Versions: []string{"v1"}, CRD: "servicemonitors." + serviceMonitorKind.Group,
		})
	}
	return out, nil
}

// ConditionTypes implements [kind.Kind].
func (s *Source) ConditionTypes() []string { return status.ConditionTypes }

// isUndeployable reports whether the conditions of a release say that the spec cannot be deployed.
func isUndeployable(conditions []metav1.Condition) bool {
	return meta.IsStatusConditionTrue(conditions, datapower.ConditionIrreconcilable) ||
		meta.IsStatusConditionTrue(conditions, datapower.ConditionReleaseFailed)
}

// observe reads the inputs of the status.
func (s *Source) observe(ctx context.Context, cr *unstructured.Unstructured, objects kind.View) (status.Input, error) {
	api := oda.Read(cr)
	place, _ := s.cluster.paths.Place(api, s.settings.Settings)
	in := status.Input{
		API: api, Settings: s.settings.Settings, Conditions: objects.Conditions(),
		Route: objects.UID(virtualServiceKind, api.Name), Monitor: objects.UID(serviceMonitorKind, api.Name),
		Conflict: place.Conflict, Obstacle: place.Obstacle, Unenforced: unenforced(cr, api, s.settings),
		AnnotatedFor: s.annotatedFor(api), BasicAuth: basicAuthOf(cr), Shorter: place.Shorter, Now: time.Now(),
		Barrier: s.cluster.paths.BarrierOf(api.Key),
	}
	if isPaused(cr) {
		in.HeldBack = !s.cluster.paths.IsDeployed(api.Key, corsPolicyOf(cr, s.settings))
	}
	if s.cluster.paths.Refuses(api.Key) {
		in.KeptClosedBy = s.ignoreRuleOf(cr)
	}
	if api.External() {
		return in, nil
	}
	err := s.observeService(ctx, &in)
	if err != nil {
		return in, err
	}
	if annotator := s.cluster.annotator; annotator != nil && in.Service != nil {
		in.AnnotationError = annotator.Failure(in.Service)
	}
	endpoints := &discoveryv1.EndpointSliceList{}
	err = s.cluster.cached.List(ctx, endpoints, client.InNamespace(api.Namespace), client.UnsafeDisableDeepCopy,
		client.MatchingLabels{discoveryv1.LabelServiceName: api.Implementation})
	if err != nil {
		return in, fmt.Errorf("list the endpoints of Service %s: %w", api.Implementation, err)
	}
	for i := range endpoints.Items {
		in.ReadyEndpoint = in.ReadyEndpoint || anyReady(&endpoints.Items[i])
	}
	if in.Route != "" {
		in.Entrypoint, err = s.cluster.entrypoint(ctx, s.gatewayOf(api), s.settings.PublicHostname != "", objects)
		// The rivals are read last, so that a later change of a VirtualService finds the cached entrypoint.
		in.Rivals = s.cluster.paths.Rivals(api.Key)
		for i, rival := range in.Rivals {
			in.Rivals[i].IgnoreRule = s.cluster.ignoreRule(rival.Owner)
		}
	}
	return in, err
}

// observeService reads the API's Service, and the Service behind it if the first one is an alias.
func (s *Source) observeService(ctx context.Context, in *status.Input) (err error) {
	if in.Service, err = s.cluster.service(ctx, in.API.Namespace, in.API.Implementation); err != nil {
		return err
	}
	key, found := aliasTarget(in.Service)
	isWatched := len(s.cluster.namespaces) == 0 || slices.Contains(s.cluster.namespaces, key.Namespace)
	if !found || !isWatched || !s.settings.AllowExternalName {
		return nil
	}
	target, err := s.cluster.service(ctx, key.Namespace, key.Name)
	if !isAlias(target) { // Istio does not follow an alias of an alias.
		in.AliasTarget = target
	}
	return err
}

func (s *Source) gatewayOf(api oda.API) string {
	return oda.QualifiedGateway(s.settings.Gateway, api.Namespace)
}
