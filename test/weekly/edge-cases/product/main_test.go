// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package product_test checks the rare cases in the life of a service, such as refused specs, hostile tenants and
// edited chart values. The ordinary cases are in test/integration/product.
package product_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/producttest"
)

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env { return start(t, env.WatchesFile(t)) })

var (
	start      = producttest.Start
	newCluster = producttest.NewCluster
	gatewayPod = producttest.GatewayPod
	revisionOf = producttest.RevisionOf
)

const (
	// storage has claims that go with the service, and claims that stay.
	storage = "storage: [{type: persistent, path: /goes, size: 1Gi, deleteClaim: true}, " +
		"{type: persistent, path: /stays, size: 1Gi}]"
	shopDomain = "domains: [{name: shop, dpApp: {config: [shop]}}]"
)

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

// running is a namespace with a service gw that is Ready.
func running(t *testing.T, namespace string, spec ...string) *env.Env {
	t.Helper()
	s := shared.In(t, namespace)
	s.Apply(env.Service("gw", spec...))
	s.Ready("gw")
	return s
}

func shopFile(text string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {shop.cfg: %q}}", text)
}
