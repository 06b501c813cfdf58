//go:build slow

// Package reconciler_test kills the helm-operator at every moment that matters. The result must be that of an
// undisturbed run. By default a sample of the cases runs, and FAULTS=full runs all cases.
package reconciler_test

import (
	"context"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	ctrlconfig "sigs.k8s.io/controller-runtime/pkg/config"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const testdata = "test/weekly/fault-samples/reconciler/testdata/"

// shared has no controllers, which would make two undisturbed runs differ.
var shared = env.Share(func(t testing.TB) *env.Env {
	e := env.New(t, cluster.Options{AuditLog: true,
		ControllerManagerArgs: []string{"--controllers=serviceaccount-controller"}},
		env.File(t, testdata+"crd.yaml"))
	e.Kubectl("apply", "-f", env.File(t, testdata+"policy.yaml"))
	probe := e.At("default")
	probe.Eventually("the policy refuses Services that are broken", func() bool {
		_, err := probe.TryKubectl("", "create", "service", "clusterip", "probe-broken", "--tcp=80")
		if err == nil {
			probe.Delete("service/probe-broken")
		}
		return err != nil
	})
	return e
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

// process is a helm-operator inside of the test. It can die with the answer to one of its writes, as if it were killed: that write and
// those before it took effect, and nothing is sent afterwards. A process that dies before a write leaves what the write before left.
type process struct {
	mutex  sync.Mutex
	writes []string
	last   int // write, 0 for none
	dead   chan struct{}
	stop   context.CancelFunc
}

// user is who the processes of a namespace are to the API server.
func user(s *env.Env) string { return "operator-of-" + s.Namespace }

const watches = `- {group: faults.test, version: v1, kind: Demo, chart: demo, maxConcurrentReconciles: 1,
  kinds: {v1: [ConfigMap, Service, ServiceAccount], apps/v1: [Deployment]}}`

// start starts a process for the namespace that dies at a write, 0 for none.
func start(s *env.Env, last int) *process {
	s.Helper()
	p := &process{last: last, dead: make(chan struct{})}
	entries, err := config.ParseWatches([]byte(watches), "testdata")
	require.NoError(s, err)
	scheme := runtime.NewScheme()
	require.NoError(s, clientscheme.AddToScheme(scheme))
	access, err := s.Cluster.RESTConfigFor(user(s), "system:masters")
	require.NoError(s, err)
	access.QPS = -1
	access.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) { return p.send(next, r) })
	})
	mgr, err := ctrl.NewManager(access, ctrl.Options{
		Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"},
		Cache: cache.Options{DefaultNamespaces: map[string]cache.Config{s.Namespace: {}}}, NewCache: reconciler.NewCache(entries, nil),
		Controller: ctrlconfig.Controller{SkipNameValidation: new(true)}, // many operators of one process watch the same kinds
	})
	require.NoError(s, err)
	plain := func(config.Watch) (kind.Kind, error) { return kind.Plain{}, nil }
	require.NoError(s, reconciler.SetupKinds(mgr, entries, plain))
	ctx, cancel := context.WithCancel(context.Background())
	p.stop = cancel
	s.Cleanup(cancel)
	go func() { _ = mgr.Start(ctx) }() // a dead one cannot end in peace
	return p
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func (p *process) send(next http.RoundTripper, r *http.Request) (*http.Response, error) {
	writes := r.Method != http.MethodGet && !r.URL.Query().Has("dryRun") && !strings.Contains(r.URL.Path, "/events")
	if writes {
		p.mutex.Lock() // one after the other, so that none follows the last
		defer p.mutex.Unlock()
	}
	if p.isDead() {
		return nil, http.ErrServerClosed
	}
	response, err := next.RoundTrip(r)
	if !writes {
		return response, err
	}
	p.writes = append(p.writes, r.Method+" "+r.URL.Path)
	if len(p.writes) == p.last {
		close(p.dead)
	}
	return response, err
}

// dieAt forgets the writes so far, and lets the process die at one of the next.
func (p *process) dieAt(last int) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.writes, p.last = nil, last
}

// written are the writes so far.
func (p *process) written() []string {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.writes
}

func (p *process) isDead() bool {
	select {
	case <-p.dead:
		return true
	default:
		return false
	}
}
