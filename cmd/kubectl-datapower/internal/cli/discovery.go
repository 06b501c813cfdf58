// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/restmapper"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// discovered repeats one response of the discovery. err can name some API groups that have not responded.
type discovered struct {
	discovery.DiscoveryInterface
	groups    []*metav1.APIGroup
	resources []*metav1.APIResourceList
	err       error
}

// ServerGroupsAndResources implements [discovery.DiscoveryInterface].
func (d discovered) ServerGroupsAndResources() ([]*metav1.APIGroup, []*metav1.APIResourceList, error) {
	return d.groups, d.resources, d.err
}

// Discover reads all kinds of the cluster, and returns clients that do not read them again. Use it in a command that
// needs all kinds. The other clients ask again for each kind that the cluster lacks.
func (c Clients) Discover() (Clients, error) {
	if _, isDiscovered := c.Discovery.(discovered); isDiscovered {
		return c, nil
	}
	groups, resources, err := c.Discovery.ServerGroupsAndResources()
	c.Discovery = discovered{c.Discovery, groups, resources, err}
	kinds, err := restmapper.GetAPIGroupResources(c.Discovery)
	if err != nil {
		return Clients{}, fmt.Errorf("discover the APIs of the cluster: %w", err)
	}
	options := client.Options{Scheme: c.Objects.Scheme(), Mapper: restmapper.NewDiscoveryRESTMapper(kinds)}
	c.Objects, err = client.NewWithWatch(c.Config, options)
	if err != nil {
		return Clients{}, fmt.Errorf("create a Kubernetes client: %w", err)
	}
	return c, nil
}
