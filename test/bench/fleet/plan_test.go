// SPDX-License-Identifier: Apache-2.0

//go:build slow

package fleet_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// BenchmarkPlan measures kubectl datapower plan for all services. The peak memory is that of the plugin.
func BenchmarkPlan(b *testing.B) {
	f := newFleet(b)
	plugin := filepath.Join(env.NeedPrograms(b), "kubectl-datapower")
	var out strings.Builder
	cmd, begin := exec.CommandContext(b.Context(), plugin, "plan", "--all-namespaces"), time.Now()
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), "KUBECONFIG="+f.Kubeconfig), &out, &out
	require.NoError(b, process.Spawn(cmd))
	peak := awaitPeak(cmd.Process.Pid)
	require.NoError(b, cmd.Wait(), &out)
	require.Contains(b, out.String(), fmt.Sprintf("Services: %d, nothing: %[1]d", *services))
	require.Positive(b, peak)
	b.ReportMetric(time.Since(begin).Seconds(), "plan-s")
	b.ReportMetric(cmd.ProcessState.UserTime().Seconds(), "plugin-cpu-s")
	b.ReportMetric(float64(peak)/1024, "peak-MiB")
}

// awaitPeak returns the peak memory of a process in KiB when the process has ended. The process's rusage does not
// serve, because Linux includes the memory of the parent at the time of the fork.
func awaitPeak(pid int) (peak int) {
	for ; ; time.Sleep(100 * time.Millisecond) {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		_, value, _ := strings.Cut(string(status), "VmHWM:")
		_, err := fmt.Sscan(value, &peak)
		if err != nil { // A process that has ended has no such line.
			return peak
		}
	}
}
