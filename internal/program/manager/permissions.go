// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	authorization "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
)

// discoveryLifetime is how long the checks reuse the list of the served kinds.
const discoveryLifetime = time.Minute

// CachedKinds are some kinds that a program caches in each namespace, as far as the cluster serves them.
type CachedKinds struct {
	Kinds []schema.GroupKind
	// OnlyWith is a kind that the cluster must serve before the program caches any of Kinds. It may be empty.
	OnlyWith schema.GroupKind
}

// permissionCheck finds out whether a program may fill its cache in a namespace. It is not safe for concurrent use.
type permissionCheck struct {
	cached    []CachedKinds
	discovery discovery.DiscoveryInterface
	reviews   authorization.SelfSubjectRulesReviewInterface
	objects   metadata.Interface

	// served has a resource for each of the kinds that the cluster served at the time discovered.
	served     []schema.GroupVersionResource
	discovered time.Time
}

func newPermissionCheck(cfg *rest.Config, cached []CachedKinds) (*permissionCheck, error) {
	cfg = rest.CopyConfig(cfg)
	cfg.Timeout = accessTimeout // Discovery takes no context.
	apis, discoveryErr := discovery.NewDiscoveryClientForConfig(cfg)
	authorizer, authorizerErr := authorization.NewForConfig(cfg)
	objects, objectsErr := metadata.NewForConfig(cfg)
	if err := errors.Join(discoveryErr, authorizerErr, objectsErr); err != nil {
		return nil, err
	}
	return &permissionCheck{
		cached: cached, discovery: apis, reviews: authorizer.SelfSubjectRulesReviews(), objects: objects,
	}, nil
}

// probe returns the API server's denial if the program may not list and watch one of its kinds in a namespace.
//
// One review of the program's rules is normally enough. But only RBAC can list its rules, so a kind that no rule
// covers gets real requests.
func (c *permissionCheck) probe(ctx context.Context, namespace string) error {
	if err := c.discover(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, accessTimeout)
	defer cancel()
	rules := c.rulesIn(ctx, namespace)
	var failures error
	for _, resource := range c.served {
		if allows(rules, "list", resource) && allows(rules, "watch", resource) {
			continue
		}
		err := c.try(ctx, namespace, resource)
		if apierrors.IsForbidden(err) {
			return err
		}
		failures = errors.Join(failures, err)
	}
	return failures
}

// discover renews the list of the served kinds.
func (c *permissionCheck) discover() error {
	if time.Since(c.discovered) < discoveryLifetime {
		return nil
	}
	_, lists, err := c.discovery.ServerGroupsAndResources()
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) { // A broken aggregated API has none of our kinds.
		return fmt.Errorf("find the served kinds: %w", err)
	}
	byKind := map[schema.GroupKind]schema.GroupVersionResource{}
	for _, list := range lists {
		version, _ := schema.ParseGroupVersion(list.GroupVersion) // The discovery client has built this text.
		for _, resource := range list.APIResources {
			if isSubresource := strings.Contains(resource.Name, "/"); !isSubresource {
				byKind[version.WithKind(resource.Kind).GroupKind()] = version.WithResource(resource.Name)
			}
		}
	}
	c.discovered = time.Now()
	c.served = cachedResources(c.cached, byKind)
	return nil
}

// cachedResources returns the resources that a program caches in a cluster that serves some kinds.
func cachedResources(
	cached []CachedKinds, served map[schema.GroupKind]schema.GroupVersionResource,
) (resources []schema.GroupVersionResource) {
	for _, some := range cached {
		if _, isServed := served[some.OnlyWith]; !isServed && !some.OnlyWith.Empty() {
			continue
		}
		for _, kind := range some.Kinds {
			if resource, isServed := served[kind]; isServed && !slices.Contains(resources, resource) {
				resources = append(resources, resource)
			}
		}
	}
	return resources
}

// rulesIn returns the program's rules in a namespace, as far as the API server names them.
func (c *permissionCheck) rulesIn(ctx context.Context, namespace string) []authorizationv1.ResourceRule {
	question := &authorizationv1.SelfSubjectRulesReview{}
	question.Spec.Namespace = namespace
	review, err := c.reviews.Create(ctx, question, metav1.CreateOptions{})
	if err != nil {
		return nil // The real requests decide.
	}
	return review.Status.ResourceRules
}

func allows(rules []authorizationv1.ResourceRule, verb string, resource schema.GroupVersionResource) bool {
	has := func(names []string, name string) bool {
		return slices.Contains(names, name) || slices.Contains(names, "*")
	}
	return slices.ContainsFunc(rules, func(rule authorizationv1.ResourceRule) bool {
		coversResource := has(rule.APIGroups, resource.Group) && has(rule.Resources, resource.Resource)
		return coversResource && has(rule.Verbs, verb) && len(rule.ResourceNames) == 0
	})
}

// try lists and watches a resource, as the cache does.
func (c *permissionCheck) try(ctx context.Context, namespace string, resource schema.GroupVersionResource) error {
	objects := c.objects.Resource(resource).Namespace(namespace)
	list, err := objects.List(ctx, metav1.ListOptions{Limit: 1})
	if err != nil {
		return err
	}
	events, err := objects.Watch(ctx, metav1.ListOptions{ResourceVersion: list.ResourceVersion})
	if err != nil {
		return err
	}
	events.Stop()
	return nil
}
