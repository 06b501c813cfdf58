// SPDX-License-Identifier: Apache-2.0

package datapower

// AcceptRevisionAnnotation on a DataPowerService names a DataPowerRollout that goes on although the rollout gate rejected it,
// or the gateways cannot be inspected. A blocked change that has no DataPowerRollout is named by the hash in its
// message. The annotation has no effect on other rollouts.
const AcceptRevisionAnnotation = "datapower.ibm.com/accept-revision"

// RetryRolloutAnnotation on a DataPowerService repeats the check of a change that the rollout gate has rejected. Each
// new value repeats the check once. Keeping or removing the annotation has no effect.
const RetryRolloutAnnotation = "datapower.ibm.com/retry-rollout"

// AllowPeeringLossAnnotation on a DataPowerService with the value "true" lets changes restart the two gateways of a
// hand-written peering that is not monitored. Each such change can erase the peering's data.
const AllowPeeringLossAnnotation = "datapower.ibm.com/allow-peering-loss"

// VerdictAnnotation on a DataPowerRollout holds the result of the rollout gate as JSON. Only the operator writes it.
const VerdictAnnotation = "datapower.ibm.com/verdict"

// Conditions that the sidecar writes on gateway pods.
const (
	// PodConditionRolloutGate is the readiness gate of spec.rolloutGate.
	PodConditionRolloutGate = "datapower.ibm.com/rollout-gate"
	// PodConditionObjectsUp is False on a gateway that gets traffic although a change took some of its objects down, and
	// Unknown on one that the rollout gate could not check. The reason is PortClosed if an exposed port has no
	// listener.
	PodConditionObjectsUp = "datapower.ibm.com/objects-up"
	// PodConditionObjectsHealthy is False on a ready gateway whose metrics show objects that are down with an error. A
	// gateway that never had such objects lacks the condition.
	PodConditionObjectsHealthy = "datapower.ibm.com/objects-healthy"
)

// RolloutPlanAnnotation on the StatefulSet of a service holds the state of its rollout as JSON. Only the operator
// writes it.
const RolloutPlanAnnotation = "datapower.ibm.com/rollout-plan"

// ReasonLintFailed is a reason of a DataPowerRollout's condition Progressing. The change adds a lint error that a
// canary cannot show, or that would take the only gateway down. So no gateway is replaced.
const ReasonLintFailed = "LintFailed"

// Further reasons of a DataPowerRollout's condition Progressing.
const (
	// ReasonRequestFailed says that the canary has not passed a request of spec.rolloutGate.requests.
	ReasonRequestFailed = "RequestFailed"
	// ReasonPeeringIncompatible says that the new gateways could not join the running group of a peering, so no
	// gateway is replaced.
	ReasonPeeringIncompatible = "PeeringIncompatible"
	// ReasonPeeringNotJoined says that a new gateway has not joined the running group of a peering.
	ReasonPeeringNotJoined = "PeeringNotJoined"
	// ReasonPeeringUnprotected says that a change would erase a hand-written peering of two gateways, which is not
	// monitored. So no gateway is replaced.
	ReasonPeeringUnprotected = "PeeringUnprotected"
)

// ReasonRolloutStarting is the reason that the plugin shows until a DataPowerRollout has the condition Progressing.
const ReasonRolloutStarting = "Starting"
