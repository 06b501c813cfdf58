package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"syscall"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/cluster/audit"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

const (
	// user is whom operators authenticate as: the audit log distinguishes their requests by it.
	user = "bench-operator"
	// controllers of Kubernetes that run. Those that would make pods do not: their work is the same for both programs.
	controllers = "--controllers=namespace-controller,serviceaccount-controller,serviceaccount-token-controller"
	// writers is how many requests of the benchmark's own are under way at once.
	writers = 4
	// quietTime is how long a program must do nothing to count as idle.
	quietTime = 2 * time.Second
	// sampleTime is the resolution of wall times. A program that uses busyCPU within it is at work.
	sampleTime = 100 * time.Millisecond
	busyCPU    = 25 * time.Millisecond
	// stallTime is how long a program may be idle while resources are not deployed.
	stallTime = 2 * time.Minute
	idleTime  = 15 * time.Second
	stopGrace = time.Minute
)

// measurement measures one subject with n custom resources.
type measurement struct {
	context.Context
	subject
	n            int
	listRequests bool
	cluster      *cluster.Cluster
	client       client.WithWatch
	round        int     // the version of the specs
	edits        int     // the number of edits of single resources so far
	emptyHeap    float64 // the live heap without resources, in bytes
	processes    []*process.Process
	profiles     *profiles
}

type phase struct {
	name string
	run  func(m *measurement) ([]figure, error)
}

// phases are what is measured, in this order.
var phases = []phase{
	nextRound("install", (*measurement).create),
	{"idle", costOf(func(*measurement) error { time.Sleep(idleTime); return nil })},
	{"no-op", costOf(func(m *measurement) error { return m.each(0, m.touch) })},
	nextRound("upgrade", (*measurement).change),
	{"restart", withHeap((*measurement).restart)},
	{"edit", (*measurement).editLatencies},
}

// costOf returns a phase that reports what the program uses for some work.
func costOf(work func(m *measurement) error) func(*measurement) ([]figure, error) {
	return func(m *measurement) ([]figure, error) {
		used, err := m.measure(func() error { return work(m) })
		return used.figures(m.n, m.listRequests), err
	}
}

// nextRound returns a phase that writes the next version of each spec, and that records profiles.
func nextRound(name string, write func(*measurement, *unstructured.Unstructured) error) phase {
	cost := costOf(func(m *measurement) error {
		m.round++
		return m.each(0, func(u *unstructured.Unstructured) error { return write(m, u) })
	})
	return phase{name, withHeap(func(m *measurement) (figures []figure, err error) {
		err = m.profiles.record(m, name, func() error { figures, err = cost(m); return err })
		return figures, err
	})}
}

// restart reports what new processes use to check all resources, and records their profiles.
func (m *measurement) restart() (figures []figure, err error) {
	m.stop()
	err = m.profiles.record(m, "restart", func() error {
		figures, err = costOf((*measurement).start)(m)
		return err
	})
	return figures, err
}

// measure gives each measurement a cluster of its own, so that no program pays for what another left.
func measure(ctx context.Context, s subject, n int, o options) (all []figure, err error) {
	c, err := cluster.Start(ctx, cluster.Options{AuditLog: true, ControllerManagerArgs: []string{controllers}})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	m := &measurement{Context: ctx, subject: s, n: n, cluster: c, listRequests: o.listRequests}
	m.profiles = &profiles{folder: o.profileFolder, prefix: fmt.Sprintf("%s-%d", s, n)}
	if err := m.prepare(); err != nil {
		return nil, err
	}
	defer m.stop()
	// What follows the start belongs to no phase but "restart", which measures it.
	if _, err := m.measure(m.start); err != nil {
		return nil, err
	}
	if m.emptyHeap, err = m.liveHeap(); err != nil {
		return nil, err
	}
	for _, phase := range o.phases {
		figures, err := phase.run(m)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", phase.name, err)
		}
		for _, f := range figures {
			all = append(all, figure{phase.name + ": " + f.label, f.value})
		}
	}
	return all, nil
}

