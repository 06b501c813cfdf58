// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func TestThePlanKeepsOnlyALastGatewayThatKubernetesWouldDelete(t *testing.T) {
	// pods has an o for a ready outdated pod, an n for a ready updated pod, and a - for a pod that is not ready.
	for name, c := range map[string]struct {
		pods string
		edit func(*Record, *Observation)
		want string
	}{
		"the lower pod is lost":     {pods: "-o", want: "gw-1"},
		"all lower pods are lost":   {pods: "--o", want: "gw-2"},
		"a scale-down":              {"-oo", func(_ *Record, o *Observation) { o.Replicas = 2 }, "gw-1"},
		"the pods are orphans":      {"-o", func(_ *Record, o *Observation) { o.Set = nil }, "gw-1"},
		"another gateway is ready":  {pods: "-no"},
		"the highest pod is lost":   {pods: "o-"},
		"the gateway is up to date": {pods: "-n"},
		"there is one gateway":      {pods: "o"},
		"OrderedReady":              {"-o", func(_ *Record, o *Observation) { o.Set.IsOrdered = true }, ""},
		"manual mode":               {"-o", func(r *Record, _ *Observation) { r.Policy.Manual = true }, ""},
		"the user has the strategy": {"-o", func(_ *Record, o *Observation) { o.HasOwnStrategy = true }, ""},
		"the sidecar replaces pods": {"-o", func(r *Record, _ *Observation) { r.Policy.Operated = true }, ""},
		"a pause":                   {"-o", func(_ *Record, o *Observation) { o.Paused = true }, ""},
	} {
		r := Record{Stable: new(named("old")), Desired: named("new")}
		o := Observation{Set: &Set{}, Replicas: int32(len(c.pods))}
		for ordinal, state := range c.pods {
			pod := Pod{Name: fmt.Sprint("gw-", ordinal), Revision: "old", Ready: state != '-'}
			if state == 'n' {
				pod.Revision = "new"
			}
			o.Pods = append(o.Pods, pod)
		}
		if c.edit != nil {
			c.edit(&r, &o)
		}
		plan := Decide(r, o)
		assert.Equal(t, c.want, plan.LastGateway, name)
		if c.want != "" {
			assert.Equal(t, map[string]any{"type": "OnDelete"}, plan.Strategy(), name)
			assert.Equal(t, r.Desired.Hash, plan.Hash, name)
			assert.Equal(t, rolloutstate.ByNobody, plan.ReplacedBy(), name)
		}
	}
}
