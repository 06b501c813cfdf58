// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package histories_test runs random histories against the real programs and Kubernetes' own StatefulSet controller,
// with simulated nodes and gateways. Package test/lib/histories draws and judges the histories. CONTRIBUTING.md
// lists the variables that choose them.
//
// The test sees only what a user sees: pods, the objects around them, conditions, stored objects and the audit log.
// All histories share one cluster. Each has its own namespace and its own operator, so a killed program or a chart
// value affects no other history, and a history can be replayed alone.
package histories_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// plan says which histories run. Without variables it is the sample of make test-slow.
type plan struct {
	firstSeed, count int
	// duration is the time after which no further history begins.
	duration time.Duration
	// replay is the history that runs instead of the drawn ones, or nil.
	replay   *histories.History
	parallel int
	// shrinkRuns is how many runs may be spent on shrinking the first failure of each rule.
	shrinkRuns int
	// release is the commit whose programs are tested. It is empty for the working tree.
	release string
}

func readPlan(t *testing.T) plan {
	number := func(variable string, preset int) int {
		value, err := strconv.Atoi(cmp.Or(os.Getenv(variable), strconv.Itoa(preset)))
		require.NoError(t, err, "set %s to a number", variable)
		return value
	}
	p := plan{
		count:    number("HISTORIES_COUNT", 4),
		parallel: number("HISTORIES_PARALLEL", 12), shrinkRuns: number("HISTORIES_SHRINK", 0),
		release: os.Getenv("HISTORIES_RELEASE"),
	}
	if os.Getenv("HISTORIES_SEED") == "random" { // The name of each subtest has its seed.
		p.firstSeed = rand.IntN(1_000_000_000)
	} else {
		p.firstSeed = number("HISTORIES_SEED", 1)
	}
	var err error
	p.duration, err = time.ParseDuration(cmp.Or(os.Getenv("HISTORIES_DURATION"), "1h"))
	require.NoError(t, err, "set HISTORIES_DURATION to a duration such as 15m")
	if text := os.Getenv("HISTORY"); text != "" {
		h, err := histories.Parse(text)
		require.NoError(t, err, "set HISTORY to a line that this test has printed")
		p.replay, p.count = &h, 1
	}
	return p
}

// failure is a history and the first violation in it.
type failure struct {
	name      string
	history   histories.History
	violation histories.Violation
}

func TestNoHistoryViolatesAProperty(t *testing.T) {
	p := readPlan(t)
	w := newWorld(t, p.release)
	ran, failures := explore(t, w, p)
	require.Positive(t, ran, "no history ran: raise HISTORIES_COUNT, HISTORIES_DURATION or HISTORIES_PARALLEL")

	byRule := map[string][]failure{}
	for _, f := range failures {
		byRule[f.violation.Rule] = append(byRule[f.violation.Rule], f)
	}
	t.Logf("%d histories ran, and %d of them violated a property", ran, len(failures))
	var shrinking sync.WaitGroup
	for rule, same := range byRule {
		shrinking.Go(func() {
			f := slices.MinFunc(same, func(a, b failure) int { return len(a.history.Events) - len(b.history.Events) })
			shrunk := shrink(t, w, f, p.shrinkRuns)
			t.Errorf("%d histories violate the rule %s. Replay the shortest one, from %s, with:\n%s",
				len(same), rule, f.name, p.replayCommand(shrunk))
		})
	}
	shrinking.Wait()
}

// shrink returns a simpler history that violates the same rule.
func shrink(t *testing.T, w *world, f failure, runs int) histories.History {
	sameRule := func(v histories.Violation) bool { return v.Rule == f.violation.Rule }
	return histories.Shrink(f.history, runs, func(h histories.History) (fails bool) {
		t.Run("shrink "+f.name, func(t *testing.T) {
			found, _ := w.play(t, h)
			fails = slices.ContainsFunc(found, sameRule)
			t.Logf("fails=%t: %s", fails, h)
		})
		return fails
	})
}

// explore runs the histories of a plan, and returns their number and the failures.
func explore(t *testing.T, w *world, p plan) (ran int, failures []failure) {
	var running sync.WaitGroup
	var mutex sync.Mutex
	slots, begin := make(chan struct{}, max(p.parallel, 1)), time.Now()
	for ; ran < p.count && time.Since(begin) < p.duration; ran++ {
		seed := p.firstSeed + ran
		name, h := fmt.Sprint("seed ", seed), histories.Generate(uint64(seed))
		if p.replay != nil {
			name, h = "the replay", *p.replay
		}
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(name, func(t *testing.T) {
				t.Log(h)
				found, trace := w.play(t, h)
				if len(found) > 0 && slices.ContainsFunc(trace, mentionsTakenNodePort) {
					t.Log("the history runs again with other node ports, because one of its node ports was taken")
					found, trace = w.play(t, h)
				}
				if len(found) == 0 {
					return
				}
				t.Errorf("%s\n%s\n%s", found[0], p.replayCommand(h), strings.Join(trace, "\n"))
				mutex.Lock()
				defer mutex.Unlock()
				failures = append(failures, failure{name, h, found[0]})
			})
		})
		// A program needs most CPU at its start, so no two histories begin at the same moment.
		time.Sleep(time.Second)
	}
	running.Wait()
	return ran, failures
}

// mentionsTakenNodePort reports whether a line of a trace has the API server's refusal of a node port. Kubernetes may
// have chosen that port for another history. The API server also keeps the port of a canceled write for some minutes.
func mentionsTakenNodePort(line string) bool {
	return strings.Contains(line, "provided port is already allocated")
}

func (p plan) replayCommand(h histories.History) string {
	command := fmt.Sprintf("make test-histories HISTORY='%s'", h)
	if p.release != "" {
		command += " HISTORIES_RELEASE=" + p.release
	}
	return command
}
