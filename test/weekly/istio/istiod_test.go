//go:build slow

// Package istio_test compares the condition Routed of ExposedAPIs with a real istiod. The cases are the table of
// test/lib/routing and random changes. Run it with make test-istio.
package istio_test

import (
	"flag"
	"maps"
	"os"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/routing"
)

var (
	randomCases = flag.Int("cases", 1000, "the number of random changes that istiod judges")
	firstSeed   = flag.Uint64("seed", 1, "the seed of the first random world")
)

var shared = env.Share(func(t testing.TB) *env.Env {
	return env.New(t, cluster.Options{AuditLog: true}, env.ExposedAPICRDs(t)...)
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

// make test-istio builds istiod and runs this test.
func TestRoutedAgreesWithIstiod(t *testing.T) {
	istiod := routing.StartIstiod(t, shared.With(t))
	t.Run("table", func(t *testing.T) {
		outcomes := newIstioTally(t)
		for _, c := range slices.Concat(routing.Table(t), routing.RootCases()) {
			t.Run(c.Name, func(t *testing.T) {
				t.Parallel()
				scene := c.Play(t, shared.With(t))
				counts := istiod.Judge(scene)
				outcomes.add(counts)
				assert.Equal(t, c.Unverified(), counts[routing.Unverified], routing.Unverified)
				assert.NoError(t, c.Check(scene))
				assert.NoError(t, istiod.CheckAnswers(c, scene))
			})
		}
	})
	t.Run("random", func(t *testing.T) { judgeRandomWorlds(t, istiod) })
	t.Run("roots", func(t *testing.T) { judgeRandomRoots(t, istiod) })
	t.Run("rewrite", func(t *testing.T) { judgeAUsersRewrite(t, istiod) })
	t.Run("upgrade", func(t *testing.T) { judgeUpgrades(t, istiod) })
}

func judgeRandomWorlds(t *testing.T, istiod routing.Istiod) {
	outcomes := newIstioTally(t)
	// An operator that refuses everything, or is never sure, would agree with istiod too.
	t.Cleanup(func() {
		// Samples below 1,000 outcomes vary more, so the limits get a margin of up to 20 percentage points.
		margin := max(0, 1000-outcomes.total) / 50
		t.Logf("the limits have a margin of %d percentage points", margin)
		assert.Greater(t, outcomes.percent(routing.Arrives), 40-margin, "percent of the APIs are routed")
		assert.Positive(t, outcomes.counts[routing.Private], "closed or internal APIs")
		assert.Less(t, outcomes.percent(routing.Refused), 35+margin, "percent of the APIs are refused")
		assert.Less(t, outcomes.percent(routing.Unevaluated, routing.Unverified), 5+margin,
			"percent of the APIs have Routed=Unknown")
	})
	for i := 0; i*routing.ChangesPerWorld < *randomCases; i++ {
		world := routing.Random(*firstSeed + uint64(i))
		t.Run(world.Name, func(t *testing.T) {
			t.Parallel()
			play(t, world, func(scene *routing.Scene) { outcomes.add(istiod.Judge(scene)) })
		})
	}
}

// play calls judge after each step of a world.
func play(t *testing.T, world routing.World, judge func(*routing.Scene)) {
	scene := world.Start(t, shared.With(t))
	judge(scene)
	for _, step := range world.Steps[1:] {
		if t.Failed() {
			return // later steps would repeat the failure
		}
		scene.Step(step)
		judge(scene)
	}
}

// istioTally adds up the outcomes of parallel tests.
type istioTally struct {
	mu     sync.Mutex
	counts map[routing.Outcome]int
	total  int
}

// newIstioTally returns a tally that is logged at the end of the test.
func newIstioTally(t *testing.T) *istioTally {
	tally := &istioTally{counts: map[routing.Outcome]int{}}
	t.Cleanup(func() {
		for _, outcome := range slices.Sorted(maps.Keys(tally.counts)) {
			t.Logf("%5d of %d: %s", tally.counts[outcome], tally.total, outcome)
		}
	})
	return tally
}

func (tally *istioTally) add(counts map[routing.Outcome]int) {
	tally.mu.Lock()
	defer tally.mu.Unlock()
	for outcome, count := range counts {
		tally.counts[outcome] += count
		tally.total += count
	}
}

// percent returns the share of some outcomes among the APIs that ask for an open route.
func (tally *istioTally) percent(outcomes ...routing.Outcome) int {
	count := 0
	for _, outcome := range outcomes {
		count += tally.counts[outcome]
	}
	return 100 * count / max(1, tally.total-tally.counts[routing.Private])
}
