// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Plugin runs a subcommand of kubectl datapower rollout, and returns its output.
func (s *Service) Plugin(line string, exitCode int) string {
	s.Helper()
	cmd := exec.CommandContext(s.Context(), filepath.Join(env.NeedPrograms(s), "kubectl-datapower"),
		append([]string{"--kubeconfig", s.Kubeconfig, "-n", s.Namespace, "rollout"}, strings.Fields(line)...)...)
	out, err := cmd.CombinedOutput()
	require.Equal(s, exitCode, cmd.ProcessState.ExitCode(), "%v: %s", err, out)
	return string(out)
}

// PlanRow is a row of kubectl datapower plan.
type PlanRow struct {
	Name, Effect, Cause    string
	WaitsFor, Notes, Keeps []string
}

// TryPlan runs kubectl datapower plan with manifests on its standard input, unless they are empty.
func TryPlan(e *env.Env, manifests string, flags ...string) (string, error) {
	e.Helper()
	args := []string{"plan", "--namespace=" + e.Namespace, "--operator-namespace=" + e.Namespace}
	if manifests != "" {
		args = append(args, "--filename=-")
	}
	plugin := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	return e.Exec(exec.CommandContext(e.Context(), plugin, append(args, flags...)...), manifests)
}

// Plan returns the rows of kubectl datapower plan. The test fails if the command fails.
func Plan(e *env.Env, manifests string, flags ...string) []PlanRow {
	e.Helper()
	out, err := TryPlan(e, manifests, append(flags, "--output=json")...)
	require.NoError(e, err)
	var report struct{ Services []PlanRow }
	require.NoError(e, json.Unmarshal([]byte(out), &report), out)
	return report.Services
}

// ValuesFlag writes chart values into a file, and returns the flag that passes the file to [Plan].
func ValuesFlag(e *env.Env, values string) string {
	file := filepath.Join(e.TempDir(), "site.yaml")
	require.NoError(e, os.WriteFile(file, []byte(values), 0o600))
	return "--values=" + file
}
