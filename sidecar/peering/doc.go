// SPDX-License-Identifier: Apache-2.0

// Package peering decides how the gateways of one service keep their peerings healthy. It only computes. The package
// inspection reads what gateways report, and the packages monitor and rollout act. Peerings in cluster mode are left
// alone.
//
// # Properties
//
// These properties hold for a monitored peering outside cluster mode, after any sequence of events. The model in
// sidecar/monitor/model_test.go checks them against the members' real roles and data.
//
//   - Keeping: while a running gateway has the group's data, no action of the operator loses that data. If the primary
//     is certainly gone and no election follows, the operator promotes such a gateway within 30 seconds. "What can be
//     lost" in docs/guides/peering.md lists the exceptions.
//   - Single: the operator never promotes a member while another primary with the data or with traffic may run, except
//     for a peer outside the service, a pod that was deleted by force, or a silent primary that a quorum has replaced.
//     If a candidate refuses because it has just won an election, the next candidate may replace that winner.
//   - Truthful: PeeringHealthy is True only if, at the last inspection, all ready gateways that should have the peering
//     were in one group, with one primary, a majority, and no stale or foreign member. A fault that lasts makes the
//     condition False within six minutes of the first inspection that can see the fault.
//   - Live: when the faults have ended, the peering becomes healthy, or the status prints a command that helps.
//   - Quiet: a healthy peering gets no reset. The operator leaves no peering disabled, and enables none that a person
//     has disabled.
//
// # Marks
//
// A gateway reports no identity of its data, and its lists lag. So each inspection writes a mark for each member onto
// its pod, before any action ([UpdateMarks]). A mark holds for one container. The sidecar's memory only delays actions.
//
//   - A primary is rightful if it is marked, or if its side has had traffic and all other members are empty.
//   - A rightful primary is marked, and so is each member whose own reading shows that it follows that primary.
//   - A member loses its mark if it follows another primary, or if its peering is off.
//   - A candidate is marked as asked before its promotion. A member with that mark may lead, but a starting gateway
//     still waits for a primary.
//   - A primary is also marked as asked if it may have been replaced. There are three such cases. The primary is silent
//     and has no follower. A replica follows an address without a mark. A replica names no primary, and there is no
//     quorum.
//   - A silent member without a connected replica is marked as a replica once another primary has a quorum. That quorum
//     includes the primary, and the silent members that the primary lists as connected.
//
// A member is empty if its container is stopped or its peering is off. Without a mark, a member is also empty if it
// boots, waits for its sign, has never reached its primary, or is in a new group that no client has reached. Any other
// member holds the data if it is marked, and is unknown if it is not. Unknown counts as holding (group.contentOf).
//
// # Proofs for erasing a member
//
// Every deletion of a pod passes [MayDelete], and every disabling passes [MayDisable]. One proof is enough. Without a
// proof, the member stays, and the status prints a command.
//
//	the member                      and
//	------------------------------  --------------------------------------------------------------------------
//	is empty
//	is connected                    another connected member stays
//	is apart and does not lead      a marked primary lists it, or is older while the member has no mark
//	hides its role and has no mark  it has never been ready, and the primary is older
//	is given up by the user         the service wants one member, or the rollout gives up the member's group
//	cannot be inspected             the user has accepted the revision, or the revision changes management access
//	cannot be inspected             the peering is newer than the member, or is disabled in the other gateways
//
// A primary without a quorum is no proof for erasing a member that has lost another primary. That exception ends when
// an empty gateway starts at the lost primary's address.
//
// While no gateway reports a peering or has a mark, an uninspected gateway that has served may still have one. That
// gateway stays, unless the user gives it up or a ready gateway was fully inspected (mayEraseUnseen).
//
// # Proofs for promoting a member
//
// A candidate needs all proofs. Marked candidates come first, and then the higher offset.
//
//	about                the proof
//	-------------------  -------------------------------------------------------------------------------------
//	its primary          the pod or the container is gone, its peering is off, or it follows another primary
//	inspected members    all roles are known, no foreign member is connected, and none names a live primary,
//	                     except in a group without marks that has never been ready
//	uninspected members  there is at most one, nobody follows it, and it is not marked as primary or asked
//	the data             the candidate is marked, or no member is; an empty one needs all members to be empty
//	its priority         the priority is above 0
//
// # One failover
//
// The primary's container in pod 0 crashes, and pod 1 cannot elect a primary alone.
//
//  1. The monitor sees that the primary's container has changed, and calls [Decide] once a second. With spec.peering,
//     the package peeringstart holds the new container. If no primary follows, the monitor replaces that pod.
//  2. group.hasLostMember finds that the old member is certainly gone, so group.findPrimary finds no primary.
//  3. After ten seconds, pod 1 lists its primary as down, and group.mayPromote permits its promotion.
//  4. planner.failOver waits five seconds for an election, and then adds pod 1 to [Plan.Promote]. The monitor promotes
//     pod 1, and the next inspection marks it as the primary.
//  5. The new container in pod 0 joins pod 1. If it had asked for the primary before step 4, planner.rejoin restarts
//     its peering. If pod 0 has returned at another address, planner.schedule removes the stale peer.
//
// # Stale peers
//
// A peer is stale when a gateway has no connection to it and its address belongs to no pod of the service. A
// terminating pod keeps its address until it is deleted. A connected peer that belongs to no pod is a foreign member.
//
// # Quorum
//
// A member is active when it is connected to the primary. A peering has a quorum when the primary and at least n/2+1 of
// n members are active (IBM's documentation of "show gateway-peering-status"). An active member is only reset or
// restarted while n/2+1 others stay active. With one or two members, all must be active. Here n counts the running
// members. Only planner.reportMajority counts the members that the service wants.
//
// # Resets
//
// The rules assume that a peering behaves as Redis Sentinel. A reset keeps replication going, but the member forgets
// all replicas until the primary names them again. Until then it can promote none. Therefore:
//
//   - No member is reset without a live primary, except to start an empty group. See "New members".
//   - Members are reset one at a time, the primary last. The next waits until the previous lists all active members.
//   - Disabling a peering erases the member's data. It replaces the action only if the gateway refuses the action.
//   - While a member reports an unknown role or link status, the peering is not repaired. No member may end either,
//     unless the unknown value is the own role of a member that is disconnected from a primary with a quorum.
//
// # New members
//
// A new member has joined when it follows the live primary that the ready members follow. A member that fails to join
// is replaced only if it cannot have data of its own: it is a replica that never reached its primary, no pod of its
// group has ever been ready, or it is a founder without traffic that the running group has made a replica. If all
// members are empty and follow a dead primary, none can be promoted. planner.refound then disables the peering
// everywhere. One member is enabled first and founds an empty group, which the others join.
package peering
