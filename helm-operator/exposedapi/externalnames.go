package exposedapi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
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

// leadsToAlias reports whether an HTTP rule of the chart has an ExternalName Service as its destination.
func (c *Cluster) leadsToAlias(ctx context.Context, namespace string, rule any) (bool, error) {
	fields, _ := rule.(map[string]any)
	destinations, _ := fields["route"].([]any)
	for _, item := range destinations {
		destination, _ := item.(map[string]any)
		name, _, _ := unstructured.NestedString(destination, "destination", "host")
		if service, err := c.service(ctx, namespace, name); err != nil || isAlias(service) {
			return err == nil, err
		}
	}
	return false, nil
}

// allowedRules returns the HTTP rules that lead to no ExternalName Service.
func (c *Cluster) allowedRules(ctx context.Context, namespace string, rules []any) (allowed []any, err error) {
	allowed = slices.DeleteFunc(slices.Clone(rules), func(rule any) bool {
		isForbidden, readErr := c.leadsToAlias(ctx, namespace, rule)
		err = errors.Join(err, readErr)
		return isForbidden
	})
	return allowed, err
}

// withoutAliases changes the operator's chart values, so that the chart renders no rule for an ExternalName Service.
func (s *Source) withoutAliases(ctx context.Context, namespace, implementation string, out map[string]any) error {
	if s.settings.AllowExternalName {
		return nil
	}
	service, err := s.cluster.service(ctx, namespace, implementation)
	if isAlias(service) {
		out["conflict"] = "its Service has the type ExternalName"
	}
	if longer, found := out["longerPaths"].([]any); found && err == nil {
		out["longerPaths"], err = s.cluster.allowedRules(ctx, namespace, longer)
	}
	return err
}
