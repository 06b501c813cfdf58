// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// founder adds a peering and replicas to a running service in one edit. Without the gate, the added pods start together
// beside a gateway that is no member.
func founder(r *Run) {
	r.createShopInputs()
	for _, c := range []struct {
		replicas     int
		policy, gate string
	}{
		{1, "Parallel", "null"}, {2, "Parallel", "{}"}, {2, "OrderedReady", "null"}, {1, "OrderedReady", "{}"},
	} {
		name := fmt.Sprintf("from %d to 3 replicas, with %s and rolloutGate %s", c.replicas, c.policy, c.gate)
		r.Check(name+", the gateways form one group", func() {
			r.Kubectl("delete", "dp/shop", "--ignore-not-found", "--cascade=foreground")
			r.createShopService(noDrain,
				fmt.Sprintf("{replicas: %d, podManagementPolicy: %s, rolloutGate: %s}", c.replicas, c.policy, c.gate))
			r.Ready("shop")
			r.rollsOut(func() {
				r.Patch("dp/shop", `{"spec": {"replicas": 3, "peering": [{"name": "sessions", "domain": "shop"}]}}`)
			})
			r.oneGroup()
			for _, pod := range peers {
				assert.Equal(r, "0", r.Field("pod/"+pod, restarts), "restarts of %s", pod)
			}
			r.noteFirstStart()
		})
		if r.options.Short {
			break
		}
	}
}

// noteFirstStart reports how long the first of the gateways has waited for the decision about the founder.
func (r *Run) noteFirstStart() {
	const started = `.status.containerStatuses[?(@.name=="datapower")].state.running.startedAt`
	var containers, gateways []time.Time
	for _, pod := range peers {
		containers = append(containers, r.parseTime(r.Field("pod/"+pod, started)))
		log := r.Kubectl("logs", pod, "--container="+datapower.ContainerName, "--timestamps")
		for line := range strings.Lines(log) {
			if stamp, text, _ := strings.Cut(line, " "); !strings.HasPrefix(text, "datapower-operator:") {
				gateways = append(gateways, r.parseTime(stamp))
				break
			}
		}
	}
	require.NotEmpty(r, gateways, "no gateway has written to its log")
	waited := slices.MinFunc(gateways, time.Time.Compare).Sub(slices.MinFunc(containers, time.Time.Compare))
	r.Note("the first gateway started %s after the first container", waited.Round(time.Second))
}

func (r *Run) parseTime(text string) time.Time {
	r.Helper()
	parsed, err := time.Parse(time.RFC3339, text)
	require.NoError(r, err)
	return parsed
}
