// SPDX-License-Identifier: Apache-2.0

package datapower

// Condition types that kstatus reads, and with it Flux and Helm's --wait. At most one of the two conditions is present,
// and its status is True. A resource that has neither condition is up to date.
const (
	// ConditionReconciling is True while the operator works towards the spec and expects to succeed without help.
	ConditionReconciling = "Reconciling"
	// ConditionStalled is True while the operator cannot reach the spec until the user acts.
	ConditionStalled = "Stalled"
)
