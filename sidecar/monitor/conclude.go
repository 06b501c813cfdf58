// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"errors"
	"hash/crc32"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// schedule says when the next inspection is due if nothing happens.
type schedule struct {
	// settings are those of the last concluded inspection. wasPassive means that it could change nothing.
	settings   settings
	wasPassive bool
	next       time.Time
	// unhealthy counts the inspections in a row that found something.
	unhealthy int
}

// settings change when an inspection is due at once.
type settings struct {
	generation int64
	service    types.UID
	annotation string
}

func settingsOf(monitor *v1beta2.DataPowerMonitor, service types.UID) settings {
	return settings{monitor.Generation, service, monitor.Annotations[datapower.InspectAnnotation]}
}

// conclude cleans up after an inspection about which nothing more can be done. The next work then starts afresh.
func (q *request) conclude(ctx context.Context) outcome {
	err := q.dropFailedResets(ctx)
	return outcome{isConcluded: err == nil, err: errors.Join(err, q.renewReplacements(ctx))}
}

// planInspection sets the time of the next regular inspection. word is the result of the concluded inspection.
func (q *request) planInspection(word string) {
	unhealthy := q.schedule.unhealthy + 1
	// After a reset, a late connection can bring a stale peer back. A gateway that stays unready starts its peerings
	// without a pod event.
	isUnready := func(gw *peering.Gateway) bool { return !gw.Ready }
	mayChangeUnseen := q.plan.Outlived || slices.ContainsFunc(q.found.Gateways, isUnready)
	if word == resultClean && !mayChangeUnseen {
		unhealthy = 0
	}
	q.schedule = schedule{
		settings: settingsOf(q.monitor, q.service.UID), wasPassive: !q.mayChangePeerings(), unhealthy: unhealthy,
		next: q.Clock.Now().Add(spread(q.Policy.pause(unhealthy), q.service.UID)),
	}
}

// spread lengthens a pause by up to a fifth, so that the inspections of different services drift apart.
func spread(pause time.Duration, service types.UID) time.Duration {
	perMille := time.Duration(crc32.ChecksumIEEE([]byte(service)) % 200)
	return pause + pause*perMille/1000
}

// pause returns the time until the next inspection, after a number of inspections in a row that found something.
func (p Policy) pause(unhealthy int) time.Duration {
	if unhealthy == 0 {
		return p.Interval
	}
	return min(p.Interval, p.Retry<<min(unhealthy-1, 10))
}

// dropFailedResets removes the records of resets without effect, so that the next work tries again.
func (q *request) dropFailedResets(ctx context.Context) error {
	for at, gw := range q.found.Gateways {
		facts := inspection.FactsOf(q.found.Pods[at])
		begun, unfinished := facts.Resets, gw.Unfinished()
		if len(unfinished) == len(begun) {
			continue
		}
		facts.Resets = unfinished
		if err := q.Inspector.Record(ctx, q.found.Pods[at], facts); err != nil {
			return err
		}
		for _, reset := range begun {
			stale := q.plan.Findings[peering.Target{UID: gw.UID, Key: reset.Key()}].Stale
			if len(stale) > 0 && !slices.Contains(unfinished, reset) {
				q.Metrics.ineffective(reset)
			}
		}
	}
	return nil
}
