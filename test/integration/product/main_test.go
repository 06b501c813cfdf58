//go:build slow

// Package product_test runs the operator's programs as a user would, against real Kubernetes with simulated nodes, and
// drives them with kubectl and helm. The rarer cases are in test/weekly/edge-cases/product.
package product_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/producttest"
)

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	return producttest.Start(t, env.WatchesFile(t))
})

var (
	newCluster    = producttest.NewCluster
	startOperator = producttest.StartOperator
	gatewayPod    = producttest.GatewayPod
	revisionOf    = producttest.RevisionOf
)

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
