// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// startsWith gives a pod a container that has just started, and a sign.
func startsWith(ordinal int, word peeringstart.Word) func(*Input) {
	return func(in *Input) {
		pod := &in.Pods[ordinal]
		in.Now, pod.UID, pod.CreationTimestamp = epoch, "uid", metav1.NewTime(epoch)
		sign := peeringstart.Sign{Word: word, Pod: pod.UID, Container: epoch.Unix(), Issued: epoch.Unix()}
		pod.Annotations = map[string]string{
			revision.PeeringsAnnotation: "shop/sessions", datapower.PeeringStartAnnotation: sign.String(),
		}
		running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(epoch)}}
		pod.Status = corev1.PodStatus{
			Phase:             corev1.PodRunning,
			ContainerStatuses: []corev1.ContainerStatus{{Name: datapower.ContainerName, State: running}},
		}
	}
}

func TestTheStatusSaysWhatAPodOfAPeeringWaitsFor(t *testing.T) {
	in := healthy(t, startsWith(0, peeringstart.Found), startsWith(1, peeringstart.Wait))
	pending := computed(Compute(in), "Pending")
	assert.Contains(t, pending, datapower.ReasonWaitingForPeering)
	assert.Regexp(t, `waits until pod "gw-0" has started.* \(pod "gw-1"\)`, pending)

	in.Now = epoch.Add(peeringstart.Timeout / 2)
	assert.Regexp(t, `\(pod "gw-1"\): check that .* sidecar runs`, computed(Compute(in), "Pending"), "no renewal")

	in = healthy(t, startsWith(1, peeringstart.Unsigned))
	assert.NotContains(t, computed(Compute(in), "Pending"), "gw-1", "the first sign takes a moment")
	in.Now = epoch.Add(time.Minute)
	assert.Contains(t, computed(Compute(in), "Pending"), "waits for the operator")
	in.Now = epoch.Add(gatewaypod.DefaultStartTimeout)
	assert.Contains(t, computed(Compute(in), "Error"), "waits for the operator")
}

func TestTheStatusNamesTheMemberForWhichAHeldPodWaits(t *testing.T) {
	hold := peeringstart.Hold{Peering: "shop/sessions", Member: "gw-2"}
	const cause = `member "gw-2" of peering shop/sessions .*`
	restarted := peeringstart.Pod{Restarted: true}
	assert.Regexp(t, cause+"starts anyway", describeHold(peeringstart.Pod{}, hold, true))
	assert.Regexp(t, cause+"replaces the waiting pod", describeHold(restarted, hold, false))
	assert.Regexp(t, cause+"during the pause", describeHold(restarted, hold, true))
}
