// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"bufio"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// fault matches the words and numbers that no good change may show.
var fault = regexp.MustCompile(`Problem|Next step|[Ff]ail|Stalled|not processed|Serving +no|4/3|4 of 3|Outdated`)

// recording has the lines that a command has printed so far.
type recording struct {
	*env.Env
	mutex sync.Mutex
	lines []string
}

func recordOutput(s *rollouttest.Service, program string, args ...string) *recording {
	s.Helper()
	cmd := exec.CommandContext(s.Context(), program, append(args, "--kubeconfig", s.Kubeconfig, "-n", s.Namespace)...)
	out, err := cmd.StdoutPipe()
	require.NoError(s, err)
	require.NoError(s, process.Spawn(cmd))
	r := &recording{Env: s.Env}
	go func() {
		for lines := bufio.NewScanner(out); lines.Scan(); {
			r.mutex.Lock()
			r.lines = append(r.lines, lines.Text())
			r.mutex.Unlock()
		}
		_ = cmd.Wait() // The end of the test kills the command.
	}()
	return r
}

// until waits until each pattern matches a line. The order is free, because the facts of one step come from several
// objects. The function returns and forgets all lines up to the last match.
func (r *recording) until(patterns ...string) (text string) {
	r.Helper()
	r.Until("the expected lines are printed", func() error {
		r.mutex.Lock()
		defer r.mutex.Unlock()
		end := 0
		for _, pattern := range patterns {
			at := slices.IndexFunc(r.lines, regexp.MustCompile(pattern).MatchString)
			if at < 0 {
				return fmt.Errorf("no line matches %s:\n%s", pattern, strings.Join(r.lines, "\n"))
			}
			end = max(end, at+1)
		}
		text, r.lines = strings.Join(r.lines[:end], "\n"), r.lines[end:]
		return nil
	})
	r.Log(text)
	return text
}

// holdSecondPod stops the next rollout after its first gateway, until release is called. Simulated pods start so fast
// that the step might otherwise never be shown.
func holdSecondPod(s *rollouttest.Service) (release func()) {
	s.Helper()
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":["example.com/slow"]}}`)
	return func() { s.Patch("pod/gw-1", `{"metadata":{"finalizers":null}}`) }
}

// watchRollout records the rows of kubectl get and the frames of the live view, beginning at rest.
func watchRollout(s *rollouttest.Service) (rows, frames *recording) {
	s.Helper()
	s.Becomes("dp/gw", "{.status.rolloutState}{.status.step}", "Stable")
	rows = recordOutput(s, s.KubectlPath(), "get", "dp", "gw", "--watch", "--no-headers")
	frames = recordOutput(s, filepath.Join(env.NeedPrograms(s), "kubectl-datapower"), "status", "gw", "--watch")
	rows.until("Stable")
	frames.until("Gateway +gw-2")
	return rows, frames
}

func TestAGoodARejectedAndAPausedChangeAreVisible(t *testing.T) {
	t.Parallel()
	const gate = "rolloutGate: {timeoutSeconds: 8, " +
		"requests: [{name: greeting, port: 8081, expect: {bodyContains: hi}}]}"
	s := rollouttest.CreateGreeter(shared.In(t, "visible"), "hi", gate, surging)
	s.Ready("gw")
	rows, frames := watchRollout(s)

	release := holdSecondPod(s)
	good := s.Edit("script", "greeter.js", config.Script("hi again"))
	assert.NotRegexp(t, fault, rows.until("updated 1/3"))
	assert.NotRegexp(t, fault, frames.until("Change +script/greeter.js", "objects +Passed", "request greeting +Passed",
		"Step +updated 1/3", "gw-3 .* extra +gets traffic"))
	release()
	assert.NotRegexp(t, fault, rows.until("Running +True .* Stable"))
	assert.NotRegexp(t, fault, frames.until("Rollout +Stable"))
	s.Event("gw", "ChangeDetected", "script/greeter.js")
	assert.Regexp(t, good+` .* 10\.6\.0\.\d+ +- +script/greeter.js`, s.Plugin("history gw", 0))

	s.Edit("script", "greeter.js", config.Script("wrong"))
	assert.NotRegexp(t, fault, rows.until("checking gw-3"))
	rows.until("request greeting failed.* Rejected +3/3")
	assert.NotRegexp(t, fault, frames.until(`checking gw-3, \d s left`, "gw-3 .* canary +no traffic",
		"request greeting +Retrying: the status is 200"))
	frames.until("Problem +RequestFailed", "Next step .* rollout undo gw -n visible$", "rollout retry gw -n visible$",
		"request greeting +Failed")
	s.Plugin("undo gw --yes", 0)
	rows.until("Running +True .* Stable")

	s.Plugin("pause gw", 0)
	s.Patch("dp/gw", rollouttest.NewEnv)
	assert.NotContains(t, rows.until("the rollout is paused .* Paused +3/3"), "Failed")
	frames.until("Rollout +Paused", "Problem +Paused")
	s.Becomes("dp/gw", "{.status.change.cause}{.status.step}", "spec.env")
	s.Plugin("resume gw", 0)
	frames.until("Rollout +Stable")
}

func TestAChangeOfAPeeredServiceHasOneAnswerUntilItsEnd(t *testing.T) {
	t.Parallel()
	s := shared.CreatePeered(shared.In(t, "visible-peered"), rollouttest.AnyTLS(), rollouttest.Gated)
	rows, frames := watchRollout(s.Service)
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":4000}}`)
	s.Change("dp/gw", rollouttest.NewEnv)
	assert.NotRegexp(t, fault, rows.until("updated 1/3, waiting for lifecycleDebounceMs",
		"Running +True +updated 3/3, .* Progressing"))
	assert.NotRegexp(t, fault, rows.until("Running +True .* Stable"))
	assert.Contains(t, s.Plugin("status gw", 0), ": complete")
	assert.NotRegexp(t, fault, frames.until("Change +spec.env", `gw-2 .*\(newest\) +replica`, "Rollout +Stable"))
}

func TestAChangeThatKubernetesRollsOutIsVisible(t *testing.T) {
	s := shared.Start(t, "visible-plain")
	rows, _ := watchRollout(s)
	release := holdSecondPod(s)
	s.Change("dp/gw", rollouttest.NewEnv)
	assert.NotRegexp(t, fault, rows.until("updated 1/3"))
	release()
	assert.NotRegexp(t, fault, rows.until("Running +True .* Stable"))
	s.Event("gw", "ChangeDetected", "spec.env")
}

func TestARestartHasItsOwnCause(t *testing.T) {
	s := shared.Start(t, "restart-cause", rollouttest.Gated, "replicas: 1")
	s.Promotes(s.Desired())
	edited := s.Change("dp/gw", rollouttest.NewEnv)
	s.Promotes(edited)
	// A restart during an unfinished change keeps the cause of that change.
	s.Eventually("the plan has the promotion", func() bool {
		return rolloutstate.PlanOf(s.StatefulSet()).Stable == edited
	})
	s.Kubectl("rollout", "restart", "statefulset/gw")
	restarted := s.Changes("statefulset/gw", rollouttest.UpdateRevision, edited)
	s.Becomes("dpr/"+restarted, `.metadata.annotations.datapower\.ibm\.com/cause`, rolloutstate.RestartCause)
	s.Becomes("dp/gw", ".status.change.cause", rolloutstate.RestartCause)
	s.Event("gw", "ChangeDetected", rolloutstate.RestartCause)
}
