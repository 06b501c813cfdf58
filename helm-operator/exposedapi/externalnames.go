package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
)

// Istio sends the requests for a Service of the type ExternalName to whatever the Service names, also in another
// namespace. This file keeps such Services out of the operator's routes.

// service returns a Service from the cache, or nil if the Service does not exist.
func (c *Cluster) service(ctx context.Context, namespace, name string) (*corev1.Service, error) {
	service := &corev1.Service{}
	if err := c.cached.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, service); err != nil {
		if client.IgnoreNotFound(err) == nil {
			return nil, nil
		}
		return nil, fmt.Errorf("read Service %s: %w", name, err)
	}
	return service, nil
}

func isAlias(s *corev1.Service) bool {
	return s != nil && s.Spec.Type == corev1.ServiceTypeExternalName
}

// aliasTarget returns the Service of this cluster that an ExternalName Service names. Istio knows only the full name.
func aliasTarget(s *corev1.Service) (key client.ObjectKey, found bool) {
	if !isAlias(s) {
		return key, false
	}
	short, found := strings.CutSuffix(s.Spec.ExternalName, ".svc.cluster.local")
	key.Name, key.Namespace, _ = strings.Cut(short, ".")
	return key, found
}

// aliasIndex remembers the target of each ExternalName Service, so that a change of the target reconciles the APIs.
type aliasIndex struct {
	mu      sync.Mutex
	targets map[client.ObjectKey]client.ObjectKey
}

// update records a Service, which is nil after its deletion, and returns the aliases of that Service.
func (x *aliasIndex) update(name client.ObjectKey, service *corev1.Service) []client.ObjectKey {
	x.mu.Lock()
	defer x.mu.Unlock()
	delete(x.targets, name)
	if target, found := aliasTarget(service); found {
		x.targets[name] = target
	}
	var aliases []client.ObjectKey
	for alias, target := range x.targets {
		if target == name {
			aliases = append(aliases, alias)
		}
	}
	return aliases
}

// aliasTest returns a function that reports whether a Service of a namespace has the type ExternalName. The function
// adds its errors to failure.
func (c *Cluster) aliasTest(ctx context.Context, namespace string, failure *error) func(service string) bool {
	return func(name string) bool {
		service, err := c.service(ctx, namespace, name)
		*failure = errors.Join(*failure, err)
		return isAlias(service)
	}
}

// withoutAliases changes the operator's chart values, so that the chart renders no rule for an ExternalName Service.
func (s *Source) withoutAliases(ctx context.Context, api oda.API, out map[string]any) (err error) {
	if s.settings.AllowExternalName {
		return nil
	}
	isForbidden := s.cluster.aliasTest(ctx, api.Namespace, &err)
	if isForbidden(api.Implementation) {
		out["conflict"] = "its Service has the type ExternalName"
	}
	if longer, found := out["longerPaths"].([]any); found {
		out["longerPaths"] = paths.Permitted(longer, isForbidden)
	}
	return err
}
