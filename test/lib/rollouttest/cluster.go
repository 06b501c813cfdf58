// SPDX-License-Identifier: Apache-2.0

// Package rollouttest has the fixtures of the tests that change running services. A test package declares one
// [Cluster], and each test creates a [Service] in a namespace of its own.
package rollouttest

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// Cluster is the shared cluster of a test package, with simulated nodes and gateways. The package's TestMain must call
// [env.Main].
type Cluster struct {
	*env.Shared
	// Fleet has the gateways of the cluster. Fleet is nil until a test has used the cluster, for example through In.
	Fleet *gateway.Fleet
}

// WithOperator declares a cluster in which one operator serves all tests.
func WithOperator() *Cluster {
	c := &Cluster{}
	c.Shared = env.Share(func(t testing.TB) *env.Env {
		e := c.boot(t, 6)
		for _, command := range c.commands(t) {
			e.Start(command)
		}
		return e
	})
	return c
}

// WithoutOperator declares a cluster for tests that kill the operator or give it other chart values. Each test starts
// its own operator with [Cluster.Namespaced] or [Cluster.NewSite].
func WithoutOperator() *Cluster {
	c := &Cluster{}
	c.Shared = env.Share(func(t testing.TB) *env.Env { return c.boot(t, 3) })
	return c
}

// boot starts Kubernetes and the fleet.
func (c *Cluster) boot(t testing.TB, nodes int) *env.Env {
	e := env.New(t, cluster.Options{Nodes: nodes, AuditLog: true})
	c.Fleet = fleettest.Start(t, e.Config, gateway.FleetOptions{})
	return e
}

func (c *Cluster) commands(t testing.TB) []env.Command {
	return []env.Command{{Program: "helm-operator"}, {
		Program: "sidecar", Env: env.GatewayProxy(c.Fleet.ProxyURL().String()),
		Args: []string{
			"--webhooks=false", "--monitor-retry-interval=2s",
			"--must-gather-bind-address=" + env.FreeAddress(t), "--must-gather-folder=" + t.TempDir(),
		},
	}}
}

// Namespaced returns the commands of an operator that watches only the test's namespace: first the helm-operator, and
// then the sidecar. Each program has its own user.
func (c *Cluster) Namespaced(e *env.Env) []env.Command {
	all := c.commands(e)
	for i := range all {
		all[i].User = all[i].Program + "-of-" + e.Namespace
		all[i].Env = append(all[i].Env, "WATCH_NAMESPACE="+e.Namespace)
	}
	all[1].Args = append(all[1].Args, "--conversion=off") // The sidecars would compete for the CRD.
	return all
}
