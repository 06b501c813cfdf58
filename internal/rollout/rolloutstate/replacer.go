// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import appsv1 "k8s.io/api/apps/v1"

// Replacer says who replaces the outdated pods of a service.
type Replacer string

// The replacers.
const (
	// ByKubernetes is the StatefulSet's own rolling update.
	ByKubernetes Replacer = "Kubernetes"
	// BySidecar applies with a rollout gate, an extra pod or monitored peering.
	BySidecar Replacer = "Sidecar"
	// ByNobody means that the operator holds Kubernetes' rolling update, for example during a pause.
	ByNobody Replacer = "Nobody"
)

// ReplacedBy says who replaces outdated pods under the plan.
func (p Plan) ReplacedBy() Replacer {
	switch {
	case p.Policy.Operated:
		return BySidecar
	case p.Stage != UseDesired, p.LastGateway != "":
		return ByNobody
	}
	return ByKubernetes
}

// NeedsRollout reports whether the sidecar keeps a DataPowerRollout for the plan. Even if the sidecar replaces no pods,
// it may have to delete a former extra pod, or to offer a stopped revision that the user can accept. A blocked change
// that Kubernetes has never seen has no revision to offer.
func (p Plan) NeedsRollout() bool {
	isUnseen := p.State == Blocked && p.Withheld != ""
	offersRevision := p.Verdict.Rejected() && !isUnseen
	return p.ReplacedBy() == BySidecar || p.FreesRoom || offersRevision
}

// HasOpenRollingUpdate reports whether a StatefulSet has a rolling update that the plan does not hold. That equals
// [ByKubernetes], unless the user has edited the update strategy during a pause or under an ignore-drift rule.
func HasOpenRollingUpdate(set *appsv1.StatefulSet) bool {
	plan := PlanOf(set)
	isHeld := plan.Stage != UseDesired || plan.TriesExtraPod || plan.LastGateway != ""
	return set.Spec.UpdateStrategy.Type == appsv1.RollingUpdateStatefulSetStrategyType && !isHeld
}
