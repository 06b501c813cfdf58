//go:build slow

// Package monitor_test measures the sidecar with many services of three gateways each. make bench-storm runs TestStorm,
// and make bench-metrics runs TestFleet.
package monitor_test

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/monitortest"
)

// storm is a cluster with many services. The test does what the helm-operator and the nodes would do.
type storm struct {
	*env.Env
	monitortest.Simulation
	count int
	// monitor is the spec of the DataPowerMonitors.
	monitor string
}

// TestStorm deletes all pods of many services at once, and again when all is quiet. It judges no times: it prints them. It
// requires that every service gets its work, and that the second storm leaves no more behind than the first.
func TestStorm(t *testing.T) {
	count := serviceCount(t, "MONITOR_STORM", 1000)
	s := newStorm(t, count, "{lifecycleDebounceMs: 10000, monitorGatewayPeering: true}", stormFiles)
	s.idle()
	t.Logf("before:\n%s", s.usage())
	first, second := s.strike(), s.strike()
	assert.LessOrEqual(t, second.goroutines, first.goroutines*1.1+20)
	assert.LessOrEqual(t, second.heap, first.heap*1.15+4<<20)
	t.Log(s.Scrape(t, "datapower_operator_monitor_"))
}

// serviceCount returns the number of services from an environment variable, or the default if the variable is empty.
func serviceCount(t *testing.T, variable string, byDefault int) int {
	t.Helper()
	text := os.Getenv(variable)
	if text == "" {
		return byDefault
	}
	count, err := strconv.Atoi(text)
	require.NoError(t, err, "set %s to a number of services", variable)
	require.Positive(t, count, "set %s to at least 1", variable)
	return count
}

// newStorm creates the services, with gateways that all have the same files.
func newStorm(t *testing.T, count int, monitor string, files config.Files) *storm {
	t.Helper()
	s := &storm{count: count, monitor: monitor, Env: env.New(t, cluster.Options{ControllerManagerArgs: []string{ // which is not to slow this down
		"--kube-api-qps=1000", "--kube-api-burst=2000", "--concurrent-statefulset-syncs=20"}}).At("default")}
	s.Patience = 15 * time.Minute
	s.StartFleet(s.Env, gateway.FleetOptions{Files: func(*corev1.Pod) (config.Files, error) { return files, nil }})
	s.playKubelet()
	s.StartSidecar(s.Env, "GOGC=100") // The memory must be that of a pod. Other tests trade memory for CPU time.
	s.each(s.create)
	return s
}

// leftovers are what the sidecar keeps when all is quiet: goroutines, and twice the bytes that its heap needs.
type leftovers struct{ goroutines, heap float64 }

// strike deletes all pods and waits until all is quiet again.
func (s *storm) strike() leftovers {
	s.Helper()
	begin, works := time.Now(), s.sum("datapower_operator_monitor_work_runs_total")
	s.each(func(name string) error {
		return s.Kube.DeleteAllOf(s.Context(), &corev1.Pod{}, client.InNamespace("default"), client.MatchingLabels{datapower.ServiceLabel: name})
	})
	s.Logf("all pods deleted in %s", time.Since(begin).Round(time.Millisecond))
	s.idle()
	s.Logf("all work done after %s, %.2f works for each service", time.Since(begin).Round(time.Millisecond),
		(s.sum("datapower_operator_monitor_work_runs_total")-works)/float64(s.count))
	for _, monitor := range s.monitors() {
		require.False(s, monitor.Status.LastWork.Started.Time.Before(begin.Truncate(time.Second)), "%s had no work", monitor.Name)
	}
	time.Sleep(20 * time.Second) // until connections that nobody uses are closed
	// What is collected now has no use any more. Go collects at least every two minutes.
	collections := s.sum("go_gc_duration_seconds_count")
	s.Eventually("a garbage collection", func() bool { return s.sum("go_gc_duration_seconds_count") > collections })
	s.Logf("after:\n%s", s.usage())
	return leftovers{s.sum("go_goroutines"), s.sum("go_memstats_next_gc_bytes")}
}

// sum adds up the series of a metric.
func (s *storm) sum(metric string) (sum float64) {
	s.Helper()
	for line := range strings.Lines(s.Scrape(s, metric)) {
		fields := strings.Fields(line)
		value, err := strconv.ParseFloat(fields[len(fields)-1], 64)
		require.NoError(s, err, line)
		sum += value
	}
	return sum
}

// usage is what the sidecar needs.
func (s *storm) usage() string {
	s.Helper()
	return s.Scrape(s, "go_goroutines") + s.Scrape(s, "go_memstats_heap_inuse_bytes") +
		s.Scrape(s, "process_resident_memory_bytes") + s.Scrape(s, "process_cpu_seconds_total")
}

func (s *storm) monitors() []v1beta2.DataPowerMonitor {
	s.Helper()
	list := &v1beta2.DataPowerMonitorList{}
	require.NoError(s, s.Kube.List(s.Context(), list))
	return list.Items
}

