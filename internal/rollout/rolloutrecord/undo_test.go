// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// complete lets all pods serve the desired revision.
func (s *service) complete() {
	s.o.Pods = ready(s.Desired.Name)
	s.Record = Next(s.Record, s.o, nil)
}

func TestOnlyAnEditReplacesTheRevisionThatAnUndoRestores(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	s := newService(Policy{})
	s.o.SkipsQueue = true
	var file, spec, secret, site int
	var beforeEdit *Revision
	for step := 1; step <= 200; step++ {
		changed := []*int{&file, &spec, &secret, &site, new(0)}[random.IntN(5)]
		if step == 1 {
			changed = &file
		}
		*changed = step
		next := named(fmt.Sprint(file, spec, secret, site))
		next.Name = fmt.Sprint("gw-", step) // A restart changes only the name.
		next.Spec = fmt.Appendf(nil, `{"image":"%d"}`, spec)
		next.ConfigMaps = map[string]string{"shop": fmt.Sprint(file)}
		next.Secrets = map[string]string{"tls": fmt.Sprint(secret)}
		next.Site = fmt.Sprint(site)
		if changed == &file || changed == &spec {
			beforeEdit = s.Stable
		}

		s.deploy(next, Policy{})
		s.Desired.Name = next.Name
		require.True(t, s.HasBegunChange())
		require.Equal(t, s.Stable, UndoTarget(s.Record))
		s.complete()
		require.Equal(t, next.Name, s.Stable.Name)
		require.Equal(t, beforeEdit.Name, s.Previous.Name)
	}
}

func TestARejectedRestartAdvisesNoUndo(t *testing.T) {
	r := Record{Previous: new(named("a")), Stable: new(named("b")), Desired: named("b")}
	r.Desired.Name = "restarted"
	r.Rejection = Verdict{Reason: "ObjectsDown"}
	assert.Equal(t, rolloutstate.NoWayBack, wayBackOf(r))
}

func TestARestartThatHasPassedTheGateAdvisesNoUndoOfTheEditBeforeIt(t *testing.T) {
	before := named("a")
	before.Spec = []byte("{}")
	r := Record{Previous: &before, Stable: new(named("b")), Desired: named("b"), Cause: "spec.env"}
	assert.Equal(t, rolloutstate.ByPrevious, wayBackOf(r))
	r.Cause = rolloutstate.RestartCause
	assert.Equal(t, rolloutstate.NoWayBack, wayBackOf(r))
}

func TestARestoreIntoAnotherNamespaceDoesNotHideARenewalFromTheAdvice(t *testing.T) {
	r := Record{Namespace: "old", Previous: new(named("a")), Stable: new(named("c")), Desired: named("c")}
	r.Previous.Spec = []byte("{}")
	assert.Equal(t, rolloutstate.ByPrevious, wayBackOf(MoveTo(r, "new", "gw")))
	r.Replaced = &Revision{Name: "b", Hash: "b"}
	moved := MoveTo(r, "new", "gw")
	assert.Equal(t, rolloutstate.BySecretsOrSite, wayBackOf(moved))
	assert.False(t, wasStable(moved, "b"), "the old name means nothing in the new namespace")

	data, err := moved.Encode()
	require.NoError(t, err)
	stored, err := DecodeRecord(data)
	require.NoError(t, err)
	assert.Equal(t, rolloutstate.BySecretsOrSite, wayBackOf(stored))
}

func TestTheWayBackFollowsTheCauseOfTheChange(t *testing.T) {
	revision := func(file, secret, site string) Revision {
		r := named(file + secret + site)
		r.Spec, r.Site = []byte("{}"), site
		r.ConfigMaps, r.Secrets = map[string]string{"shop": file}, map[string]string{"tls": secret}
		return r
	}
	for _, c := range []struct {
		desired         Revision
		begun, finished rolloutstate.WayBack
	}{
		{revision("b", "a", "a"), rolloutstate.ByUndo, rolloutstate.ByPrevious},
		{revision("b", "b", "b"), rolloutstate.ByUndo, rolloutstate.ByPrevious},
		{revision("a", "b", "a"), rolloutstate.BySecrets, rolloutstate.BySecretsOrSite},
		{revision("a", "a", "b"), rolloutstate.BySite, rolloutstate.BySecretsOrSite},
		{revision("a", "b", "b"), rolloutstate.BySecretsOrSite, rolloutstate.BySecretsOrSite},
		{revision("a", "a", "a"), rolloutstate.NoWayBack, rolloutstate.NoWayBack},
	} {
		r := Record{Stable: new(revision("a", "a", "a")), Desired: c.desired}
		assert.Equal(t, c.begun, wayBackOf(r), c.desired.Name)
		r = retireStable(r)
		r.Stable = &c.desired
		assert.Equal(t, c.finished, wayBackOf(r), c.desired.Name)
	}
}

// halfWayThroughASiteChange returns a gated service whose revision good+new is promoted, and runs in one of two pods.
func halfWayThroughASiteChange() *service {
	s := newService(gateWith(5))
	s.o.SkipsQueue = true
	s.deploy(rendered("good", "new"), gateWith(5))
	s.o.Replicas, s.o.Pods = 2, ready("good+old", "good+new")
	s.o.VerdictFor, s.o.Verdict = "good+new", Verdict{Passed: true}
	s.Record = Next(s.Record, s.o, nil)
	return s
}

func TestTheRevertOfAnUnfinishedSiteChangeNeedsNoCheck(t *testing.T) {
	s := halfWayThroughASiteChange()
	require.Equal(t, "good+new", s.Stable.Name)
	reverted := rendered("good", "old")
	reverted.Name = ""
	assert.Equal(t, Progressing, s.deploy(reverted, gateWith(5)))
	assert.Equal(t, "good+old", s.Stable.Name)
	assert.Nil(t, s.Previous)
}

func TestARecordThatIsAheadOfTheStatefulSetAfterASiteChangeIsNotStale(t *testing.T) {
	s := halfWayThroughASiteChange()
	s.Inputs = "newer"
	set := &Set{Plan: Plan{Hash: "any", Stable: "good+old"}}
	assert.True(t, DropStale(s.Record, set, "deployed").HasDesired())
}
