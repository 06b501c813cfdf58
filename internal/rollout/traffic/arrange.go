// SPDX-License-Identifier: Apache-2.0

package traffic

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// noRevision is selected while no pod may get clients, or until Kubernetes has named the revision. No pod has it.
const noRevision = "unnamed"

// Arrangement is what all revisions in use need together. The rollout record stores the deployed one as JSON.
type Arrangement struct {
	// Entries are the entries of spec.expose.ports that are in effect.
	Entries []expose.Entry `json:"entries,omitempty"`
	// Selected is the only revision that the client Service selects. If it is empty, the Service selects all pods.
	Selected string `json:"selected,omitempty"`
	// AwaitsSwitch is true if the Service will move from Selected to the desired revision once a desired pod is ready.
	AwaitsSwitch bool `json:"awaitsSwitch,omitempty"`
	// IsNarrowed is true if Selected is set only to keep unverified pods out of the Service.
	IsNarrowed bool `json:"isNarrowed,omitempty"`
	// Admitted are the ports whose targets the NetworkPolicy admits.
	Admitted []expose.Entry `json:"admitted,omitempty"`
	// MayHaveExtraPod is true while a rollout with an extra pod is unfinished, and until Kubernetes has seen that the
	// StatefulSet no longer has the extra pod.
	MayHaveExtraPod bool `json:"mayHaveExtraPod,omitempty"`
	// ExtraPodServes is true while that extra pod is ready and not terminating.
	ExtraPodServes bool `json:"extraPodServes,omitempty"`
	// PullSecrets and RunsAsRoot combine the fields of [Needs].
	PullSecrets []string `json:"pullSecrets,omitempty"`
	RunsAsRoot  bool     `json:"runsAsRoot,omitempty"`
}

// revision is a revision in use.
type revision struct {
	Use
	Needs
	// chosen are the entries that are in effect while the client Service is arranged for this revision.
	chosen []expose.Entry
}

// Arrange returns the arrangement for the revisions in use. The first one must be the desired revision.
func Arrange(uses []Use) (a Arrangement) {
	desired := ptr.Deref(uses[0].Support, Needs{})
	all := make([]revision, len(uses))
	for i, use := range uses {
		needs := ptr.Deref(use.Support, Needs{})
		all[i] = revision{Use: use, Needs: needs, chosen: entriesFor(needs, desired, use.Published)}
	}
	lead := leadOf(all)
	a.Entries = lead.chosen
	for _, r := range all {
		for _, e := range r.chosen {
			if !slices.ContainsFunc(a.Admitted, e.SameTarget) {
				a.Admitted = append(a.Admitted, expose.Entry{ServicePort: e.ServicePort})
			}
		}
		a.PullSecrets = sets.List(sets.New(a.PullSecrets...).Insert(r.PullSecrets...))
		a.RunsAsRoot = a.RunsAsRoot || r.RunsAsRoot
	}
	// A selector can name only one revision, and a trial must not take an admitted gateway out of the Service.
	canNarrow := len(filter(all, func(r revision) bool { return r.Ready > 0 })) <= 1
	switch {
	case len(a.Entries) == 0: // There is no client Service.
	case lead.isUnverified():
		a.Selected = noRevision
		a.IsNarrowed = true
	case lead.excludesAny(all):
		a.Selected = cmp.Or(lead.Name, noRevision)
		a.AwaitsSwitch = lead.yieldsToDesired(all)
	case canNarrow && slices.ContainsFunc(all, revision.isUnverified):
		a.Selected = cmp.Or(lead.Name, noRevision)
		a.IsNarrowed = true
	}
	return a
}

// isUnverified reports whether the pods of a revision must not be members of the client Service. Their readiness gates
// are not enough, because load balancers that send straight to pods ignore these gates.
func (r revision) isUnverified() bool { return r.Unverified > 0 && r.Ready == 0 }

// entriesFor returns the desired entries as far as the gateways of r serve them, and otherwise their predecessors.
// published is [Use.Published].
func entriesFor(r, desired Needs, published []expose.Entry) []expose.Entry {
	comesLater := func(e expose.Entry) bool {
		hasOtherProtocol := r.differsAt(desired, e) && !slices.ContainsFunc(r.Entries, e.SameTarget)
		return hasOtherProtocol || !r.MaySpeak(e) || r.lacksListenerOf(desired, e, published)
	}
	waits := func(e expose.Entry) bool { return !r.Serves(e) || comesLater(e) }
	// An entry that was exposed before its listener counts as new when the listener comes.
	former := filter(r.Entries, func(e expose.Entry) bool { return r.Serves(e) || !desired.Serves(e) })
	return filter(holdBack(desired.Entries, former, waits, r.Serves), not(comesLater))
}

// leadOf returns the revision for which the client Service is arranged. The first criterion that differs decides.
func leadOf(all []revision) revision {
	rank := func(r revision) []int {
		isReady := r.Ready > 0
		servesAny := slices.ContainsFunc(r.chosen, r.Serves)
		return []int{
			oneIf(len(r.chosen) > 0),              // A Service needs a port.
			oneIf(isReady && r.IsRecorded),        // The ports of an unrecorded revision are only a guess.
			oneIf(isReady && servesAny),           // The files may have moved the listener before the spec has.
			oneIf(isReady && !r.excludesAny(all)), // Then the pods of all revisions can get traffic.
			r.Ready,
			oneIf(!isReady && r.Draining > 0), // kube-proxy uses terminating pods if no other pod is ready.
			oneIf(r.IsNext),
		}
	}
	return slices.MaxFunc(all, func(a, b revision) int { return slices.Compare(rank(a), rank(b)) })
}

// yieldsToDesired reports whether the desired revision takes the lead when it has as many ready pods as r.
func (r revision) yieldsToDesired(all []revision) bool {
	later := slices.Clone(all)
	for i := range later {
		later[i].Ready = oneIf(i == 0 || later[i].Name == r.Name)
		later[i].IsNext = i == 0
	}
	return r.Name != all[0].Name && leadOf(later).Name == all[0].Name
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// excludesAny reports whether the gateways of another revision would refuse clients that r serves.
func (r revision) excludesAny(all []revision) bool {
	return slices.ContainsFunc(all, func(other revision) bool {
		return slices.ContainsFunc(r.chosen, func(e expose.Entry) bool {
			mayListen := !other.IsComplete && slices.ContainsFunc(other.chosen, e.SameTarget) && other.MaySpeak(e)
			return r.Serves(e) && (r.differsAt(other.Needs, e) || (!other.Serves(e) && !mayListen))
		})
	})
}
