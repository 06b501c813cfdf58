// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// withCustomImage returns a revision whose files open some ports, and whose gateways may open more.
func withCustomImage(name string, open, exposed []int32) Revision {
	listeners := expose.Listeners{Open: open}
	for _, port := range exposed {
		listeners.Entries = append(listeners.Entries, expose.Entry{
			Name: fmt.Sprint("p", port), Port: port, TargetPort: intstr.FromInt32(port), Protocol: corev1.ProtocolTCP,
		})
	}
	revision := named(name)
	revision.Support = traffic.AsStored(traffic.NeedsOf(traffic.Wanted{Listeners: listeners}))
	return revision
}

func TestOnlyAPortWithoutClientsWaitsForTheListenerInTheNewFiles(t *testing.T) {
	one, both := []int32{8080}, []int32{8080, 8082}
	onTrust := withCustomImage("b", one, both)
	inFiles := withCustomImage("c", both, both)
	for name, test := range map[string]struct {
		changes  []Revision
		expected []int32
	}{
		"the port is new":             {[]Revision{inFiles}, one},
		"the port was taken on trust": {[]Revision{onTrust, inFiles}, both},
	} {
		stable := withCustomImage("a", one, one)
		r := Record{Stable: &stable, Desired: stable}
		o := Observation{Pods: ready("a", "a"), Replicas: 2, Writes: AllObjects}
		for _, revision := range test.changes {
			r = Next(r, o, &Change{Revision: revision, PreviousReplicas: 2})
			r, _ = Conclude(r, o, Answers{})
		}
		var published []int32
		for _, entry := range r.Arranged.Entries {
			published = append(published, entry.Port)
		}
		assert.Equal(t, test.expected, published, name)
		assert.True(t, IsArranged(r, o), name)
	}
}

func TestAPublishedEntryStaysWhenOnlyNewerChecksFindItsTargetUnserved(t *testing.T) {
	entry := func(port, target int32) expose.Entry {
		return expose.Entry{
			Name: fmt.Sprint("p", port), Port: port, TargetPort: intstr.FromInt32(target), Protocol: corev1.ProtocolTCP,
		}
	}
	type entries = []expose.Entry
	o := Observation{Pods: ready("a", "a"), Replicas: 2, Writes: AllObjects}
	deploy := func(r Record, name string, edition int, wanted entries, unserved ...int32) Record {
		revision := named(name)
		revision.Checks = edition
		revision.Support = traffic.AsStored(traffic.NeedsOf(traffic.Wanted{
			Entries: wanted, Open: []int32{8080}, Unserved: unserved,
		}, EarlierNeeds(r, revision.Hash)...))
		r, _ = Conclude(Next(r, o, &Change{Revision: revision, PreviousReplicas: 2}), o, Answers{})
		return r
	}
	first := entries{entry(80, 8080)}
	start := Record{Stable: new(named("a")), Desired: named("a")}
	for name, published := range map[string]entries{
		"a moved target":                {entry(80, 8081)},
		"a replaced port":               {entry(81, 8081)},
		"beside a port that is trusted": {entry(80, 8081), entry(90, 9000)},
	} {
		for _, desired := range []string{"a", "a site change"} {
			r := deploy(deploy(start, "a", 6, first), "a", 6, published)
			require.Equal(t, published, r.Arranged.Entries, name)
			for range 2 {
				r = deploy(r, desired, finding.Edition, published, 8081)
				assert.Equal(t, published, r.Arranged.Entries, "%s, %s", name, desired)
			}
		}
	}

	moved := entries{entry(80, 8081)}
	r := deploy(deploy(start, "a", finding.Edition, first), "a", finding.Edition, moved)
	r = deploy(r, "without the image", finding.Edition, moved, 8081)
	assert.Equal(t, first, r.Desired.Needs().Entries, "an edit that ends the trust brings the served target back")
}

func TestAWaitingEntryGoesOnWaitingWhenOnlyNewerChecksTrustItsTarget(t *testing.T) {
	o := Observation{Pods: ready("a", "a"), Replicas: 2, Writes: AllObjects}
	deploy := func(r Record, revision Revision, target int32, open, unserved []int32) Record {
		revision.Spec = fmt.Appendf(nil, `{"expose":{"ports":[{"name":"web","port":80,"targetPort":%d}]}}`, target)
		revision.Support = traffic.AsStored(traffic.NeedsOf(traffic.Wanted{
			Entries: expose.Entries(ownSpec(revision).Expose), Open: open,
			Unserved: append(unserved, StillUnserved(r, revision, open)...),
		}, EarlierNeeds(r, revision.Hash)...))
		r, _ = Conclude(Next(r, o, &Change{Revision: revision, PreviousReplicas: 2}), o, Answers{})
		return r
	}
	targetOf := func(r Record) int32 { return r.Desired.Needs().Entries[0].TargetPort.IntVal }
	withFiles := func(name, hash string) Revision {
		revision := named(name)
		revision.ConfigMaps = map[string]string{"shop": hash}
		return revision
	}
	same, renewed, edited := withFiles("a", "1"), withFiles("b", "1"), withFiles("c", "2")
	open := []int32{8080}
	r := deploy(Record{Stable: &same, Desired: same}, same, 8080, open, nil)
	r = deploy(r, same, 8081, open, []int32{8081})
	require.EqualValues(t, 8080, targetOf(r))

	for _, revision := range []Revision{same, same, renewed, renewed} {
		r = deploy(r, revision, 8081, open, nil)
		assert.EqualValues(t, 8080, targetOf(r))
		assert.EqualValues(t, 8080, r.Arranged.Entries[0].TargetPort.IntVal)
	}
	assert.EqualValues(t, 8081, targetOf(deploy(r, renewed, 8081, []int32{8081}, nil)), "a proof")
	assert.EqualValues(t, 8081, targetOf(deploy(r, edited, 8081, open, nil)), "an edit of the files")
	assert.EqualValues(t, 8082, targetOf(deploy(r, renewed, 8082, open, nil)), "an edit of the entry")
}
