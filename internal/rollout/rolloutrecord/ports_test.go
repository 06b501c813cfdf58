// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// withCustomImage returns a revision whose files open some ports, and whose gateways may open more.
func withCustomImage(name string, open, exposed []int32) Revision {
	listeners := expose.Listeners{Open: open}
	for _, port := range exposed {
		listeners.Entries = append(listeners.Entries, expose.Entry{ServicePort: corev1.ServicePort{
			Name: fmt.Sprint("p", port), Port: port, TargetPort: intstr.FromInt32(port), Protocol: corev1.ProtocolTCP,
		}})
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
