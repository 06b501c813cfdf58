// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"maps"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// peersOf returns the gateways with only the peerings in which they belong to the same group as a pod.
func (s State) peersOf(pod *corev1.Pod) []*peering.Gateway {
	return s.peersTowards(pod, podRevision(pod))
}

// peersTowards is [State.peersOf] without the groups that the pod's successor cannot join. Such a group ends anyway, so
// neither its quorum nor its data is a reason to keep the pod. successor is the name of a revision.
func (s State) peersTowards(pod *corev1.Pod, successor string) []*peering.Gateway {
	if len(s.Plan.Splits) == 0 {
		return s.Gateways
	}
	own := podRevision(pod)
	peers := make([]*peering.Gateway, len(s.Gateways))
	for at, gw := range s.Gateways {
		peer := *gw
		peer.Peerings = maps.Clone(gw.Peerings)
		maps.DeleteFunc(peer.Peerings, func(key peering.Key, _ peering.Member) bool {
			name := key.String()
			return !s.Plan.SameGroup(name, own, podRevision(s.Pods[at])) || !s.Plan.SameGroup(name, own, successor)
		})
		peers[at] = &peer
	}
	return peers
}

// lastingPeersOf returns the gateways whose peerings can forbid the replacement of an outdated pod. A canary may be
// rejected, so all groups last until the change is promoted.
func (s State) lastingPeersOf(pod *corev1.Pod) []*peering.Gateway {
	if s.Plan.HoldsChange() {
		return s.peersOf(pod)
	}
	return s.peersTowards(pod, s.Plan.Desired)
}
