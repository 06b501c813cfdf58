// SPDX-License-Identifier: Apache-2.0

//go:build linux

package gatewayconfig

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

// BenchmarkLimits assembles each shape just within the limits, and refuses the shape at a size past the limits.
func BenchmarkLimits(b *testing.B) {
	for _, shape := range shapes.All() {
		if shape.Largest == 0 {
			continue
		}
		b.Run("accept/"+shape.Name, func(b *testing.B) {
			require.NoError(b, measureAssembly(b, inputOf(b, shape.Build(shape.Largest))).Findings.Err())
		})
		b.Run("refuse/"+shape.Name, func(b *testing.B) {
			errors := measureAssembly(b, inputOf(b, shape.Build(2*shape.Largest))).Findings.Errors()
			require.NotEmpty(b, errors)
			require.Equal(b, finding.Limit, errors[0].Rule, errors[0])
		})
	}
}

// measureAssembly reports the CPU time of an assembly, and the largest live heap, which includes the input.
func measureAssembly(b *testing.B, in Input) (result Result) {
	defer debug.SetGCPercent(debug.SetGCPercent(25)) // Only a collection measures the live heap.
	runtime.GC()
	done, peak := make(chan struct{}), make(chan uint64)
	go func() {
		live, highest := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}, uint64(0)
		for ticks := time.Tick(5 * time.Millisecond); ; {
			select {
			case <-ticks:
				metrics.Read(live)
				highest = max(highest, live[0].Value.Uint64())
			case <-done:
				peak <- highest
				return
			}
		}
	}()
	before := cpuTime(b)
	for b.Loop() {
		result = Assemble(in)
	}
	b.ReportMetric((cpuTime(b)-before).Seconds()/float64(b.N), "CPU-s/op")
	close(done)
	b.ReportMetric(float64(<-peak>>20), "live-MiB")
	return result
}

func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
