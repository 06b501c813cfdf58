// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	_ "embed" // for the script
	"fmt"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/load"
)

//go:embed load.sh
var loadScript string

// totalsFormat is the start of each line of the output of [loadScript].
const totalsFormat = "in %d s, %d of %d requests failed on new connections, and %d of %d on kept connections"

// loadTotals is a line of the output of [loadScript].
type loadTotals struct {
	seconds     int
	fresh, kept load.Count
}

func parseLoadTotals(line string) (loadTotals, error) {
	var t loadTotals
	_, err := fmt.Sscanf(line, totalsFormat, &t.seconds, &t.fresh.Failed, &t.fresh.Sent, &t.kept.Failed, &t.kept.Sent)
	if err != nil {
		return t, fmt.Errorf("read the totals of the load from %q: %w", line, err)
	}
	return t, nil
}

// since returns what was added after an earlier line.
func (t loadTotals) since(before loadTotals) loadTotals {
	return loadTotals{
		seconds: t.seconds - before.seconds,
		fresh:   load.Count{Sent: t.fresh.Sent - before.fresh.Sent, Failed: t.fresh.Failed - before.fresh.Failed},
		kept:    load.Count{Sent: t.kept.Sent - before.kept.Sent, Failed: t.kept.Failed - before.kept.Failed},
	}
}

// startLoad starts [loadScript], and waits until its requests arrive.
func (r *Run) startLoad() {
	r.script("load", 1000, "bash", loadScript)
	r.Eventually("requests arrive", func() bool { return r.Kubectl("logs", "load", "--tail=1") != "" })
}

func (r *Run) loadTotals() loadTotals {
	r.Helper()
	totals, err := parseLoadTotals(r.Kubectl("logs", "load", "--tail=1"))
	require.NoError(r, err)
	return totals
}

// noRequestFailed asserts that no request has failed since the load was started.
func (r *Run) noRequestFailed() { r.noRequestFailedSince(loadTotals{}) }

func (r *Run) noRequestFailedSince(before loadTotals) {
	t := r.loadTotals().since(before)
	r.Note(totalsFormat, t.seconds, t.fresh.Failed, t.fresh.Sent, t.kept.Failed, t.kept.Sent)
	assert.Equal(r, "Running", r.Field("pod/load", ".status.phase"))
	if failed := t.fresh.Failed + t.kept.Failed; failed > 0 {
		r.Errorf("%d requests failed: %s", failed, loadFailures(r.Kubectl("logs", "load"), before.seconds))
	}
	// The rates depend on the machine, so only the note has them. A request that hangs counts as failed.
	assert.Greater(r, min(t.fresh.Sent, t.kept.Sent), 50, "too few requests to judge")
}

// loadFailures returns the times and the causes of the first and the last failure in the log. It ignores the
// failures that happened less than from seconds after the start of the load.
func loadFailures(log string, from int) string {
	var failures []string
	for line := range strings.Lines(log) {
		totals, err := parseLoadTotals(line)
		_, failure, hasFailed := strings.Cut(strings.TrimSpace(line), "; ")
		if err == nil && hasFailed && totals.seconds >= from {
			failures = append(failures, failure)
		}
	}
	if len(failures) > 2 {
		failures = []string{failures[0], "...", failures[len(failures)-1]}
	}
	return strings.Join(failures, "; ")
}
