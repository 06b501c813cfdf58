// SPDX-License-Identifier: Apache-2.0

package monitortest

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Cluster is a shared cluster with simulated nodes, simulated gateways and both programs of the operator. The fields of
// the [Simulation] are set when the first test enters the cluster, for example with [env.Shared.In].
type Cluster struct {
	*env.Shared
	Simulation
}

// Share declares the cluster of a package. The package's TestMain must call [env.Main].
func Share() *Cluster {
	c := &Cluster{}
	c.Shared = env.Share(func(t testing.TB) *env.Env {
		e := env.New(t, cluster.Options{Nodes: 6, AuditLog: true})
		c.StartFleet(e, gateway.FleetOptions{})
		e.Start(env.Command{Program: "helm-operator"})
		c.StartSidecar(e)
		return e
	})
	return c
}

// KillSidecar kills the sidecar and starts another one.
func (c *Cluster) KillSidecar(t testing.TB) {
	t.Helper()
	c.Root(t).Program("sidecar").Stop(syscall.SIGKILL)
	c.CheckLog(t)
	c.StartSidecar(c.Root(t))
}

// CheckLog requires that the sidecar never panicked and logged no password.
func (c *Cluster) CheckLog(t testing.TB) {
	t.Helper()
	log := c.Root(t).Program("sidecar").Log(0)
	assert.NotContains(t, log, "panic")
	assert.NotContains(t, log, "s3cret")
}
