// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package releases_test draws the histories of a team that releases with a pipeline. The histories run the real plugin
// and real Git against the whole operator, with simulated nodes and gateways.
//
// Each step draws an event (draw_test.go), runs its commands (act_test.go), waits until the service is at rest
// (observe_test.go), and checks the properties (check_test.go). To add a command, write a method in act_test.go, and
// list the method in [events]. CONTRIBUTING.md has the variables that choose other histories.
package releases_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/wholeoperator"
)

// The default histories together meet each mode, event and situation. After a change of the events, another first seed
// may be necessary for that.
const (
	defaultSeed  = 1
	defaultCount = 8
	defaultSteps = 8
)

var (
	fleet *gateway.Fleet
	// namespaces counts the histories of this process, because go test -count repeats a seed in the same cluster.
	namespaces atomic.Int64
)

var shared = env.Share(func(t testing.TB) *env.Env {
	site := wholeoperator.Start(t)
	fleet = site.Fleet
	return site.Env
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

func TestEachCommandOfATeamSpeaksOnlyOfItsOwnRelease(t *testing.T) {
	firstSeed := rand.IntN(1_000_000_000)
	if os.Getenv("HISTORIES_SEED") != "random" {
		firstSeed = readNumber(t, "HISTORIES_SEED", defaultSeed)
	}
	count := readNumber(t, "HISTORIES_COUNT", defaultCount)
	steps := readNumber(t, "HISTORIES_STEPS", defaultSteps)
	slots := make(chan struct{}, readNumber(t, "HISTORIES_PARALLEL", defaultCount))
	shared.Root(t)

	var running sync.WaitGroup
	var covered sync.Map
	var played atomic.Int64 // The flag -run can leave histories out.
	for seed := firstSeed; seed < firstSeed+count; seed++ {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
				played.Add(1)
				play(t, seed, steps, &covered)
			})
		})
	}
	running.Wait()

	isDefault := firstSeed == defaultSeed && played.Load() == defaultCount && steps == defaultSteps
	if isDefault && !t.Failed() {
		assert.Empty(t, uncovered(&covered), "The default histories must cover everything: change defaultSeed.")
	}
}

func readNumber(t *testing.T, variable string, preset int) int {
	number, err := strconv.Atoi(cmp.Or(os.Getenv(variable), strconv.Itoa(preset)))
	require.NoError(t, err, "set %s to a number", variable)
	require.Positive(t, number, "set %s to a positive number", variable)
	return number
}

// play runs one history until its first failure.
func play(t *testing.T, seed, steps int, covered *sync.Map) {
	h := &history{random: rand.New(rand.NewPCG(uint64(seed), 0)), mode: modeOf(seed), covered: covered}
	t.Cleanup(func() { // This report follows the state of the namespace, and so ends the output.
		t.Logf("Seed %d has %s, and these steps:\n%s", seed, h.mode, strings.Join(h.steps, "\n"))
		if t.Failed() {
			t.Logf("The last command has printed:\n%s", h.last.output)
			t.Logf("To replay the history, run: HISTORIES_SEED=%d HISTORIES_COUNT=1 HISTORIES_STEPS=%d "+
				"make test-slow PACKAGES=./test/integration/releases", seed, steps)
		}
	})
	h.Env = shared.In(t, fmt.Sprintf("seed-%d-run-%d", seed, namespaces.Add(1)))
	h.cover(h.mode.String())
	h.begin()
	for step := 0; step < steps && !t.Failed(); step++ {
		drawn := h.drawEvent()
		h.note("%d. %s", step+1, drawn.name)
		h.cover(drawn.name)
		drawn.act(h)
	}
	if !t.Failed() {
		h.Delete(service) // A long run would otherwise fill the nodes.
	}
}

// uncovered returns the modes, events and situations that no history has met.
func uncovered(covered *sync.Map) (missing []string) {
	wanted := situations()
	for seed := range modeCount {
		wanted = append(wanted, modeOf(seed).String())
	}
	for _, e := range events {
		wanted = append(wanted, e.name)
	}
	for _, name := range wanted {
		if _, isCovered := covered.Load(name); !isCovered {
			missing = append(missing, name)
		}
	}
	return missing
}
