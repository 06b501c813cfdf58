// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestEachRunOfAContainerGetsOneGracePeriod(t *testing.T) {
	pod, start := &corev1.Pod{}, time.Unix(1000, 0)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: datapower.ContainerName, ContainerID: "first"}}
	down, grace := Reading{ObjectsDown: "web is down"}, &Grace{}
	assert.True(t, grace.Covers(pod, down, start))
	assert.False(t, grace.Covers(pod, Reading{}, start.Add(time.Minute)))
	assert.False(t, grace.Covers(pod, down, start.Add(2*time.Minute)), "the fault comes and goes")
	pod.Status.ContainerStatuses[0].ContainerID = "second"
	assert.True(t, grace.Covers(pod, down, start.Add(3*time.Minute)))
}

func TestOnlyAFaultThatCouldRejectBeginsTheGracePeriod(t *testing.T) {
	transient := unread(Failure{IsTransient: true, WorkedBefore: true, MayBeStarting: true})
	for at, edits := range [][]edit{{down, uncompared}, {transient}} {
		s := newScene(t, append(edits, firstReading)...)
		s.decide()
		assert.Zero(t, s.memory.Grace, at)
	}
}