// idle waits until all pods run, all peerings are healthy and no monitor has anything to do.
func (s *storm) idle() {
	s.Helper()
	s.Until("all is quiet", func() error {
		time.Sleep(time.Second) // a check takes processors from those who work
		if live := len(s.Fleet.Instances()); live != 3*s.count {
			return fmt.Errorf("%d of %d gateways live", live, 3*s.count)
		}
		busy := 0
		for _, monitor := range s.monitors() {
			status := monitor.Status
			if status.WorkPending || status.WorkInProgress || status.LastWork == nil ||
				s.Fleet.Healed("default", monitor.Name) != nil {
				busy++
			}
		}
		if busy > 0 {
			return fmt.Errorf("%d of %d monitors are busy", busy, s.count)
		}
		return nil
	})
}

// playKubelet lets every pod run as soon as it exists, at an address that no pod had before. kwok is not up to it: it
// deletes by name what it has seen terminate, which under load is the successor.
func (s *storm) playKubelet() {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	s.Cleanup(func() { cancel(); running.Wait() })
	running.Go(func() {
		for addresses := 0; ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
			list := &corev1.PodList{}
			err := s.Kube.List(ctx, list, client.InNamespace("default"), client.MatchingFields{"status.phase": "Pending"})
			if err != nil && ctx.Err() == nil {
				s.Logf("list the pods: %v", err)
			}
			var patches errgroup.Group
			patches.SetLimit(32)
			for i := range list.Items {
				addresses++
				address := fmt.Sprintf("10.%d.%d.%d", addresses>>16, addresses>>8&255, addresses&255)
				patches.Go(func() error { s.run(ctx, &list.Items[i], address); return nil })
			}
			_ = patches.Wait()
		}
	})
}

// run makes a pod Running and Ready at an address.
func (s *storm) run(ctx context.Context, pod *corev1.Pod, address string) {
	patch := client.RawPatch(types.StrategicMergePatchType, fmt.Appendf(nil, `{"metadata":{"uid":%q},"status":{"phase":"Running",`+
		`"podIP":%q,"podIPs":[{"ip":%q}],"conditions":[{"type":"Ready","status":"True"}]}}`, pod.UID, address, address))
	err := s.Kube.Status().Patch(ctx, pod, patch)
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) && ctx.Err() == nil {
		s.Logf("run %s: %v", pod.Name, err)
	}
}

// stormPassword is the password of the hash below, which is in the documentation of DataPowerService.
const stormPassword = "helloworld"

// stormFiles configure each gateway: one user, the REST management interface and one peering.
var stormFiles = config.Files{
	"drouter/config/auto-startup.cfg": []byte("top; configure terminal;\nexec \"config:///auto-user.cfg\"\n" +
		"rest-mgmt\n  admin-state enabled\n  local-address 0.0.0.0 5554\nexit\ndomain \"apiconnect\"\nexit\n"),
	"drouter/config/auto-user.cfg": []byte("user \"admin\"\n  password-hashed \"$1$12345678$8.nskQfP4gQ8tk5xw6Wa8/\"\n" +
		"  access-level privileged\nexit\n"),
	"drouter/config/apiconnect/apiconnect.cfg": []byte("gateway-peering \"gwd\"\n  local-address eth0_ipv4_1\n" +
		"  enable-ssl off\n# @PEERS@\nexit\n"),
}

// each does something to every service, to many at once.
func (s *storm) each(do func(name string) error) {
	s.Helper()
	var workers errgroup.Group
	workers.SetLimit(32)
	for i := range s.count {
		workers.Go(func() error { return do(fmt.Sprintf("gw%04d", i)) })
	}
	require.NoError(s, workers.Wait())
}

// create makes one service as the helm-operator would. Its pods mount nothing.
func (s *storm) create(name string) error {
	manifests := env.Monitor(name, s.monitor) + "---\n" +
		strings.Replace(env.Service(name, "replicas: 3"), "s3cret", stormPassword, 1) + "---\n" +
		env.Manifest("apps/v1", "StatefulSet", name, fmt.Sprintf(`
replicas: 3
podManagementPolicy: Parallel
selector: {matchLabels: {%[1]s: %[2]s}}
template: {metadata: {labels: {%[1]s: %[2]s}}, spec: {containers: [{name: %[3]s, image: "example.com/datapower:1"}]}}`,
			datapower.ServiceLabel, name, datapower.ContainerName))
	var service client.Object
	for _, object := range env.Objects(s, manifests) {
		object.SetNamespace("default")
		switch object.GetKind() {
		case "DataPowerService":
			service = object
		case "StatefulSet":
			object.SetLabels(map[string]string{datapower.ServiceLabel: name})
			object.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))})
		}
		if err := s.Kube.Create(s.Context(), object); err != nil {
			return err
		}
	}
	return nil
}
