// Package exposedapi adds values from the cluster to the chart exposedapi: whether another API has the path of an API,
// and which routes must precede its own. It computes the status, and copies the URL to the Component that owns an API.
package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	release "github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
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

// Source provides the values and the status for one kind of API.
type Source struct {
	values.None
	cluster  *Cluster
	kind     string
	settings config.APISettings
	aliases  aliasIndex
	changed  chan event.GenericEvent
	// synced is closed when all APIs of the kind are known.
	synced     chan struct{}
	syncedOnce sync.Once
}

// OnChange implements [values.ChangeObserver]. All APIs together determine which one gets a path.
func (s *Source) OnChange(before, after *unstructured.Unstructured) {
	if after == nil {
		key := keyOf(before)
		s.cluster.paths.Forget(key)
		s.cluster.metrics.setConditions(key, nil)
		s.cluster.guard.observeAPI(before, false)
		s.cluster.guard.observe(before, s.settings.Settings) // A restored route outlives its API.
	} else {
		api := oda.Read(after)
		s.cluster.paths.Set(api, s.settings.Settings)
		if isPaused(after) || after.GetDeletionTimestamp() != nil { // Otherwise the reconcile knows better.
			s.cluster.guard.observeAPI(after, true)
		}
	}
	s.cluster.follow(before, after)
}

// OnSynced implements [values.ChangeObserver].
func (s *Source) OnSynced() { s.syncedOnce.Do(func() { close(s.synced) }) }

func keyOf(cr *unstructured.Unstructured) oda.Key {
	return oda.Key{Kind: cr.GetKind(), Namespace: cr.GetNamespace(), Name: cr.GetName()}
}

// Changed implements [values.Notifier].
func (s *Source) Changed() <-chan event.GenericEvent { return s.changed }

// Values implements [values.Source].
func (s *Source) Values(ctx context.Context, cr *unstructured.Unstructured, _ values.Cluster) (map[string]any, error) {
	api := oda.Read(cr)
	place, known := s.cluster.paths.Place(api, s.settings.Settings)
	if !known {
		return nil, errUnknown
	}
	labels := map[string]any{}
	for k, v := range cr.GetLabels() {
		labels[k] = v
	}
	out := map[string]any{"name": cr.GetName(), "labels": labels}
	if err := s.addMetricsPort(ctx, api, out); err != nil {
		return nil, err
	}
	if place.Conflict != nil {
		out["conflict"] = place.Conflict.String()
		return out, nil
	}
	if len(place.Longer) > 0 {
		out["longerPaths"] = place.Longer
	}
	if err := s.withoutAliases(ctx, api.Namespace, api.Implementation, out); err != nil {
		return nil, err
	}
	if out["conflict"] != nil {
		return out, nil // A refused policy must not keep the route that the API had before.
	}
	if err := CheckPolicies(cr, s.settings); err != nil {
		return nil, err
	}
	return out, nil
}

// CheckPolicies returns a [*values.BlockedError] if the settings refuse an API because of its policies.
func CheckPolicies(cr *unstructured.Unstructured, settings config.APISettings) error {
	if asked := unenforced(cr, oda.Read(cr), settings); len(asked) > 0 && settings.RefuseUnsupported {
		return &values.BlockedError{Reason: status.ReasonNotEnforced, Message: fmt.Sprintf(
			"the spec is refused, because the gateway cannot enforce %s. Remove these fields, or ask an administrator "+
				"to set APIOPERATORISTIO_UNSUPPORTEDPOLICIES=ignore", strings.Join(asked, ", "))}
	}
	return nil
}

