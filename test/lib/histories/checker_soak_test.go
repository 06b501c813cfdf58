// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

func TestTheCheckerFindsEachWayAroundASoak(t *testing.T) {
	start := time.Unix(0, 0)
	soak := func(c *histories.Checker) {
		c.PodSoaks(1, start)
		c.PodReady(1, true)
	}
	admitAfter := func(d time.Duration) func(*histories.Checker) {
		return func(c *histories.Checker) { c.PodAdmitted(1, start.Add(d)) }
	}
	rest := func(isVerifying bool) func(*histories.Checker) {
		return func(c *histories.Checker) { c.AtRest(histories.Rest{Explained: true, IsVerifying: isVerifying}) }
	}
	type steps []func(*histories.Checker)
	for _, c := range []struct {
		isSupervised bool
		steps        steps
		rule         string
	}{
		{false, steps{soak, rest(true), admitAfter(time.Minute)}, ""},
		{true, steps{soak, (*histories.Checker).Promote, admitAfter(0)}, ""},
		{false, steps{admitAfter(time.Hour)}, "no-soak"},
		{false, steps{soak, admitAfter(time.Second)}, "short-soak"},
		{true, steps{soak, admitAfter(time.Hour)}, "unasked-promotion"},
		{true, steps{soak, rest(false)}, "abandoned-canary"},
	} {
		shape := histories.Shape{Replicas: 2, Gate: true, Soak: !c.isSupervised, Supervised: c.isSupervised}
		checker := histories.NewChecker(shape, time.Second)
		checker.SoakLasts(time.Minute)
		for ordinal, name := range []string{"old", "new"} {
			version := histories.Version{Name: name, User: name, Gated: true}
			checker.Desire(version)
			checker.PodCreated(ordinal, version)
			checker.PodReady(ordinal, name == "old")
		}
		for _, step := range c.steps {
			step(checker)
		}
		rules := ""
		for _, violation := range checker.Violations() {
			rules += violation.Rule
		}
		assert.Equal(t, c.rule, rules)
	}
}
