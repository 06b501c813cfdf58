// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// peeringWait reports a pod that may not start its gateway yet. Waiting for another pod never becomes an error, because
// the status reports that other pod if it does not start.
func peeringWait(pod *corev1.Pod, in Input) []problem {
	start := peeringstart.PodOf(pod)
	isQueued := start.State(in.Now) == peeringstart.Queued && start.Sign.Word != peeringstart.Join
	if !isQueued || start.Started || pod.DeletionTimestamp != nil {
		return nil
	}
	found := problem{reason: datapower.ReasonWaitingForPeering, waitUntil: in.Now.Add(gracePeriod)}
	var all []peeringstart.Pod
	for i := range in.Pods {
		all = append(all, peeringstart.PodOf(&in.Pods[i]))
	}
	hold, isHeld := start.HoldOf(all, rolloutstate.PlanOf(in.StatefulSet), in.Now)
	switch {
	case start.Sign.Word == peeringstart.Wait && isHeld:
		found.cause = describeHold(start, hold, operating.Of(in.Service.Annotations).Pause.Active())
	case in.Now.Sub(time.Unix(start.Sign.Issued, 0)) < peeringstart.Timeout/2:
		found.cause = "a pod waits until another gateway has started, so that the peering has one group"
		for _, other := range all {
			if other.State(in.Now) == peeringstart.HasTurn {
				found.cause = fmt.Sprintf("a pod waits until pod %q has started, so that the peering has one group",
					other.Name)
			}
		}
	case stuck(pod, in.Now):
		found.cause = "a pod waits for the operator to say which gateway of the peering starts first"
		found.remedy = "check that the operator's container sidecar runs"
		found.waitUntil = stuckAt(pod).Add(cmp.Or(in.StartTimeout, gatewaypod.DefaultStartTimeout) - startDelay)
	default:
		return nil
	}
	return []problem{found}
}

// describeHold names the member for which a pod waits, and says how the wait ends.
func describeHold(pod peeringstart.Pod, hold peeringstart.Hold, isPaused bool) string {
	end := "the pod starts anyway after two minutes"
	switch {
	case pod.Restarted && isPaused:
		end = "end the pause, because the operator repairs nothing during the pause"
	case pod.Restarted:
		end = "the operator replaces the waiting pod after two minutes"
	}
	return fmt.Sprintf("a pod waits until member %q of peering %s is known to have a running primary, "+
		"to keep the data; %s", hold.Member, hold.Peering, end)
}
