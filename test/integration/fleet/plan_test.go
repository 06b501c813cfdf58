// SPDX-License-Identifier: Apache-2.0

//go:build manual

package fleet_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/env"
)

// BenchmarkPlan measures kubectl datapower plan for all services. The peak memory is that of the plugin.
func BenchmarkPlan(b *testing.B) {
	f := newFleet(b)
	plugin := filepath.Join(env.NeedPrograms(b), "kubectl-datapower")
	cmd, begin := exec.CommandContext(b.Context(), plugin, "plan", "--all-namespaces"), time.Now()
	out, err := f.Exec(cmd, "")
	require.NoError(b, err)
	require.Contains(b, out, fmt.Sprintf("Services: %d, nothing: %[1]d", *services))
	usage, hasUsage := cmd.ProcessState.SysUsage().(*syscall.Rusage)
	require.True(b, hasUsage)
	b.ReportMetric(time.Since(begin).Seconds(), "plan-s")
	b.ReportMetric(cmd.ProcessState.UserTime().Seconds(), "plugin-cpu-s")
	b.ReportMetric(float64(usage.Maxrss)/1024, "peak-MiB")
}
