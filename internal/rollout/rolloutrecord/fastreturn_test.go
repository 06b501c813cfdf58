// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// release returns a revision with the content of a file and of a Secret.
func release(file, secret string) Revision {
	r := named(file + "+" + secret)
	r.Spec = []byte("{}")
	r.ConfigMaps = map[string]string{"shop": file}
	r.Secrets = map[string]string{"tls": secret}
	return r
}

// afterABadRelease returns two gateways on which the release bad has replaced the release good. Edits need a person.
func afterABadRelease() *service {
	policy := gateWith(5)
	policy.Gate.AutoPromote = new(false)
	good := release("good", "old")
	s := &service{Stable: &good, Desired: good, Policy: policy, o: Observation{Replicas: 2}}
	s.releases(release("bad", "old"))
	return s
}

// tries deploys a revision, and returns the plan.
func (s *service) tries(revision Revision) Plan {
	s.deploy(revision, s.Policy)
	return Decide(s.Record, s.o)
}

// releases deploys a revision, and lets that revision pass the gate and reach both gateways.
func (s *service) releases(revision Revision) {
	s.tries(revision)
	s.o.Pods = ready(revision.Name, revision.Name)
	s.o.VerdictFor = revision.Name
	s.o.Verdict = Verdict{Passed: true}
	s.Record = Next(s.Record, s.o, nil)
	s.o.VerdictFor = ""
}

func TestOnlyAReturnToAWayBackSkipsTheSoak(t *testing.T) {
	good := release("good", "old")
	bad := release("bad", "old")
	renewedGood := release("good", "new")
	mistaken := good
	mistaken.Mistakes = []Mistake{{ID: "added"}}
	onOtherSite := release("good", "old")
	onOtherSite.Name = "on another site"
	onOtherSite.Hash = onOtherSite.Name
	onOtherSite.Site = "other"
	releases := func(revisions ...Revision) func(*service) {
		return func(s *service) {
			for _, revision := range revisions {
				s.releases(revision)
			}
		}
	}
	loseMark := func(s *service) { s.PreviousMark = "" }
	for name, c := range map[string]struct {
		before              func(*service)
		target              Revision
		isReturn, tolerates bool
	}{
		"a return":                {releases(), good, true, true},
		"after a renewal":         {releases(release("bad", "new")), renewedGood, true, false},
		"with an added mistake":   {releases(), mistaken, true, false},
		"with a site change":      {releases(), onOtherSite, true, false},
		"instead of a later edit": {func(s *service) { s.tries(release("next", "old")) }, good, true, true},
		"after a second edit":     {releases(good, bad), good, true, true},
		"another edit":            {releases(), release("next", "old"), false, false},
		"an older release":        {releases(release("next", "old")), good, false, false},
		"the bad release again":   {releases(good), bad, false, false},
		"also after a renewal":    {releases(good, renewedGood), release("bad", "new"), false, false},
		"a record of 0.8.0":       {loseMark, good, false, false},
		"an unknown mark":         {func(s *service) { s.PreviousMark = "forged" }, good, false, false},
		"a mark without a target": {func(s *service) { s.Previous = nil }, good, false, false},

		"after an edit in a record of 0.8.0": {func(s *service) { loseMark(s); s.releases(good) }, bad, true, true},
	} {
		s := afterABadRelease()
		c.before(s)
		assert.Equal(t, c.isReturn, s.IsReturn(c.target), name)
		assert.False(t, s.IsReturn(*s.Stable), name)

		plan := s.tries(c.target)
		assert.Equal(t, Verifying, plan.State, name)
		assert.Equal(t, !c.isReturn, plan.NeedsSoak(), name)
		assert.Equal(t, c.tolerates, plan.ToleratesObjectsDown, name)
		if c.isReturn {
			assert.Regexp(t, "^return: ConfigMap shop", plan.Cause, name)
		} else {
			assert.Equal(t, "ConfigMap shop", plan.Cause, name)
		}
	}
}

