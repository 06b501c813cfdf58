// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// operatorUser is the user of both programs in the audit log.
const operatorUser = "operator"

// tick is the step of the world's clock.
const tick = 200 * time.Millisecond

// world is what all histories share.
type world struct {
	env   *env.Env
	fleet *gateway.Fleet
	audit *auditLog
	// cache lets every history read the objects around its pods many times a second.
	cache cache.Cache
	// watchesFile is the path with which every operator starts.
	watchesFile string
	// certificate and key are those of all HTTPS listeners.
	certificate, key []byte

	namespaces atomic.Int64
	nodePorts  atomic.Int64
	ticks      atomic.Int64
}

// newWorld starts the cluster. With a release, the programs, charts and definitions are those of that commit.
func newWorld(t *testing.T, release string) *world {
	env.NeedPrograms(t)
	w := &world{watchesFile: env.WatchesFile(t)}
	source := env.File(t)
	if release != "" {
		source = buildRelease(t, release)
		t.Setenv("DATAPOWER_BIN", filepath.Join(source, "bin"))
		w.watchesFile = filepath.Join(source, "watches.yaml")
	}
	options := cluster.Options{Nodes: 6, AuditLog: true, APIServerArgs: auditRotation}
	w.env = env.New(t, options, filepath.Join(source, "config", "crd", "bases"))
	w.env.InstallGatewayAPI("httproutes", "tlsroutes")
	w.fleet = fleettest.Start(t, w.env.Config, gateway.FleetOptions{})
	w.audit = openAuditLog(t, w.env.Cluster.AuditLogPath())
	var err error
	w.certificate, w.key, err = cert.GenerateSelfSignedCertKey("web.example.com", nil, nil)
	require.NoError(t, err)
	w.cache, err = cache.New(w.env.Config, cache.Options{Scheme: w.env.Kube.Scheme()})
	require.NoError(t, err)
	go func() { _ = w.cache.Start(t.Context()) }() // It fails only if it is started twice.
	require.True(t, w.cache.WaitForCacheSync(t.Context()))
	go w.keepTime(t.Context())
	return w
}

// keepTime advances the clock by one tick for each answer of the API server. On a busy machine the clock is therefore
// slower than the wall clock, and an operator that waits for the CPU is not blamed as early.
func (w *world) keepTime(ctx context.Context) {
	for ctx.Err() == nil {
		time.Sleep(tick)
		// An error is an answer too. Otherwise the waits would never end in a broken cluster.
		_ = w.env.Kube.Get(ctx, client.ObjectKey{Name: "default"}, &corev1.Namespace{})
		w.ticks.Add(1)
	}
}

func (w *world) now() time.Duration { return time.Duration(w.ticks.Load()) * tick }

// reserveNodePorts returns the beginning of a range of node ports that no running history uses.
func (w *world) reserveNodePorts() int {
	const first, ranges = 30000, 2700 / histories.MaxNodePort
	return first + int(w.nodePorts.Add(1)%ranges)*histories.MaxNodePort
}

// buildRelease builds the programs of a commit into the folder bin of its source, and returns the source's folder.
func buildRelease(t *testing.T, commit string) string {
	source := t.TempDir()
	execute := func(dir string, command ...string) {
		cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
		cmd.Dir = dir
		output, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s (a shallow clone needs 'git fetch --unshallow'):\n%s",
			strings.Join(command, " "), output)
	}
	execute(env.File(t), "git", "archive", "--output="+filepath.Join(source, "source.tar"), commit)
	execute(source, "tar", "-xf", "source.tar")
	execute(source, "go", "build", "-ldflags=-s -w", "-o", "bin/",
		"./cmd/helm-operator", "./cmd/sidecar", "./cmd/kubectl-datapower")

	// The complete list of versions slows the API server down. A release may be older than this chart value.
	path := filepath.Join(source, env.ServiceValuesFile)
	values, err := os.ReadFile(path)
	require.NoError(t, err)
	values = bytes.ReplaceAll(values, []byte("listOlderVersions: true"), []byte("listOlderVersions: false"))
	require.NoError(t, os.WriteFile(path, values, 0o600))
	return source
}
