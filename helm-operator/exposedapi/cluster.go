package exposedapi

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/pods"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// changeBuffer is how many changed APIs can wait for their reconcile before event handlers block.
const changeBuffer = 1024

// Cluster has the state that all kinds of APIs share, because their paths may conflict and they use the same gateways.
type Cluster struct {
	cached     client.Reader
	client     client.Client
	namespaces []string
	metrics    *Metrics
	paths      *paths.Directory
	kinds      map[string]*Source
	// first is closed when the first API is observed.
	first     chan struct{}
	firstOnce sync.Once
	annotator *pods.Annotator // nil unless pods are annotated
	corrector *corrector      // nil until CorrectRoutes is called
	// ignoreRules has [Source.ignoreRuleOf] for the [oda.Key] of each API.
	ignoreRules sync.Map
	// routeKind is the watched version of VirtualService. It is nil until the first VirtualService is observed.
	routeKind atomic.Pointer[schema.GroupVersionKind]

	mu sync.Mutex
	// entrypoints caches the entrypoints of the APIs' gateways by "namespace/name".
	entrypoints map[string]entrypoint
}

type entrypoint struct {
	status.Entrypoint
	stale bool // it may have changed
	// hasName is true if the Service was chosen for a public host name. Each kind of API has its own settings.
	hasName bool
}

// NewCluster returns a Cluster. namespaces are the watched ones, nil for all.
func NewCluster(mgr manager.Manager, namespaces []string, metrics *Metrics) *Cluster {
	c := &Cluster{
		cached: mgr.GetCache(), client: mgr.GetClient(), namespaces: namespaces, metrics: metrics, kinds: map[string]*Source{},
		first: make(chan struct{}), entrypoints: map[string]entrypoint{},
	}
	c.paths = paths.NewDirectory(c.reconcile)
	return c
}

// AnnotatePods annotates pods if the mode requires it. Otherwise it removes annotations of former settings, once there
// is an API.
func (c *Cluster) AnnotatePods(mgr manager.Manager, mode oda.MetricsMode) error {
	if mode == oda.MetricsServiceMonitor {
		return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
			select {
			case <-ctx.Done():
				return nil
			case <-c.first:
			}
			if err := pods.Sweep(ctx, mgr.GetAPIReader(), c.client, c.namespaces); err != nil && ctx.Err() == nil {
				mgr.GetLogger().Error(err, "pods may keep annotations of another OPENMETRICS_IMPLEMENTATION")
			}
			return nil
		}))
	}
	c.annotator = &pods.Annotator{
		Cached: c.cached, Client: c.client, Mode: mode, OnWrite: func(err error) { c.metrics.countWrite(writtenPod, err) },
		APIs: func(namespace string) []oda.API {
			return c.paths.Find(func(a oda.API) bool {
				return a.Namespace == namespace && oda.Metrics(a.Type) && c.kinds[a.Kind].settings.Metrics == mode
			})
		},
		OnFailure: func(namespace string) {
			for _, api := range c.annotator.APIs(namespace) {
				c.reconcile([]oda.Key{api.Key})
			}
		},
	}
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		for _, s := range c.kinds { // without all APIs, pods would lose annotations
			select {
			case <-ctx.Done():
				return nil
			case <-s.synced:
			}
		}
		return c.annotator.Run(ctx, mgr)
	}))
}

// follow reconciles the pods whose annotations depend on a change of an API, and the other APIs of these pods.
func (c *Cluster) follow(before, after *unstructured.Unstructured) {
	c.firstOnce.Do(func() { close(c.first) })
	if c.annotator == nil || before != nil && after != nil && before.GetUID() == after.GetUID() && before.GetGeneration() == after.GetGeneration() {
		return
	}
	for _, u := range []*unstructured.Unstructured{before, after} {
		if u == nil {
			continue
		}
		if api := oda.Read(u); oda.Metrics(api.Type) {
			c.annotator.Changed(client.ObjectKey{Namespace: api.Namespace, Name: api.Implementation})
			for _, other := range c.metricsOf(api) {
				if other.Key != api.Key {
					c.reconcile([]oda.Key{other.Key})
				}
			}
		}
	}
}

