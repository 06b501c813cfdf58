// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// play installs two pods of the version v1, feeds observations to a checker and returns the rules that were violated.
// A version whose name starts with "bad" has a flaw.
func play(shape histories.Shape, script string) string {
	const grace = time.Second
	c, now := histories.NewChecker(shape, grace), time.Duration(0)
	for step := range strings.SplitSeq("desire v1, up 0 v1, up 1 v1, wait, "+script, ", ") {
		words := strings.Fields(step)
		last := words[len(words)-1]
		number, _ := strconv.Atoi(words[min(1, len(words)-1)])
		version := histories.Version{Name: last, Gated: shape.Gate}
		if strings.HasPrefix(last, "bad") {
			version.Flaw = "missing file"
		}
		map[string]func(){
			"wait":    func() { now += grace; c.Advance(now) },
			"desire":  func() { c.Desire(version) },
			"accept":  func() { c.Accept(version) },
			"pause":   func() { c.Pause(true) },
			"scale":   func() { c.Scale(number) },
			"kill":    func() { c.OperatorRuns(false) },
			"restore": c.Restored,
			"create":  func() { c.PodCreated(number, version) },
			"up":      func() { c.PodCreated(number, version); c.PodReady(number, true) },
			"delete":  func() { c.PodDeleted(number, true) },
			"lose":    func() { c.PodDeleted(number, false) },
			"rest":    func() { c.AtRest(histories.Rest{Revisions: number, Explained: last == "explained"}) },
			"end":     func() { c.End(histories.Rest{Explained: true}, words[1:]) },
			"keep":    func() { c.Keep("claim", strings.Join(words[1:], "")) },
		}[words[0]]()
	}
	var rules []string
	for _, violation := range c.Violations() {
		rules = append(rules, violation.Rule)
	}
	return strings.Join(rules, " ")
}

func TestTheCheckerTellsFaultsFromLegalBehaviour(t *testing.T) {
	gated, plain := histories.Shape{Replicas: 2, Gate: true}, histories.Shape{Replicas: 2}
	manual := histories.Shape{Replicas: 2, Gate: true, Partition: 1}
	const (
		first  = "desire v2, delete 1, up 1 v2, "
		both   = first + "delete 0, up 0 v2, "
		canary = "desire bad, delete 1, create 1 bad, "
		futile = "delete 1, create 1 v1, "
	)
	for _, c := range []struct {
		shape        histories.Shape
		script, want string
	}{
		{gated, both + "end", ""},
		{gated, canary + "wait, delete 1, up 1 v1, rest 2 explained, desire v1, end", ""},
		{gated, "desire bad, delete 1, up 1 bad", "bad-pod-ready"},
		{gated, "desire bad, restore, up 0 bad", "bad-pod-ready"},
		{gated, "desire bad, accept bad, delete 1, up 1 bad, desire bad2, delete 1, up 1 bad2", ""},
		{plain, "desire bad, lose 1, up 1 bad", ""},
		{manual, "desire bad, lose 1, up 1 bad, end", ""},

		{gated, first + "wait, lose 0, create 0 v1", "outdated-pod"},
		{gated, first + "lose 0, create 0 v1", ""},
		{gated, first + "kill, wait, lose 0, create 0 v1", ""},
		{gated, first + "restore, wait, create 0 v1", ""},
		{gated, first + "wait, restore, create 0 v1", "outdated-pod"},
		{gated, first + "wait, desire v1, delete 1, create 1 v1", ""},
		{plain, first + "wait, lose 0, create 0 v1", ""},
		{plain, both + "wait, lose 0, create 0 v1", "outdated-pod"},
		{plain, "desire v2, wait, desire v1, wait, lose 1, create 1 v2", ""},
		{plain, "desire v2, scale 1, lose 0, up 0 v2, wait, lose 1, create 1 v1", ""},
		{manual, both + "wait, lose 0, create 0 v1", ""},

		{plain, "pause, desire v2, wait, lose 0, create 0 v2", "paused-pod"},
		{plain, "pause, desire v2, wait, lose 0, create 0 v1", ""},
		{plain, "desire v2, pause, lose 0, create 0 v2", ""},
		{gated, canary + "wait, lose 0, create 0 bad, wait", "second-canary"},
		{gated, "desire v2, delete 1, create 1 v2, wait, lose 0, create 0 v2, up 1 v2, wait", ""},
		{gated, canary + "wait, lose 0, create 0 v1", ""},
		{gated, canary + "lose 0, create 0 bad", ""},

		{gated, canary + "delete 0", "second-gateway-down"},
		{gated, canary + "scale 1, delete 0", ""},
		{gated, "desire v2, lose 1, delete 0", ""},
		{gated, futile + futile + futile + "wait", "repeated-deletion"},
		{gated, futile + futile + "desire v2, delete 1", ""},

		{gated, "desire v2, rest 2", "unexplained"},
		{gated, "rest 4", ""},
		{gated, "rest 5", "too-many-revisions"},
		{gated, first + "end", "not-recovered"},
		{gated, "scale 1, end", "not-recovered"},
		{gated, "end patch", "still-writing"},
		{gated, "keep, keep a, keep a", ""},
		{gated, "keep a, keep", "lost"},
		{gated, "keep a, keep b", "replaced"},
	} {
		assert.Equal(t, c.want, play(c.shape, c.script), "%+v: %s", c.shape, c.script)
	}
}
