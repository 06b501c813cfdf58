// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

// nextReplacement returns the held pod that [request.replaceHeld] deletes next, or nil.
func (q *request) nextReplacement() *peeringstart.Replacement {
	if q.isPaused {
		return nil
	}
	var pods []peeringstart.Pod
	for _, pod := range q.found.Pods {
		pods = append(pods, peeringstart.PodOf(pod))
	}
	return peeringstart.NextReplacement(pods, rolloutstate.PlanOf(q.set), q.Clock.Now())
}

// overheldPod returns the pod whose restarted container has reached the end of its hold, or nil.
func (q *request) overheldPod() *corev1.Pod {
	next := q.nextReplacement()
	if next == nil || q.Clock.Now().Before(next.Due) {
		return nil
	}
	return podOf(q.found, next.Pod)
}

// replaceHeld deletes a pod whose restarted container is still held at the end of the hold. That container would start
// empty at an address that a member may follow.
func (q *request) replaceHeld(ctx context.Context) outcome {
	next := q.nextReplacement()
	if next == nil {
		return outcome{}
	}
	if left := next.Due.Sub(q.Clock.Now()); left > 0 {
		return outcome{requeue: left}
	}
	pod := podOf(q.found, next.Pod)
	deleter := owned.Deleter{Client: q.Client, Inspector: q.Inspector, Recorder: q.Recorder}
	_, err := deleter.Delete(ctx, q.set, q.found, owned.Deletion{
		Pod: pod, Regarding: q.monitor, Type: corev1.EventTypeWarning, Action: "ReplaceGateway",
		Note: fmt.Sprintf("deleted pod %s, whose restarted container is empty and could erase peering %s in pod %s",
			pod.Name, next.Peering, next.Member),
	})
	return outcome{requeue: peeringstart.Renewal, err: err}
}
