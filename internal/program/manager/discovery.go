// SPDX-License-Identifier: Apache-2.0

package manager

import "k8s.io/client-go/discovery"

// NewDiscoveryClient returns a discovery client for the program called name, which can use it before it has a manager.
func NewDiscoveryClient(name string, opts *Options) (*discovery.DiscoveryClient, error) {
	cfg, err := opts.restConfig(name)
	if err != nil {
		return nil, err
	}
	return discovery.NewDiscoveryClientForConfig(cfg)
}
