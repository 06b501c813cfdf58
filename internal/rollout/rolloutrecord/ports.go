// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// Writes says which objects are written together with a plan.
type Writes int

const (
	// OnlyStatefulSet is a step of a rollout, which renders nothing.
	OnlyStatefulSet Writes = iota
	// AllObjects is a deployment.
	AllObjects
	// AllButRoutes is a deployment in which the API server refuses an Ingress, a route or a NetworkPolicy.
	AllButRoutes
	// AllButService is a deployment in which the API server refuses the client Service.
	AllButService
)

// EarlierNeeds returns the needs on which a newly rendered revision with a hash can fall back, the newest first.
func EarlierNeeds(r Record, hash string) []traffic.Needs {
	earlier := []traffic.Needs{needsToday(r.Desired)}
	if r.HasCandidate() {
		earlier = append(earlier, needsToday(*r.Stable))
	}
	// An undo returns to Previous. The revert of a renewal or of a site change returns to Replaced.
	for _, former := range []*Revision{r.Replaced, r.Previous} {
		if former != nil && former.Hash == hash {
			earlier = append(earlier, needsToday(*former))
		}
	}
	return earlier
}

// needsToday leaves out the trust of an earlier edition of the checks. If the present edition finds a trusted target
// unserved, the gateways are still the same, so an upgrade must not take the target's entry out of the Service.
func needsToday(r Revision) traffic.Needs {
	if r.Checks > 0 && r.Checks < finding.TraitsOf(finding.UnservedPort).Since {
		return r.Needs().WithoutTrust()
	}
	return r.Needs()
}

// StillUnserved returns the targets that wait for a listener, and that go on waiting in a newly rendered revision. open
// are the ports that its files prove. Newer checks may doubt that such a target is closed, but the clients use the
// earlier target today. So only a proof or an edit of the user ends the wait.
func StillUnserved(r Record, next Revision, open []int32) []int32 {
	spec := ownSpec(r.Desired)
	isEdited := hasUserEdit(r.Desired, next) || !equality.Semantic.DeepEqual(spec.Expose, ownSpec(next).Expose)
	if isEdited || r.Desired.Support == nil || len(r.Desired.Support.Warnings) == 0 {
		return nil
	}
	return slices.DeleteFunc(expose.TargetPorts(&spec), func(port int32) bool {
		return slices.Contains(open, port) || slices.Contains(r.Desired.Support.Open, port)
	})
}

// correctSupport applies to all revisions what a deployment says about their needs. previous are the needs of the
// desired revision before that deployment. For example, if an edit only removes port 9443 from spec.expose, the stable
// revision loses that entry too.
func correctSupport(r Record, o Observation, previous traffic.Needs) Record {
	if o.Writes == OnlyStatefulSet {
		return r
	}
	desired := r.Desired.Needs()
	r = editRevisions(r, func(revision *Revision) {
		if revision.Support == nil {
			return
		}
		needs := revision.Support.Beside(desired)
		needs = needs.Follow(previous, desired)
		revision.Support = traffic.AsStored(needs)
	})
	isSiteChange := r.HasCandidate() && SameUsersPart(*r.Stable, r.Desired)
	if isSiteChange && r.Stable.Support != nil {
		r.Stable.Support = traffic.AsStored(r.Stable.Support.WithEntriesOf(desired))
	}
	return r
}

// choosePorts records the ports and the selector with which the client Service is rendered.
//
// Only a deployment records a new choice, because only a deployment writes the Service. After a step of a rollout, the
// recorded choice may be stale. [IsArranged] then returns false, which causes the next deployment.
func choosePorts(r Record, o Observation) Record {
	if o.Writes == OnlyStatefulSet {
		return r
	}
	next := arrangementFor(r, o)
	if r.Arranged != nil && mustStay(*r.Arranged, next, o) {
		next = withBudgetOf(*r.Arranged, next)
	}
	r.Arranged = traffic.AsStored(next)
	r.IsNarrowed = r.Arranged.IsNarrowed
	r.Selected = ""
	if r.Arranged.AwaitsSwitch {
		r.Selected = r.Arranged.Selected
	}
	return r
}

// IsArranged reports whether the recorded ports and selector still fit the revisions in use. Of the
// observation, IsArranged needs only the pods and the StatefulSet.
func IsArranged(r Record, o Observation) bool {
	return r.Arranged != nil && equality.Semantic.DeepEqual(*r.Arranged, arrangementFor(r, o))
}

func arrangementFor(r Record, o Observation) traffic.Arrangement {
	uses := InUse(r, o.Pods)
	deployed := ptr.Deref(r.Arranged, traffic.Arrangement{})
	// A port that has clients must not begin to wait for a listener, so each revision learns what is published for it.
	for i := range uses {
		if deployed.Selected == "" || deployed.Selected == uses[i].Name {
			uses[i].Published = deployed.Entries
		}
	}
	arrangement := traffic.Arrange(uses)
	mayNeedExtraPod := r.Policy.Surge && len(uses) > 1
	arrangement.MayHaveExtraPod = mayNeedExtraPod || mayCountExtraPod(r, o)
	arrangement.ExtraPodServes = arrangement.MayHaveExtraPod && extraPodServes(o)
	return arrangement
}

// withBudgetOf returns the deployed arrangement with the PodDisruptionBudget of the next one. The budget depends on no
// port, and an outdated budget could block all evictions.
func withBudgetOf(deployed, next traffic.Arrangement) traffic.Arrangement {
	deployed.MayHaveExtraPod = next.MayHaveExtraPod
	deployed.ExtraPodServes = next.ExtraPodServes
	return deployed
}

// extraPodServes reports whether a pod serves beyond the regular replicas of the StatefulSet.
func extraPodServes(o Observation) bool {
	serves := func(pod rolloutstate.Pod) bool { return pod.Ordinal() == o.Set.Replicas && pod.Serves() }
	return o.Set != nil && slices.ContainsFunc(o.Pods, serves)
}

// mayCountExtraPod reports whether Kubernetes may still count the extra pod among the replicas or the ready pods.
// For that time, the PodDisruptionBudget has minAvailable instead of maxUnavailable. Kubernetes does not recompute a
// budget when only the replicas change. So a budget that returned to maxUnavailable too early would block all evictions
// until the next pod event.
func mayCountExtraPod(r Record, o Observation) bool {
	if o.Set == nil {
		return false
	}
	hasMinAvailable := r.Arranged != nil && r.Arranged.MayHaveExtraPod
	mayBeLeaving := !o.Set.InSync || extraPodServes(o)
	return o.Set.Plan.ExtraPod > 0 || (hasMinAvailable && mayBeLeaving)
}

// mustStay reports whether the deployed arrangement stays, because the next one needs an object that cannot be written.
// For example, port 80 becomes 443, but a policy refuses the Ingress. The Service then keeps port 80, to which the old
// Ingress leads, for as long as a gateway serves that port.
func mustStay(deployed, next traffic.Arrangement, o Observation) bool {
	if o.Writes != AllButRoutes {
		return o.Writes == AllButService
	}
	isEndpoint := func(pod rolloutstate.Pod) bool {
		isSelected := deployed.Selected == "" || deployed.Selected == pod.Revision
		return pod.Ready && isSelected
	}
	changesEntries := !equality.Semantic.DeepEqual(deployed.Entries, next.Entries)
	return changesEntries && slices.ContainsFunc(o.Pods, isEndpoint)
}
