// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"cmp"
	"flag"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

var soaks = flag.Int("soaks", 100, "the number of ten-minute soaks that are drawn for each situation")

// flow is a source of errors on some gateways, at random times. Its limits are relative to the start of the soak.
type flow struct {
	pod       string
	isFault   bool
	perMinute float64
	from, to  time.Duration
}

const (
	oldPod, canaryPod = "gw-0", "gw-1"
	forever           = 48 * time.Hour
)

type dice struct{ *rand.Rand }

// between draws each order of magnitude equally often.
func (d dice) between(low, high float64) float64 { return low * math.Pow(high/low, d.Float64()) }

// background has the errors that both gateways always have. The rates are an assumption.
func (d dice) background(traffic float64) (flows []flow) {
	faults, refusals := traffic*d.between(0.01, 3), traffic*d.between(0.1, 60)
	for _, pod := range []string{oldPod, canaryPod} {
		flows = append(flows, flow{pod, true, faults, -forever, forever}, flow{pod, false, refusals, -forever, forever})
	}
	return flows
}

func (d dice) logs(start time.Time, flows []flow) logSource {
	return func(s *scene, pod string, from time.Time) Log {
		log := Log{Begins: start.Add(-forever), IsUnderstood: true}
		for _, f := range flows {
			next := func(at time.Duration) time.Duration {
				return at + time.Duration(d.ExpFloat64()/f.perMinute*float64(time.Minute))
			}
			end := min(f.to, s.Now.Sub(start))
			for at := next(max(f.from, from.Sub(start))); f.pod == pod && at < end; at = next(at) {
				log.Errors = append(log.Errors, LoggedError{start.Add(at), f.isFault})
			}
		}
		return log
	}
}

// onCanary has errors during the whole soak, at a rate in a range.
func onCanary(isFault bool, low, high float64) func(dice) []flow {
	return func(d dice) []flow { return []flow{{canaryPod, isFault, d.between(low, high), 0, forever}} }
}

// outage lasts for five minutes. The canary has a multiple of the old gateway's traffic.
func outage(low, high float64) func(dice) []flow {
	return func(d dice) []flow {
		const from, to = 2 * time.Minute, 7 * time.Minute
		rate := d.between(2, 100)
		return []flow{{oldPod, true, rate, from, to}, {canaryPod, true, rate * d.between(low, high), from, to}}
	}
}

func noisyClientMoves(d dice) []flow {
	rate := d.between(10, 100)
	return []flow{{oldPod, false, rate, -forever, 0}, {canaryPod, false, rate, 0, forever}}
}

func burst(errors float64, from time.Duration) func(dice) []flow {
	return func(dice) []flow { return []flow{{canaryPod, true, errors * 6, from, from + 10*time.Second}} }
}

// situations have the percentages of the soaks that are rejected, and that wait for a person. All have a background.
var situations = []struct {
	name           string
	flows          func(dice) []flow
	length         time.Duration
	traffic        float64
	rejects, waits float64
}{
	{name: "good: only the background"},
	{name: "good: a day", length: 24 * time.Hour},
	{name: "good: little traffic for an hour", length: time.Hour, traffic: 0.05, waits: 0.3},
	{name: "good: an outage on all gateways", flows: outage(1, 1), waits: 0.4},
	{name: "good: an outage with 0.2 to 5 times the traffic", flows: outage(0.2, 5), waits: 14},
	{name: "good: errors in the first seconds", flows: burst(40, 0)},
	{name: "good: a noisy client moves to the canary", flows: noisyClientMoves},
	{name: "good: a new client stays on the canary, and is refused", flows: onCanary(false, 20, 100), waits: 83},
	{name: "good: that client causes exceptions", flows: onCanary(true, 15, 100), rejects: 94, waits: 5},
	{name: "good: the first clients of a new API are refused", flows: onCanary(false, 0.3, 10), waits: 19},
	{name: "good: the gate's own 401s, if they counted", flows: onCanary(false, 6, 6), waits: 38},

	{name: "bad: 60 faults a minute", flows: onCanary(true, 60, 60), rejects: 100},
	{name: "bad: 30 faults a minute", flows: onCanary(true, 30, 30), rejects: 97, waits: 3},
	{name: "bad: 3 faults a minute", flows: onCanary(true, 3, 3), waits: 79},
	{name: "bad: 60 refusals a minute", flows: onCanary(false, 60, 60), waits: 87},
	{name: "bad: one burst of 20 faults", flows: burst(20, 5*time.Minute), waits: 70},
}

func TestTheRatesOfRejectionsAndDoubts(t *testing.T) {
	for i, situation := range situations {
		d := dice{rand.New(rand.NewPCG(1, uint64(i)))}
		length := cmp.Or(situation.length, 10*time.Minute)
		count := max(2, *soaks*10/int(length.Minutes()))
		percent := map[Result]float64{}
		for range count {
			flows := d.background(cmp.Or(situation.traffic, 1))
			if situation.flows != nil {
				flows = append(flows, situation.flows(d)...)
			}
			s := newScene(t, timedSoak)
			s.Plan.Policy.Gate.SoakSeconds = new(int32(length.Seconds()))
			percent[s.soakUntil(length, d.logs(s.Now, flows))] += 100 / float64(count)
		}
		t.Logf("%-55s %5d soaks: %6.2f%% rejected, %6.2f%% wait",
			situation.name, count, percent[Rejected], percent[isHeld])
		tolerance := func(want float64) float64 { // That is a few points, and twice the error of the sample.
			return 1 + min(5, want) + 2*math.Sqrt(want*(100-want)/float64(count))
		}
		assert.InDelta(t, situation.rejects, percent[Rejected], tolerance(situation.rejects), situation.name)
		assert.InDelta(t, situation.waits, percent[isHeld], tolerance(situation.waits), situation.name)
		assert.Equal(t, situation.rejects == 0, percent[Rejected] == 0, situation.name)
	}
}