// Source returns the source of a kind with the given settings. Call it for all kinds before the manager starts.
func (c *Cluster) Source(kind string, settings config.APISettings) *Source {
	s := &Source{
		cluster: c, kind: kind, settings: settings, changed: make(chan event.GenericEvent, changeBuffer), synced: make(chan struct{}),
		aliases: aliasIndex{targets: map[client.ObjectKey]client.ObjectKey{}},
	}
	c.kinds[kind] = s
	return s
}

// reconcile enqueues APIs.
func (c *Cluster) reconcile(keys []oda.Key) {
	for _, key := range keys {
		if s := c.kinds[key.Kind]; s != nil {
			s.changed <- event.GenericEvent{Object: &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}}
		}
	}
}

// entrypoint returns the entrypoint of a gateway. hasName is true if the settings have a public host name.
func (c *Cluster) entrypoint(
	ctx context.Context, gateway string, hasName bool, objects kind.View,
) (status.Entrypoint, error) {
	c.mu.Lock() // held while reading, so that a concurrent change invalidates the result afterwards
	defer c.mu.Unlock()
	if known, ok := c.entrypoints[gateway]; ok && !known.stale && known.hasName == hasName {
		return known.Entrypoint, nil
	}
	namespace, name, _ := strings.Cut(gateway, "/")
	kind, listed := objects.Listed(gatewayKind)
	d := status.Entrypoint{Hidden: !listed || len(c.namespaces) > 0 && !slices.Contains(c.namespaces, namespace)}
	d.Partial = len(c.namespaces) > 0
	gateways := &unstructured.UnstructuredList{}
	if !d.Hidden {
		gateways.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := c.cached.List(ctx, gateways, client.UnsafeDisableDeepCopy); err != nil {
			return d, fmt.Errorf("list the Gateways to find %s: %w", gateway, err)
		}
	}
	for i := range gateways.Items {
		if u := &gateways.Items[i]; u.GetNamespace() == namespace && u.GetName() == name {
			d.Gateway = status.ReadGateway(u)
		}
	}
	services := &corev1.ServiceList{}
	if err := c.cached.List(ctx, services, client.UnsafeDisableDeepCopy); err != nil {
		return d, fmt.Errorf("list the Services in front of Gateway %s: %w", gateway, err)
	}
	choose := status.FrontService
	if hasName {
		choose = status.FrontServiceBehindName
	}
	d.Front = choose(d.Gateway, services.Items)
	for i := range gateways.Items {
		if other := status.ReadGateway(&gateways.Items[i]); d.Shares(other) {
			d.Gateway.Neighbours = append(d.Gateway.Neighbours, other)
		}
	}
	// The entrypoint is also cached without a Gateway, so that a change of the Service invalidates it.
	c.entrypoints[gateway] = entrypoint{Entrypoint: d, stale: !listed, hasName: hasName}
	return d, nil
}

// contested returns the gateways on which a VirtualService can take hosts from all APIs of other namespaces or of
// another Gateway.
func (c *Cluster) contested(b paths.Binding) map[string]bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	gateways := map[string]bool{}
	for gateway, d := range c.entrypoints {
		if slices.ContainsFunc(d.Competitors(), b.IsFor) {
			gateways[gateway] = true
		}
	}
	return gateways
}

// invalidate marks the entrypoints that a change may concern as stale, and returns the names of their gateways.
func (c *Cluster) invalidate(concerns func(gateway string, d status.Entrypoint) bool) map[string]bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	invalidated := map[string]bool{}
	for gateway, d := range c.entrypoints {
		if concerns(gateway, d.Entrypoint) {
			d.stale, invalidated[gateway] = true, true
			c.entrypoints[gateway] = d
		}
	}
	return invalidated
}
