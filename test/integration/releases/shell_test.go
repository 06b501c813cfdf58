// SPDX-License-Identifier: Apache-2.0

//go:build slow

package releases_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// This file runs command lines as a person or a pipeline does.

// These are the exit codes of the plugin.
const (
	succeeded = 0
	failed    = 1
	soaking   = 3
)

// result is the end of a command. The output has both streams.
type result struct {
	code   int
	output string
}

// process is a command that may still run.
type process struct {
	cmd        *exec.Cmd
	outputFile string
	ended      chan struct{}
}

// start starts a command line in a folder, with further environment variables.
func (h *history) start(folder, line string, variables ...string) process {
	return h.startWithOutput(filepath.Join(h.TempDir(), "output"), folder, line, variables...)
}

func (h *history) startWithOutput(outputFile, folder, line string, variables ...string) process {
	cmd := exec.CommandContext(h.Context(), "sh", "-c", "exec "+line+` >"$0" 2>&1`, outputFile)
	cmd.Dir = folder
	cmd.Env = append(variables, guide.PathVariable(h.Env), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1")
	p := process{cmd: cmd, outputFile: outputFile, ended: make(chan struct{})}
	go func() {
		defer close(p.ended)
		_, _ = h.Exec(cmd, "") // The result has the exit code.
	}()
	return p
}

func (p process) wait() result {
	<-p.ended
	output, _ := os.ReadFile(p.outputFile) // The file is missing only if the shell has not started.
	return result{code: p.cmd.ProcessState.ExitCode(), output: string(output)}
}

// run runs a command line of the team, and adds the command to the steps.
func (h *history) run(folder, line string) result { return h.finish(line, h.start(folder, line)) }

func (h *history) finish(line string, p process) result {
	h.last = p.wait()
	h.note("   %s: exit code %d", line, h.last.code)
	return h.last
}

// runInterrupted runs a deployment, and calls a function when the deployment has begun to wait. A proxy holds the
// requests of the deployment until that function returns, so the order of the two never depends on timing.
func (h *history) runInterrupted(folder, line string, interrupt func()) result {
	outputFile := filepath.Join(h.TempDir(), "output")
	isWaiting, mayContinue := make(chan struct{}), make(chan struct{})
	reportWaiting := sync.OnceFunc(func() { close(isWaiting) })
	kubeconfig := h.InterceptAs(h.Config, func(w http.ResponseWriter, r *http.Request, apiServer http.Handler) {
		if printed, _ := os.ReadFile(outputFile); strings.Contains(string(printed), "] wait\n") {
			reportWaiting()
			select {
			case <-mayContinue:
			case <-h.Context().Done():
			}
		}
		apiServer.ServeHTTP(w, r)
	})
	p := h.startWithOutput(outputFile, folder, line, "KUBECONFIG="+kubeconfig)
	select {
	case <-isWaiting:
	case <-p.ended:
		h.finish(line, p)
		h.Fatal("The deployment has ended before its wait.")
	}
	interrupt()
	close(mayContinue)
	return h.finish(line, p)
}

// rollout returns the command line of a subcommand of kubectl datapower rollout.
func (h *history) rollout(arguments string) string {
	return "kubectl datapower rollout " + arguments + " shop --namespace " + h.Namespace
}