// The webhook writes defaults only into a new service. So a revert removes a field that the earlier spec had.
func TestADefaultThatARevertRemovesIsNoEdit(t *testing.T) {
	with := func(secret, spec, pullPolicy string) Revision {
		r := release("good", secret)
		r.Spec = []byte(spec)
		r.SiteFields = SiteFieldsOf(map[string]any{"debug": false})
		container := `{"name": "datapower", "imagePullPolicy": "` + pullPolicy + `"}`
		r.Template = []byte(`{"spec": {"containers": [` + container + `]}}`)
		return r
	}
	const defaulted = `{"debug": false, "imagePullPolicy": "IfNotPresent"}`
	for name, c := range map[string]struct {
		earlier, target Revision
		isBack          bool
	}{
		"the same template":      {with("old", `{"healthCheck": {}}`, "Never"), with("old", "{}", "Never"), true},
		"after a renewal":        {with("old", defaulted, "IfNotPresent"), with("new", "{}", "IfNotPresent"), true},
		"an undo restores them":  {with("old", "{}", "IfNotPresent"), with("new", defaulted, "IfNotPresent"), true},
		"debug is switched on":   {with("old", "{}", "Never"), with("new", `{"debug": true}`, "Never"), false},
		"debug is switched off":  {with("old", `{"debug": true}`, "Never"), with("new", "{}", "Never"), false},
		"another policy":         {with("old", defaulted, "IfNotPresent"), with("new", "{}", "Always"), false},
		"a field without a hash": {with("old", `{"initCmds": ["a"]}`, "Never"), with("new", "{}", "Never"), false},
	} {
		bad := release("bad", "old")
		r := Record{Previous: &c.earlier, PreviousMark: MarkWayBack, Stable: &bad, Desired: c.target}
		assert.Equal(t, c.isBack, r.IsReturn(c.target), name)
		assert.Equal(t, c.isBack, r.IsBackAt(c.earlier), name)
		assert.Equal(t, !c.isBack, Record{Stable: &c.earlier, Desired: c.target}.HasUnstableEdit(), name)
	}
}

func TestTheBadReleaseSoaksAlsoWhileOneOfItsGatewaysStillServes(t *testing.T) {
	s := afterABadRelease()
	s.releases(release("good", "old"))
	s.o.Pods = ready("bad+old", "good+old")
	assert.True(t, s.tries(release("bad", "old")).NeedsSoak())
	assert.Equal(t, "good+old", s.Stable.Name)
}

func TestTheUndoOfAReturnIsAdvisedOnlyIfTheReturnHasLeftNoGateway(t *testing.T) {
	good := release("good", "old")
	failing := Pod{Revision: good.Name}
	for name, c := range map[string]struct {
		pods     []Pod
		replicas int32
		isOutage bool
	}{
		"a gateway serves":        {append(ready("bad+old"), failing), 2, false},
		"the bad release is down": {[]Pod{{Revision: "bad+old"}, failing}, 2, false},
		"the service is stopped":  {nil, 0, false},
		"the only gateway fails":  {[]Pod{failing}, 1, true},
		"no pod can be created":   {nil, 1, true},
	} {
		s := afterABadRelease()
		o := Observation{Replicas: c.replicas, Pods: c.pods}
		onTrial, finished := rolloutstate.AfterReturn, rolloutstate.AfterReturn
		if c.isOutage {
			onTrial, finished = rolloutstate.ByUndo, rolloutstate.ByPrevious
		}
		s.tries(good)
		assert.Equal(t, onTrial, Decide(s.Record, o).WayBack, name)
		s.releases(good)
		assert.Equal(t, finished, Decide(s.Record, o).WayBack, name)
	}
}

func TestAReturnWithoutTheGateAdvisesNoUndo(t *testing.T) {
	s := afterABadRelease()
	s.Policy = Policy{}
	plan := s.tries(release("good", "old"))
	require.False(t, plan.HasState())
	assert.Equal(t, rolloutstate.AfterReturn, plan.WayBack)

	s.releases(release("good", "old"))
	assert.Equal(t, plan, Decide(s.Record, s.o), "the StatefulSet needs no second write")
}

func TestAReturnThatIsTakenBackKeepsTheWayBack(t *testing.T) {
	s := afterABadRelease()
	s.tries(release("good", "old"))
	assert.Equal(t, rolloutstate.ByPrevious, s.tries(release("bad", "old")).WayBack)
	assert.True(t, s.IsReturn(release("good", "old")))
}
