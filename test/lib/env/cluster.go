// Package env is the harness of the tests that need Kubernetes: clusters, the operator's programs, and ways to wait.
package env

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
	"github.com/datapower-operator/datapower-operator/test/cluster/ports"
)

// NeedCluster returns the directory of the cluster's programs. The test fails if they are not built.
func NeedCluster(t testing.TB) string {
	t.Helper()
	dir, err := binaries.Find(binaries.ControlPlane)
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// StartCluster starts a cluster for the test and stops it at the test's end. The test must not be parallel. Empty
// Options.Dir means a temporary directory; a nil Options.Progress logs to the test.
func StartCluster(t testing.TB, options cluster.Options) *cluster.Cluster {
	t.Helper()
	if options.BinDir == "" {
		options.BinDir = NeedCluster(t)
	}
	if options.Progress == nil {
		options.Progress = func(line string) { t.Log(line) }
	}
	reserveCluster(t)
	c, err := cluster.Start(context.Background(), options)
	if err != nil {
		t.Fatalf("start a cluster: %v", err)
	}
	t.Cleanup(func() {
		if err := c.Err(); err != nil {
			t.Errorf("the cluster broke during the test: %v", err)
		}
		if err := c.Stop(); err != nil {
			t.Errorf("stop the cluster: %v", err)
		}
	})
	return c
}

// Processes lists the IDs of the processes that run in a directory or below it, as every component of a cluster does.
func Processes(t testing.TB, dir string) []string {
	t.Helper()
	folders, err := filepath.Glob("/proc/[0-9]*/cwd")
	if err != nil {
		t.Fatalf("list the processes: %v", err)
	}
	var found []string
	for _, folder := range folders {
		if target, err := os.Readlink(folder); err == nil && strings.HasPrefix(target, dir+"/") {
			found = append(found, strings.Split(folder, "/")[2])
		}
	}
	return found
}

// FreeAddress returns a free address of this machine for a program that is about to start. See [ports.Free].
func FreeAddress(t testing.TB) string {
	t.Helper()
	port, err := ports.Free()
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("127.0.0.1:%d", port)
}
