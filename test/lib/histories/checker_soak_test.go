// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

func TestTheCheckerKnowsWhichUndoMustSoak(t *testing.T) {
	type change struct {
		name  string
		soaks bool
	}
	for _, c := range []struct {
		undos []change
		rule  string
	}{
		{[]change{{"good", false}, {"bad", true}, {"good", false}}, ""},
		{[]change{{"good", true}}, "soaked-return"},
		{[]change{{"good", false}, {"bad", false}}, "no-soak"},
	} {
		checker := histories.NewChecker(histories.Shape{Replicas: 1, Gate: true, Supervised: true}, time.Second)
		var now time.Duration
		release := func(kind histories.Kind, to change) {
			version := histories.Version{Name: to.name, User: to.name, Gated: true}
			checker.Expect(kind)
			checker.Desire(version)
			checker.PodDeleted(0, true)
			checker.PodCreated(0, version)
			if to.soaks {
				checker.PodSoaks(0, time.Time{})
				checker.Expect(histories.Promote)
				checker.Promote()
			}
			checker.PodAdmitted(0, time.Time{})
			checker.PodReady(0, true)
			now += time.Minute
			checker.Advance(now)
		}
		release(histories.GoodFile, change{"good", false})
		release(histories.GoodFile, change{"bad", true})
		for _, undo := range c.undos {
			release(histories.Undo, undo)
		}
		rules := ""
		for _, violation := range checker.Violations() {
			rules += violation.Rule
		}
		assert.Equal(t, c.rule, rules)
	}
}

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
