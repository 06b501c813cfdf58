// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// rendered returns the revision of a user's file under some chart values.
func rendered(file, site string) Revision {
	revision := named(file + "+" + site)
	revision.Spec, revision.Site, revision.ConfigMaps = []byte("{}"), site, map[string]string{"shop": file}
	return revision
}

func gateWith(timeout int32) Policy {
	return Policy{Gate: &v1beta3.RolloutGate{TimeoutSeconds: &timeout}, Operated: true}
}

// service follows the record of one gateway that serves the revision good+old.
type service struct {
	Record
	o Observation
}

func newService(policy Policy) *service {
	stable := rendered("good", "old")
	return &service{
		Record: Record{Stable: &stable, Desired: stable, Policy: policy},
		o: Observation{
			Replicas: 1, Pods: []Pod{{Name: "gw-0", Revision: stable.Name, Ready: true}},
			Set: &Set{Replicas: 1, Current: stable.Name},
		},
	}
}

func (s *service) deploy(revision Revision, policy Policy) State {
	s.Record = Next(s.Record, s.o, &Change{Revision: revision, Policy: policy, PreviousReplicas: s.o.Replicas})
	return cmp.Or(Decide(s.Record, s.o).State, Progressing) // The plan has no state if Kubernetes replaces the pods.
}

func (s *service) reject() {
	s.o.VerdictFor, s.o.Verdict = s.Desired.Name, s.Policy.Reject(datapower.ReasonObjectsDown, "why")
	s.Record = Next(s.Record, s.o, nil)
}

func TestNoSequenceOfSiteChangesEndsTheRejectionOfAUsersChange(t *testing.T) {
	policies := []Policy{gateWith(5), gateWith(9), {}, {Manual: true}, {Gate: gateWith(5).Gate, Requests: "other"}}
	for _, first := range policies {
		for _, second := range policies {
			s := newService(gateWith(5))
			s.o.Retry = "an old retry"
			s.deploy(rendered("bad", "old"), gateWith(5))
			s.reject()
			assert.Equal(t, Rejected, s.deploy(rendered("bad", "old"), first))
			assert.Equal(t, Rejected, s.deploy(rendered("bad", "new"), second))
			assert.Equal(t, Rejected, s.deploy(rendered("bad", "newer"), first))
			assert.NotEqual(t, UseDesired, Decide(s.Record, s.o).Stage)
			assert.NotEqual(t, Rejected, s.deploy(rendered("corrected", "newer"), first))
		}
	}
}

func TestTheUserEndsARejectionThatHasOutlastedASiteChange(t *testing.T) {
	keptUnder := func(policy Policy) *service {
		s := newService(gateWith(5))
		s.deploy(rendered("bad", "old"), gateWith(5))
		s.reject()
		s.deploy(rendered("bad", "new"), policy)
		return s
	}
	s := keptUnder(gateWith(5))
	s.o.Retry = "now"
	assert.Equal(t, Verifying, Decide(Next(s.Record, s.o, nil), s.o).State)

	s, edited := keptUnder(gateWith(5)), rendered("bad", "new")
	edited.Spec = []byte(`{"rolloutGate":{"timeoutSeconds":9}}`)
	assert.Equal(t, Verifying, s.deploy(edited, gateWith(9)))

	s = keptUnder(gateWith(5))
	edited.Spec = []byte(`{"updateStrategy":{"mode":"manual","partition":1}}`)
	assert.NotEqual(t, Rejected, s.deploy(edited, Policy{Manual: true, Partition: 1}))

	s = keptUnder(Policy{})
	assert.False(t, InUse(s.Record, nil)[0].IsNext, "the client Service must not follow the rejected revision")
	assert.NotContains(t, Plan{}.Advice(s.Rejection, &metav1.ObjectMeta{Namespace: "ns", Name: "gw"}), "retry")
	s.o.Accepted = s.Desired.Name
	assert.Equal(t, "bad+new", Next(s.Record, s.o, nil).Stable.Name)
}

func TestARejectedChangeThatTookASiteChangeIsTriedAgainOnlyUnderAGate(t *testing.T) {
	for want, policy := range map[State]Policy{Verifying: gateWith(5), Rejected: {}} {
		s := newService(gateWith(5))
		s.deploy(rendered("edit", "wrong"), gateWith(5))
		s.reject()
		assert.Equal(t, want, s.deploy(rendered("edit", "old"), policy))
	}

	s := newService(gateWith(5))
	s.deploy(rendered("bad", "wrong"), gateWith(5))
	s.reject()
	s.deploy(rendered("bad", "old"), gateWith(5))
	s.reject()
	assert.Equal(t, Rejected, s.deploy(rendered("bad", "new"), gateWith(5)), "the revert has removed the site's part")
}

func TestABlockedChangeIsNotReleasedByTheRemovalOfTheGate(t *testing.T) {
	s := newService(gateWith(5))
	before, after := rendered("bad", "old"), rendered("bad", "new")
	before.Mistakes = []Mistake{{ID: "syntax", Hidden: true}}
	after.Mistakes = before.Mistakes
	assert.Equal(t, Blocked, s.deploy(before, gateWith(5)))
	assert.Equal(t, Rejected, s.deploy(after, Policy{}))
}

func TestARevertRemovesTheSitesPartAlthoughOtherValuesHaveChanged(t *testing.T) {
	s := newService(gateWith(5))
	s.deploy(rendered("bad", "old"), gateWith(5))
	s.reject()
	s.deploy(rendered("bad", "new"), gateWith(5))
	assert.Contains(t, Decide(s.Record, s.o).Verdict.Message, "a site change waits")

	reverted := rendered("bad", "old")
	reverted.Site = "a value that changes no pod"
	s.deploy(reverted, gateWith(5))
	assert.False(t, s.HasSitePart())
}

func TestAChangeThatIsCheckedAgainIsRejectedIfTheSiteRemovesTheGate(t *testing.T) {
	type siteChange struct {
		site   string
		policy Policy
	}
	for name, changes := range map[string][]siteChange{
		"another value":    {{"other", gateWith(5)}},
		"two more values":  {{"other", gateWith(5)}, {"third", gateWith(5)}},
		"another timeout":  {{"wrong", gateWith(9)}},
		"a reverted value": {{"old", gateWith(5)}},
	} {
		s := newService(gateWith(5))
		s.deploy(rendered("bad", "wrong"), gateWith(5))
		s.reject()
		for _, change := range changes {
			assert.Equal(t, Verifying, s.deploy(rendered("bad", change.site), change.policy), name)
		}
		corrected := *s
		assert.Equal(t, Rejected, s.deploy(rendered("bad", "ungated"), Policy{}), name)

		corrected.deploy(rendered("corrected", "other"), gateWith(5))
		assert.NotEqual(t, Rejected, corrected.deploy(rendered("corrected", "ungated"), Policy{}), name)
	}
}
