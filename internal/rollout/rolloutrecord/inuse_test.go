// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

func TestARevisionKeepsItsSupportForAsLongAsAPodRunsIt(t *testing.T) {
	supported := func(name string) Revision {
		return Revision{Name: name, Hash: name, Support: &traffic.Needs{PullSecrets: []string{name}}}
	}
	pods := []Pod{{Revision: "a", Ready: true}, {Revision: "b", Ready: true, Terminating: true}}
	before := Record{Stable: new(supported("a")), Desired: supported("b")}

	after := keepSupport(desire(before, supported("c"), Policy{}), before, Observation{Pods: pods})
	assert.Equal(t, []traffic.Use{
		{Name: "c", Support: supported("c").Support, IsRecorded: true, IsNext: true},
		{Name: "a", Support: supported("a").Support, IsRecorded: true, Ready: 1},
		{Name: "b", Support: supported("b").Support, IsRecorded: true, Draining: 1},
	}, InUse(keepSupport(after, after, Observation{Pods: pods}), pods))
	assert.Empty(t, keepSupport(after, after, Observation{Pods: pods[:1]}).Superseded)
}

func TestAMovedRecordKnowsThePodsOfAStatefulSetThatIsRestoredLater(t *testing.T) {
	stable := Revision{Name: "a", Template: []byte(`{}`), Support: &traffic.Needs{}}
	older := Revision{Name: "older", Support: &traffic.Needs{}}
	record := Record{Namespace: "old", Stable: &stable, Desired: stable, Superseded: []Revision{older}}
	record = MoveTo(record, "new", "gw")

	record = Next(record, Observation{Pods: []Pod{{Revision: "older"}}}, nil)
	for _, use := range InUse(record, []Pod{{Revision: "a"}, {Revision: "older"}}) {
		assert.True(t, use.IsRecorded, use.Name)
	}
	assert.Empty(t, Next(record, Observation{Set: &Set{Current: "moved"}}, nil).Superseded)
}
