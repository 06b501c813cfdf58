//go:build slow

// Package largeinputs_test measures how services with inputs at the limits affect helm-operator and a small service.
// Run it with make bench-inputs.
package largeinputs_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func BenchmarkTenServicesAtTheLimits(b *testing.B) {
	b.Run("different-shapes", func(b *testing.B) {
		measure(b, "ordinary-objects", "long-objects", "long-commands", "urls", "one-file-in-many-keys", "noise",
			"archives-that-compress-slowly", "long-paths-on-volumes", "many-users", "certificates-in-many-domains")
	})
	b.Run("all-limits-at-once", func(b *testing.B) { measure(b, slices.Repeat([]string{"all-limits-at-once"}, 10)...) })
	b.Run("parsers", func(b *testing.B) {
		measure(b, "costly-attributes", "costly-namespaces", "costly-imports", "costly-scripts", "costly-json",
			"costly-packages", "long-chains-in-many-domains", "all-limits-and-parsers", "all-limits-and-parsers",
			"most-memory-while-parsing")
	})
}

// measure changes a small service again and again: first on an idle operator, and then while a service of each shape
// is installed in its own namespace.
func measure(b *testing.B, names ...string) {
	e := env.New(b, cluster.Options{})
	e.Patience = 15 * time.Minute
	// These are the limits of config/manager. An empty GOGC leaves the garbage collector as it is in the pod.
	e.Start(env.Command{Program: "helm-operator", Env: []string{"GOMEMLIMIT=460MiB", "GOMAXPROCS=2", "GOGC="}})
	var large []*v1beta3.DataPowerService
	for i, name := range names {
		large = append(large, prepare(e.In(b, fmt.Sprint("large-", i)), name))
	}
	small := e.In(b, "small")
	small.Apply(env.Service("gw", "domains: [{name: shop, dpApp: {config: [shop]}}]") +
		"\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {shop.cfg: '# first'}}")
	small.Says("dp/gw", "Deployed", "True")
	var usual, busy []time.Duration
	for range 20 {
		usual = append(usual, change(small))
	}
	begin, peakMiB := time.Now(), watchMemory(b, e.Program("helm-operator"))
	for _, service := range large {
		require.NoError(b, e.Kube.Create(b.Context(), service))
	}
	for len(large) > 0 {
		require.Less(b, time.Since(begin), e.Patience)
		busy = append(busy, change(small))
		large = slices.DeleteFunc(large, func(s *v1beta3.DataPowerService) bool {
			return isDeployed(e.At(s.Namespace))
		})
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(time.Since(begin).Seconds(), "install-s")
	b.ReportMetric(float64(peakMiB()), "peak-MiB")
	b.ReportMetric(float64(len(busy)), "changes")
	for name, times := range map[string][]time.Duration{"usual": usual, "busy": busy} {
		slices.Sort(times)
		for unit, percent := range map[string]int{"-median-ms": 50, "-p95-ms": 95, "-max-ms": 100} {
			b.ReportMetric(float64(times[(len(times)-1)*percent/100].Milliseconds()), name+unit)
		}
	}
}

// prepare stores the inputs of a shape, and returns its service.
func prepare(e *env.Env, name string) *v1beta3.DataPowerService {
	shape := shapes.All()[slices.IndexFunc(shapes.All(), func(s shapes.Shape) bool { return s.Name == name })]
	inputs := shape.Build(shape.Largest)
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: e.Namespace, Name: name} }
	for name, data := range inputs.ConfigMaps {
		require.NoError(e, e.Kube.Create(e.Context(), &corev1.ConfigMap{ObjectMeta: named(name), BinaryData: data}))
	}
	for name, data := range inputs.Secrets {
		require.NoError(e, e.Kube.Create(e.Context(), &corev1.Secret{ObjectMeta: named(name), Data: data}))
	}
	service := &v1beta3.DataPowerService{ObjectMeta: named("gw"), Spec: inputs.Spec}
	service.Spec.Version = "10.6-lts"
	service.Spec.License = v1beta3.License{Accept: true, Use: "nonproduction", License: "L-EYGU-PVGRBC"}
	return service
}

func isDeployed(e *env.Env) bool {
	service := e.Get("dp/gw")
	problem := env.Condition(service, "Irreconcilable") + env.Condition(service, "ReleaseFailed")
	require.NotContains(e, problem, "True", e.Namespace)
	return strings.HasPrefix(env.Condition(service, "Deployed"), "True")
}

// change edits the ConfigMap of the small service, and returns the time until the StatefulSet has a new revision.
func change(e *env.Env) time.Duration {
	time.Sleep(500 * time.Millisecond) // The reconciles of the previous change end.
	sets, err := e.Kube.Watch(e.Context(), &appsv1.StatefulSetList{}, client.InNamespace(e.Namespace))
	require.NoError(e, err)
	defer sets.Stop()
	before := (<-sets.ResultChan()).Object.(*appsv1.StatefulSet).Spec.Template.String()
	begin := time.Now()
	e.Patch("configmap/shop", fmt.Sprintf(`{"data":{"shop.cfg":"# %d"}}`, begin.UnixNano()))
	for timeout := time.After(e.Patience); ; {
		select {
		case event := <-sets.ResultChan():
			set, isSet := event.Object.(*appsv1.StatefulSet)
			require.True(e, isSet, "the watch has ended")
			if set.Spec.Template.String() != before {
				return time.Since(begin)
			}
		case <-timeout:
			e.Fatal("the small service was not changed")
		}
	}
}
