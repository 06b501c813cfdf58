// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// A package runs one cluster at a time, and hack/make/tests.mk runs two such packages at a time. More clusters
// overload two cores, and tests then time out. So a shared cluster starts when a test needs it, and stops when a test
// needs another cluster. Go runs the parallel tests of a package last, so they all find the same cluster.

// Shared is a cluster with programs that several tests of a package use. The package's TestMain must call [Main].
type Shared struct{ start func(testing.TB) *Env }

// Share declares a shared cluster. The function start runs again if another cluster has run in between.
func Share(start func(testing.TB) *Env) *Shared { return &Shared{start: start} }

// sharing is the state of the shared cluster that runs.
type sharing struct {
	sync.Mutex
	// cluster is nil if no shared cluster runs.
	cluster *Shared
	setup   *suite
	// env is nil if the cluster has failed to start.
	env *Env
	// users counts the running tests that use the cluster.
	users int
	// failed is true if the set-up or the cleanup of any shared cluster has failed.
	failed bool
	// errors are the messages of those failures.
	errors []string
}

var (
	current sharing
	// clusterRuns is true while this process runs any cluster.
	clusterRuns atomic.Bool
)

const secondCluster = "a package runs one cluster at a time, so a test that needs another cluster must not be parallel"

// Main runs the tests of a package, stops the shared cluster, and returns the exit code.
func Main(m *testing.M) int {
	code := m.Run()
	current.stop()
	if current.failed {
		// A cluster may stop during a test that passes, and the output of such a test is not shown.
		fmt.Fprintf(os.Stderr, "a shared cluster has failed:\n%s\n", strings.Join(current.errors, "\n"))
		return max(code, 1)
	}
	return code
}

// In returns the Env of a test in a namespace of the shared cluster. See [Env.In].
func (s *Shared) In(t testing.TB, namespace string) *Env {
	t.Helper()
	return s.Root(t).In(t, namespace)
}

// With returns the Env of a test without a namespace.
func (s *Shared) With(t testing.TB) *Env {
	t.Helper()
	return s.Root(t).With(t)
}

// Root returns the Env that has started the cluster. A program that this Env starts outlives the test.
func (s *Shared) Root(t testing.TB) *Env {
	t.Helper()
	current.Lock()
	defer current.Unlock()
	if current.cluster != s {
		current.makeRoom(t)
		current.cluster, current.setup = s, &suite{ctx: context.Background()}
		current.setup.run(func() { current.env = s.start(current.setup) })
	}
	if current.env == nil {
		t.Fatal("the shared cluster has failed to start; the first test that needed it shows the cause")
	}
	RequireHealthy(t)
	current.users++
	t.Cleanup(func() {
		current.Lock()
		defer current.Unlock()
		current.users--
	})
	return current.env
}

// reserveCluster lets a test run the only cluster of this process, until the test ends.
func reserveCluster(t testing.TB) {
	t.Helper()
	if t.Name() != setupName { // For a shared cluster, Root holds the lock and has made room.
		current.Lock()
		defer current.Unlock()
		current.makeRoom(t)
	}
	clusterRuns.Store(true)
	t.Cleanup(func() { clusterRuns.Store(false) })
}

// makeRoom stops the shared cluster. The test fails if another test still uses a cluster.
func (s *sharing) makeRoom(t testing.TB) {
	t.Helper()
	if s.users == 0 {
		s.stop()
	}
	if clusterRuns.Load() {
		t.Fatal(secondCluster)
	}
}

func (s *sharing) stop() {
	if s.cluster != nil {
		s.setup.end()
		s.failed = s.failed || s.setup.failed
		s.errors = append(s.errors, s.setup.errors...)
		s.cluster, s.setup, s.env = nil, nil, nil
	}
}
