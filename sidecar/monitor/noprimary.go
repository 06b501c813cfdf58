// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// reportMissingPrimary changes PeeringHealthy from True to Unknown as soon as an inspection finds no primary. The full
// result of the inspection follows up to a minute later, because the members get that time for an election.
func (r *Reconciler) reportMissingPrimary(
	ctx context.Context, s *subject, found *inspection.Inspection, plan peering.Plan,
) error {
	reason, message := missingPrimary(found, plan)
	if reason == "" || !meta.IsStatusConditionTrue(s.status.Conditions, datapower.ConditionPeeringHealthy) {
		return nil
	}
	now := r.Clock.Now()
	meta.SetStatusCondition(&s.status.Conditions, metav1.Condition{
		Type: datapower.ConditionPeeringHealthy, Status: metav1.ConditionUnknown, LastTransitionTime: seconds(now),
		Reason: string(reason), Message: message,
	})
	s.describe(now)
	s.next = time.Time{} // Inspections are due until one of them has a full result.
	return r.write(ctx, s)
}

// missingPrimary returns why an inspection found no primary. The reason is empty if no primary is missing.
func missingPrimary(found *inspection.Inspection, plan peering.Plan) (reason peering.Reason, message string) {
	if len(plan.WithoutPrimary) > 0 {
		return peering.ReasonQuorumLost,
			"an inspection found no primary for peering " + plan.WithoutPrimary[0].String() + ": wait for the failover"
	}
	at := slices.IndexFunc(found.Gateways, func(gw *peering.Gateway) bool { return gw.Unanswered })
	if at < 0 || len(plan.Primaries) > 0 {
		return "", ""
	}
	gw := found.Gateways[at]
	return found.Problems[gw.UID].Reason,
		"an inspection found no primary, because pod " + gw.Name + " did not respond: the operator tries again"
}
