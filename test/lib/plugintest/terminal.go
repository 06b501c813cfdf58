// SPDX-License-Identifier: Apache-2.0

// Package plugintest has the terminal, the objects and the servers that the tests of the kubectl plugin share. It
// cannot import the plugin's internal packages, so each of those packages connects its commands in main_test.go.
package plugintest

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/discovery"
	discoveryfake "k8s.io/client-go/discovery/fake"
	clienttesting "k8s.io/client-go/testing"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// Clock is the plugin's clock in tests.
var Clock = clocktesting.NewFakePassiveClock(Now.Add(1))

// Terminal is a user with a cluster.
type Terminal struct {
	T *testing.T
	// Root creates the command for each run.
	Root func(*Terminal) *cobra.Command
	// Objects is nil if the user has no cluster.
	Objects client.Client
	Input   string
	Out     bytes.Buffer
	Problem bytes.Buffer
	// Gateways are the addresses of gateways, by pod.
	Gateways map[string]string
	// Operator is the address where the pod operator-1 serves archives.
	Operator string
}

// Factory returns a terminal whose cluster has these objects.
type Factory func(t *testing.T, objects ...client.Object) *Terminal

// WithCluster returns a Factory for the commands of a package.
func WithCluster(scheme func() (*runtime.Scheme, error), root func(*Terminal) *cobra.Command) Factory {
	return func(t *testing.T, objects ...client.Object) *Terminal {
		s, err := scheme()
		require.NoError(t, err)
		cluster := fake.NewClientBuilder().WithScheme(s).WithObjects(objects...).Build()
		return &Terminal{T: t, Root: root, Objects: cluster}
	}
}

// WithFiles returns a function that creates a terminal without a cluster, in a new folder with some files.
func WithFiles(root func(*Terminal) *cobra.Command) func(*testing.T, Files) *Terminal {
	return func(t *testing.T, f Files) *Terminal {
		t.Chdir(t.TempDir())
		f.Write(t)
		return &Terminal{T: t, Root: root}
	}
}

// Run runs a command line. Out and Problem then have the output of only this run.
func (u *Terminal) Run(args ...string) error {
	u.Out.Reset()
	u.Problem.Reset()
	cmd := u.Root(u)
	cmd.SilenceUsage, cmd.SilenceErrors = true, true
	cmd.SetArgs(args)
	return cmd.ExecuteContext(u.T.Context())
}

// Streams returns the standard streams of the next run.
func (u *Terminal) Streams() genericiooptions.IOStreams {
	return genericiooptions.IOStreams{In: strings.NewReader(u.Input), Out: &u.Out, ErrOut: &u.Problem}
}

// Cluster returns the objects. It fails the test if the user has no cluster.
func (u *Terminal) Cluster() client.Client {
	require.NotNil(u.T, u.Objects, "this command must not need a cluster")
	return u.Objects
}

// Address returns the local address of a port of a pod.
func (u *Terminal) Address(namespace, pod string, port int) (string, error) {
	if namespace == datapower.DefaultOperatorNamespace && pod == "operator-1" && port == support.DownloadPort {
		return u.Operator, nil
	}
	if address, ok := u.Gateways[pod]; ok && port == 5554 {
		return address, nil
	}
	return "", fmt.Errorf("forward port %d of pod %s: unable to forward port because pod is not running", port, pod)
}

// Discovery returns the discovery client of an API server without optional kinds.
func Discovery() discovery.DiscoveryInterface {
	served := &version.Info{GitVersion: "v1.37.0"}
	return &discoveryfake.FakeDiscovery{Fake: &clienttesting.Fake{}, FakedServerVersion: served}
}

var update = flag.Bool("update", false, "update the golden files")

// Golden compares a text with a file in the folder testdata. The flag -update rewrites the file.
func Golden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o600))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, string(want), got)
}
