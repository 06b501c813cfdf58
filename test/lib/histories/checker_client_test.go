// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// scene is a healthy service with two pods, which a test then changes.
type scene struct {
	*histories.Checker
	histories.View
	now time.Duration
}

var (
	stable = histories.Version{Name: "v1", Gated: true, Listeners: "8080/http", PullSecret: "key"}
	moved  = histories.Version{Name: "v2", Gated: true, Listeners: "8081/http", PullSecret: "key"}
)

func newScene() *scene {
	s := &scene{
		Checker: histories.NewChecker(histories.Shape{Replicas: 2, Gate: true}, time.Second),
		View: histories.View{
			Exposed: true, Selected: []int{0, 1}, Ports: []histories.Port{web.Port}, HasSet: true, SetReplicas: 2,
			PullSecrets: map[int][]string{0: {"key"}, 1: {"key"}},
		},
	}
	s.Desire(stable)
	s.expose(histories.Entry{Port: web.Port})
	s.start(0, stable, true)
	s.start(1, stable, true)
	return s
}

func (s *scene) start(ordinal int, version histories.Version, ready bool) {
	s.PodDeleted(ordinal, false)
	s.PodCreated(ordinal, version)
	s.PodReady(ordinal, ready)
}

// watch shows the view to the checker once a second.
func (s *scene) watch(seconds int) {
	for range seconds {
		s.now += time.Second
		s.Advance(s.now)
		s.See(s.View)
	}
}

func TestTheCheckerJudgesWhatAClientSees(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*scene)
		want   string
	}{
		"a healthy service":        {func(s *scene) { s.ClaimsReady = true }, ""},
		"an early target port":     {func(s *scene) { s.target(8081) }, "wrong-port"},
		"a moment of disagreement": {func(s *scene) { s.target(8081); s.watch(1); s.target(8080) }, ""},
		"an operator that is down": {func(s *scene) { s.target(8081); s.OperatorRuns(false) }, ""},
		"an unready canary":        {func(s *scene) { s.try(moved) }, ""},
		"both ports are selected":  {func(s *scene) { s.start(1, moved, true) }, "wrong-port"},
		"one port is selected":     {func(s *scene) { s.start(1, moved, true); s.Selected = []int{0} }, ""},
		"no pod is selected":       {func(s *scene) { s.Selected = nil }, "no-endpoint"},
		"no Service is wanted":     {func(s *scene) { s.expose(); s.deploy(); s.Selected, s.Exposed = nil, false }, ""},
		"a closed policy":          {func(s *scene) { s.Blocked = []int{8080} }, "blocked-port"},
		"an emptied account":       {func(s *scene) { s.PullSecrets[1] = nil }, "pull-secret-withdrawn"},
		"a pod with its Secret":    {func(s *scene) { s.PodPulls(1, []string{"other", "key"}) }, ""},
		"a pod without its Secret": {func(s *scene) { s.PodPulls(1, nil) }, "pull-secret-lost"},
		"a partial undo":           {func(s *scene) { s.Desire(moved); s.Undone() }, "undo-splits-ports"},

		"an ignored scale":      {func(s *scene) { s.Scale(3) }, "not-operated"},
		"an ignored hibernate":  {func(s *scene) { s.Scale(0); s.Hibernated = true }, "not-operated"},
		"hibernated orphans":    {func(s *scene) { s.Scale(0); s.Hibernated, s.HasSet = true, false }, ""},
		"a missing StatefulSet": {func(s *scene) { s.HasSet = false }, "not-operated"},
		"a missing pod":         {func(s *scene) { s.PodDeleted(1, false) }, "not-operated"},
		"a pod that waits":      {func(s *scene) { s.PodDeleted(1, false); s.PodReady(0, false) }, ""},

		"Ready with old pods":  {func(s *scene) { s.Desire(moved); s.ClaimsReady = true }, "falsely-ready"},
		"stopped with pods":    {func(s *scene) { s.Stopped, s.ClaimsReady = true, true }, "falsely-stopped"},
		"a reported error":     {func(s *scene) { s.ErrorRepeated("create pods", true) }, ""},
		"an unreported error":  {func(s *scene) { s.ErrorRepeated("create pods", false) }, "silent-error"},
		"a retry without pod":  {func(s *scene) { s.Desire(moved); s.Retry() }, "retry-ignored"},
		"a retry with its pod": {func(s *scene) { s.Desire(moved); s.Retry(); s.startCanary(moved) }, ""},
	} {
		s := newScene()
		c.change(s)
		s.watch(5)
		first := append(s.Violations(), histories.Violation{})[0]
		assert.Equal(t, c.want, first.Rule, name)
	}
}

func TestEachEventGivesTheOperatorNewTimeToReact(t *testing.T) {
	s := newScene()
	s.Scale(3)
	s.watch(3)
	s.Desire(stable)
	s.watch(3)
	assert.True(t, s.Suspects())
	assert.Empty(t, s.Violations())
	s.watch(1)
	assert.Len(t, s.Violations(), 1)
}
