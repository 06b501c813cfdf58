// SPDX-License-Identifier: Apache-2.0

// Package peeringstart decides when the gateways of a service with spec.peering may start. A gateway that reaches no
// member founds a group, so two such gateways must not start together.
//
// # The protocol
//
// The sidecar writes a [Sign] into an annotation of each starting pod. The pod's script peers.sh reads the sign through
// the downward API, and starts the gateway when the sign permits it. A sign is valid for one container of one pod. So a
// container that restarts, or a pod that is restored, needs a new sign.
//
// At most one pod has the turn. Only that pod may start without a member. The turn ends when the pod passes its startup
// probe, or when its container has ended. The other pods wait, because the only member could crash while they boot.
// Once two members live, the other pods join without waiting for their turn.
//
// # A group without a primary
//
// A primary that returns empty at its old address erases its replicas. So a pod is held while a running container of
// its group is marked as having the data, and no marked primary stays. A pod is also held while the marks name
// different primaries, because a member may have missed a failover. A restarted container is also held until the
// monitor has inspected the group again. A held pod waits, and gets no turn.
//
// After [HoldTime], the first container of a pod is released, because a new pod normally has an address that no member
// follows. A restarted container has the old address, so no time releases it. The monitor replaces its pod instead
// ([NextReplacement]), unless the service is paused.
//
// # One turn at a time
//
// The API server cannot change several pods atomically, so a turn takes two writes. The first write marks a pod as
// claimed. The second write gives that pod the turn, if a list of all pods shows no other claim and no turn. Each write
// fails if its pod has changed since the list. Of two lists, the later one shows the claim or the turn that the earlier
// list led to. So neither an old list nor a second leader can give a second turn.
//
// # Without the sidecar
//
// The sidecar renews the signs of waiting pods. A pod whose sign is missing or is not renewed helps itself: it joins a
// member that responds, and pod 0 founds the group after [Timeout]. A sidecar that returns gives the next turn to a
// pod 0 that may have done so.
package peeringstart
