package manager

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

const awaitInterval = 2 * time.Second

// AwaitKinds waits until the API server serves all the kinds, and logs the missing ones. Call it before [NewManager],
// which fails for missing kinds. It returns an error when ctx ends or the API server cannot be reached.
func AwaitKinds(ctx context.Context, name string, opts *Options, kinds ...schema.GroupVersionKind) error {
	cfg, err := opts.restConfig(name)
	if err != nil {
		return err
	}
	client, err := discovery.NewDiscoveryClientForConfig(rest.CopyConfig(cfg))
	if err != nil {
		return fmt.Errorf("making a discovery client: %w", err)
	}
	served := map[schema.GroupVersionKind]bool{} // One response lists all kinds of a group version.
	for _, kind := range kinds {
		if served[kind] {
			continue
		}
		logged := false
		err := wait.PollUntilContextCancel(ctx, awaitInterval, true, func(context.Context) (bool, error) {
			for _, found := range servedKinds(client, kind.GroupVersion()) {
				served[kind.GroupVersion().WithKind(found)] = true
			}
			if served[kind] {
				return true, nil
			}
			if !logged {
				logged = true
				opts.namedLogger(name).Info("waiting for the CustomResourceDefinition of a kind: install it, for example with kubectl apply -k config/crd",
					"kind", kind.GroupKind().String(), "version", kind.Version)
			}
			return false, nil
		})
		if err != nil {
			return fmt.Errorf("waiting for the kind %s: %w", kind.GroupKind(), err)
		}
	}
	return nil
}

// servedKinds returns the kinds of a group version, or none if the request fails. The caller then asks again.
func servedKinds(client discovery.DiscoveryInterface, version schema.GroupVersion) (kinds []string) {
	list, err := client.ServerResourcesForGroupVersion(version.String())
	if err != nil {
		return nil
	}
	for _, resource := range list.APIResources {
		kinds = append(kinds, resource.Kind)
	}
	return kinds
}
