// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"bytes"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	helmOperator = "helm-operator"
	sidecar      = "sidecar"
)

// program is a running program of the history's operator.
type program struct {
	*env.Program
	healthAddress string
	// outdatedStarts is the number of starts that the log had at the last change of the chart values. It is 0 once the
	// program has started again.
	outdatedStarts int
}

// startOperator starts those programs that do not run, for the history's present namespace.
func (r *run) startOperator(sidecarFlags ...string) {
	for _, name := range []string{helmOperator, sidecar} {
		if r.programs[name] != nil {
			continue
		}
		health := env.FreeAddress(r)
		args := []string{
			"--leader-elect=false", "--metrics-bind-address=0", "--health-probe-bind-address=" + health,
			"--watches-file=" + r.world.watchesFile,
		}
		if name == sidecar {
			// Without --conversion=off, the sidecars of all histories would compete for the service's definition.
			args = append(args, "--webhooks=false", "--conversion=off", "--monitor-retry-interval=2s",
				"--must-gather-bind-address="+env.FreeAddress(r), "--must-gather-folder="+r.TempDir())
			args = append(args, sidecarFlags...)
		}
		variables := append(env.GatewayProxy(r.world.fleet.ProxyURL().String()), "POD_NAMESPACE="+r.Namespace,
			"WATCH_NAMESPACE="+r.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
		r.programs[name] = &program{healthAddress: health, Program: r.Start(env.Command{
			Program: name, User: operatorUser, Bare: true, Args: args, Env: variables,
		})}
		r.disturbOperator()
	}
}

func (r *run) kill(names ...string) {
	for _, name := range names {
		r.programs[name].Stop(syscall.SIGKILL)
		delete(r.programs, name)
	}
	r.disturbOperator()
}

// disturbOperator tells the checker that the operator does not run until its programs report that they are ready.
func (r *run) disturbOperator() {
	r.disturbed, r.disturbedAt = true, r.world.now()
	r.checker.OperatorRuns(false)
}

// expectRestart tells the checker that the operator does not run until helm-operator has loaded the new chart values.
func (r *run) expectRestart() {
	if p := r.programs[helmOperator]; p != nil {
		p.outdatedStarts = r.startsOf(p)
	}
	r.disturbOperator()
}

// awaitsRestart reports whether helm-operator may still run with the previous chart values.
func (r *run) awaitsRestart() bool {
	p := r.programs[helmOperator]
	return p != nil && p.outdatedStarts != 0
}

// observeRestart ends the wait for the restart of helm-operator. The program does not restart if a change was undone
// before the program saw that change, so the wait also ends after the patience.
func (r *run) observeRestart() {
	if !r.awaitsRestart() {
		return
	}
	p := r.programs[helmOperator]
	hasRestarted := r.startsOf(p) > p.outdatedStarts
	if hasRestarted || r.world.now()-r.disturbedAt >= patience {
		p.outdatedStarts = 0
		r.disturbOperator()
	}
}

// startsOf counts the starts in a program's log. Only the first line of a start has the key goVersion.
func (r *run) startsOf(p *program) int {
	log, err := os.ReadFile(p.LogPath())
	require.NoError(r, err)
	return bytes.Count(log, []byte("goVersion"))
}

// observeOperator notices when a disturbed operator runs again, and fails the test if a program has a fault.
func (r *run) observeOperator() {
	env.RequireHealthy(r)
	r.observeRestart()
	if !r.disturbed || r.awaitsRestart() {
		return
	}
	// A program that has started needs some seconds to fill its caches.
	if r.world.now()-r.disturbedAt < time.Second+grace {
		return
	}
	if r.programs[helmOperator].ready() && r.programs[sidecar].ready() {
		r.disturbed, r.lastActivity = false, r.world.now()
		r.checker.Advance(r.world.now())
		r.checker.OperatorRuns(r.outage == nil)
		r.note("the operator runs")
	}
}

func (p *program) ready() bool {
	if p == nil {
		return false
	}
	response, err := (&http.Client{Timeout: time.Second}).Get("http://" + p.healthAddress + "/readyz")
	if err != nil {
		return false
	}
	_ = response.Body.Close()
	return response.StatusCode == http.StatusOK
}

// rollout runs a command of the plugin, and reports whether it succeeded. The plugin may refuse, for example if there
// is nothing to undo.
func (r *run) rollout(command string, flags ...string) bool {
	return r.plugin(append([]string{command, "gw", "--yes"}, flags...)...)
}

// plugin is [run.rollout] for a command that asks for no confirmation.
func (r *run) plugin(words ...string) bool {
	plugin := filepath.Join(env.NeedPrograms(r), "kubectl-datapower")
	args := []string{"--kubeconfig", r.Kubeconfig, "-n", r.Namespace, "rollout"}
	output, err := exec.CommandContext(r.Context(), plugin, append(args, words...)...).CombinedOutput()
	r.note("the plugin says: %s", lastLine(string(output)))
	return err == nil
}
