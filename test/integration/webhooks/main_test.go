//go:build slow

// Package webhooks_test runs the sidecar's admission webhooks against a real API server, which calls them by URL.
// The tests of conversion and of several replicas are in test/weekly/clusters/webhooks.
package webhooks_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// shared is for tests of admission, each with a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	return env.New(t, cluster.Options{})
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }
