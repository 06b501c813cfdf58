// SPDX-License-Identifier: Apache-2.0

package peeringstart

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func TestAShortStartupProbeDoesNotPostponeTheReplacement(t *testing.T) {
	const probe = 100 * time.Second
	for name, c := range map[string]struct {
		restarts  int32
		lifetime  time.Duration
		wasMarked bool
		wait      time.Duration
	}{
		"the probe has ended a held container": {restarts: 2, lifetime: probe, wait: HoldTime - probe},
		"the first restart":                    {restarts: 1, lifetime: probe, wait: HoldTime},
		"the former container ran for long":    {restarts: 2, lifetime: time.Hour, wait: HoldTime},
		"the former container was a member":    {restarts: 2, lifetime: probe, wasMarked: true, wait: HoldTime},
	} {
		former := &corev1.ContainerStateTerminated{
			StartedAt: metav1.NewTime(epoch.Add(-c.lifetime)), FinishedAt: metav1.NewTime(epoch),
		}
		pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{
			Name: datapower.ContainerName, RestartCount: c.restarts,
			LastTerminationState: corev1.ContainerState{Terminated: former},
		}}}}
		pods := podsOf("restarted", "member replica")
		pods[0].FormerStart, pods[0].WasMarked = PodOf(pod).FormerStart, c.wasMarked
		decideAll(pods, epoch)
		next := NextReplacement(pods, rolloutstate.Plan{}, epoch)
		require.NotNil(t, next, name)
		assert.Equal(t, c.wait, next.Due.Sub(epoch), name)
	}
}