// RequiredKinds implements [values.KindRequirer].
func (s *Source) RequiredKinds(cr *unstructured.Unstructured) ([]values.RequiredKind, error) {
	api := oda.Read(cr)
	var out []values.RequiredKind
	place, _ := s.cluster.paths.Place(api, s.settings.Settings)
	if _, exposure := s.settings.Route(api); exposure == oda.Routed && place.Conflict == nil {
		out = append(out, values.RequiredKind{GroupKind: virtualServiceKind, Versions: s.settings.IstioVersions, CRD: "virtualservices." + istioGroup})
	}
	if oda.Metrics(api.Type) && !api.External() && s.settings.Metrics == oda.MetricsServiceMonitor {
		out = append(out, values.RequiredKind{GroupKind: serviceMonitorKind, Versions: []string{"v1"}, CRD: "servicemonitors." + serviceMonitorKind.Group})
	}
	return out, nil
}

// ConditionTypes implements [values.Reporter].
func (s *Source) ConditionTypes() []string { return status.ConditionTypes }

// Report implements [values.Reporter].
func (s *Source) Report(ctx context.Context, cr *unstructured.Unstructured, objects values.Objects) (values.Report, error) {
	in, err := s.observe(ctx, cr, objects)
	if err != nil {
		return values.Report{}, err
	}
	computed := status.Compute(in)
	report := values.Report{Fields: map[string]any{}, Conditions: computed.Conditions, Events: status.Transitions(in.Conditions, computed.Conditions)}
	if computed.APIStatus != nil {
		if report.Fields["apiStatus"], err = runtime.DefaultUnstructuredConverter.ToUnstructured(computed.APIStatus); err != nil {
			return report, fmt.Errorf("encode the status: %w", err)
		}
	}
	if computed.Ready != nil {
		report.Fields["implementation"] = map[string]any{"ready": *computed.Ready}
	}
	report.Conditions = slices.Concat(report.Conditions, status.Progress(in, computed.Conditions))
	report.RequeueAfter = status.UntilStalled(in)
	for i := range report.Conditions {
		report.Conditions[i].ObservedGeneration = cr.GetGeneration()
	}
	isPublished := in.Route != "" // A route can serve even while the condition Routed is False.
	isUnprotected := isPublished && len(in.Unenforced) > 0 && lacksProtection(cr, in.API, s.settings)
	s.cluster.metrics.setUnprotected(in.API.Key, isUnprotected)
	s.cluster.metrics.setConditions(in.API.Key, computed.Conditions)
	s.cluster.guard.observeAPI(cr, isUndeployable(in.Conditions))
	if _, known := s.cluster.paths.Place(in.API, s.settings.Settings); !known {
		s.cluster.metrics.setConditions(in.API.Key, nil) // it was deleted during the reconcile
		s.cluster.guard.observeAPI(cr, false)
	}
	if kind, listed := objects.Listed(componentKind); listed && in.API.Component != "" {
		if in.API.External() {
			computed = externalStatus(cr)
		}
		report.AfterWrite = func(ctx context.Context) error { return s.cluster.report(ctx, in.API, kind, computed) }
	}
	return report, nil
}

// isUndeployable reports whether the conditions of a release say that the spec cannot be deployed.
func isUndeployable(conditions []metav1.Condition) bool {
	return meta.IsStatusConditionTrue(conditions, release.Irreconcilable) ||
		meta.IsStatusConditionTrue(conditions, release.ReleaseFailed)
}

// observe reads the inputs of the status.
func (s *Source) observe(ctx context.Context, cr *unstructured.Unstructured, objects values.Objects) (status.Input, error) {
	api := oda.Read(cr)
	place, _ := s.cluster.paths.Place(api, s.settings.Settings)
	in := status.Input{
		API: api, Settings: s.settings.Settings, Conditions: objects.Conditions(),
		Route: objects.UID(virtualServiceKind, api.Name), Monitor: objects.UID(serviceMonitorKind, api.Name),
		Conflict: place.Conflict, TooMany: place.TooMany,
		Unenforced:   slices.Concat(unenforced(cr, api, s.settings), mistakes(cr, api, s.settings)),
		AnnotatedFor: s.annotatedFor(api), BasicAuth: basicAuthOf(cr), Now: time.Now(),
	}
	if isPaused(cr) {
		in.HeldBack = !s.cluster.paths.IsDeployed(api.Key, corsPolicyOf(cr, s.settings))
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