// prepare installs the CRDs, creates the namespaces, and writes the kubeconfig of the program.
func (m *measurement) prepare() error {
	config := m.cluster.RESTConfig()
	config.QPS = -1
	_, err := envtest.InstallCRDs(config, envtest.CRDInstallOptions{Paths: m.crds, ErrorIfPathMissing: true})
	if err != nil {
		return fmt.Errorf("install CRDs: %w", err)
	}
	if m.client, err = client.NewWithWatch(config, client.Options{}); err != nil {
		return fmt.Errorf("create client: %w", err)
	}
	if err := m.createNamespaces(0); err != nil {
		return err
	}
	kubeconfig, err := m.cluster.KubeconfigFor(user, "system:masters")
	if err != nil {
		return err
	}
	return os.WriteFile(m.file("kubeconfig"), kubeconfig, 0o600)
}

func (m *measurement) file(name string) string { return filepath.Join(m.cluster.Dir(), "bench-"+name) }

func (m *measurement) start() error {
	for i, cmd := range m.commands() {
		cmd.Env = append(os.Environ(), "KUBECONFIG="+m.file("kubeconfig"), "GOGC=", "GOMEMLIMIT=460MiB") // as under a limit of 512 MiB
		if isOurs(m.program) {
			if err := m.profiles.enable(cmd); err != nil {
				return err
			}
		}
		started, err := process.Start(m.program, cmd, m.file(fmt.Sprintf("log-%d", i)))
		if err != nil {
			return err
		}
		m.processes = append(m.processes, started)
	}
	return nil
}

func (m *measurement) stop() {
	for _, p := range m.processes {
		p.Stop(syscall.SIGTERM, stopGrace)
	}
	m.processes = nil
}

// measure does some work, waits until the program has nothing more to do, and returns what it used.
func (m *measurement) measure(work func() error) (used usage, err error) {
	processes, begin := m.processes, time.Now()
	before, err := usageOf(processes)
	if err != nil {
		return used, err
	}
	log, err := os.Stat(m.cluster.AuditLogPath())
	if err != nil {
		return used, err
	}
	if err := work(); err != nil {
		return used, err
	}
	if used, err = m.awaitQuiet(begin, log.Size()); err != nil {
		return used, err
	}
	if slices.Equal(processes, m.processes) {
		used.cpu -= before.cpu
	}
	if now, err := os.Stat(m.cluster.AuditLogPath()); err != nil || !os.SameFile(log, now) {
		return used, errors.Join(errLogRotated, err)
	}
	events, err := audit.Read(m.cluster.AuditLogPath(), log.Size())
	used.requests = countRequests(events)
	return used, errors.Join(err, used.check(runtime.NumCPU()))
}

// awaitQuiet waits until all resources are deployed and the program is idle. It returns wall time and CPU time of one
// moment, the last at which the program worked.
func (m *measurement) awaitQuiet(begin time.Time, logged int64) (busy usage, _ error) {
	log, err := os.Open(m.cluster.AuditLogPath())
	if err != nil {
		return busy, err
	}
	defer log.Close()
	if _, err := log.Seek(logged, io.SeekStart); err != nil {
		return busy, err
	}
	for last := (usage{cpu: -busyCPU}); m.Err() == nil; time.Sleep(sampleTime) {
		requests, readErr := io.ReadAll(log)
		now, err := usageOf(m.processes)
		if err := errors.Join(err, readErr); err != nil {
			return busy, err
		}
		now.wall = time.Since(begin)
		if now.cpu-last.cpu >= busyCPU || bytes.Contains(requests, []byte(user)) {
			busy = now
		}
		last = now
		if now.wall-busy.wall < quietTime {
			continue
		}
		if done, err := m.allDeployed(); done || err != nil {
			return busy, err
		}
		if now.wall-busy.wall > stallTime {
			return busy, fmt.Errorf("not all resources are deployed; the log ends with:\n%s", m.processes[0].Log(10))
		}
	}
	return busy, context.Cause(m)
}

func (m *measurement) allDeployed() (bool, error) {
	if m.edits > 0 {
		return true, nil // Each edit has waited for its own StatefulSet.
	}
	var sets appsv1.StatefulSetList
	err := m.client.List(m, &sets)
	deployed := 0
	for _, set := range sets.Items {
		if hasVariable(&set, roundText(m.round)) {
			deployed++
		}
	}
	return deployed == m.n || m.round == 0, err
}
