// SPDX-License-Identifier: Apache-2.0

//go:build slow

package fleet_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// BenchmarkAChartValueChanges compares the operator's CPU time for a site change with and without a limit. Both
// changes run in the same cluster. A program that executes itself again keeps its CPU time, so the times include that
// restart.
func BenchmarkAChartValueChanges(b *testing.B) {
	f := newFleet(b)
	var cpuSeconds [2]float64
	for i, limit := range []string{"100%", "10%"} {
		old, before, begin := f.revisions(), f.usage(), time.Now()
		values := fmt.Sprintf("{siteChanges: {maxConcurrent: %s}, annotations: {change: '%d'}}", limit, i)
		f.At("datapower-system").Apply(fmt.Sprintf(
			"{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
			config.ChartValuesConfigMap, config.ServiceValuesKey, values))
		f.awaitReplacement(old)
		b.ReportMetric(time.Since(begin).Seconds(), limit+"-change-s")
		f.awaitRest()
		for name, after := range f.usage() {
			cpuSeconds[i] += after.cpuSeconds - before[name].cpuSeconds
			b.ReportMetric(after.cpuSeconds-before[name].cpuSeconds, limit+"-"+name+"-CPU-s")
		}
		require.Equal(b, (i+1)*replicas**services, f.kubelet.replaced(), "each pod is replaced once")
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(cpuSeconds[1]/cpuSeconds[0], "CPU-ratio")
}
