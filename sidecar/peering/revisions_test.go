// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestASecondChangeFollowsARolloutThatAddsAPeering(t *testing.T) {
	for name, reported := range map[string]map[peering.Key]peering.Member{
		"the oldest gateways report no peering":       {},
		"the oldest gateways have no REST management": nil,
	} {
		t.Run(name, func(t *testing.T) {
			founder := running(1, nil, nil)
			gateways := []*peering.Gateway{founder, running(2, nil, nil), running(3, nil, nil)}
			for _, gw := range gateways {
				gw.Replicas, gw.Outdated, gw.Revision = 3, true, "with peering"
				if gw != founder {
					gw.Peerings, gw.Revision = reported, "without peering"
					founder.Created = gw.Created.Add(time.Hour)
				}
			}
			assert.Empty(t, peering.MayEnd(gateways, founder.UID))
			plan := peering.Decide(gateways, always)
			assert.Empty(t, plan.Findings[peering.Target{UID: founder.UID, Key: gwd}].Message)
		})
	}
}
