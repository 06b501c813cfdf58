package rolloutrecord

import (
	"encoding/json"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

// Record is the operator's own memory of the revisions of a service. The helm-operator is its only writer.
type Record struct {
	// Namespace is the namespace that the templates were rendered for. It differs after a restore elsewhere.
	Namespace string `json:"namespace"`
	// Inputs is the digest of the inputs that Desired and StatefulSet were rendered from. The status of the service
	// names the same digest once the StatefulSet is written. Inputs is empty in the records of earlier versions.
	Inputs string `json:"inputs,omitempty"`
	// Desired is the revision of the last valid spec and inputs. It is the candidate while it differs from Stable.
	Desired Revision `json:"desired"`
	// Cause is the cause of the newest change of Desired. It is empty after an installation, and in older records.
	Cause string `json:"cause,omitempty"`
	// HasEdit is true if the cause of the last candidate includes the spec or a ConfigMap, which an undo can restore.
	HasEdit bool `json:"hasEdit,omitempty"`
	// Stable is the newest revision that was promoted. It is nil until a first gateway has become ready.
	Stable *Revision `json:"stable,omitempty"`
	// Previous is the revision that was stable before the last edit of the spec or of a ConfigMap, or nil. Its
	// ConfigMaps are kept for rollout undo.
	Previous *Revision `json:"previous,omitempty"`
	// PreviousMark says whether going to Previous is a return.
	PreviousMark Mark `json:"previousMark,omitempty"`
	// Replaced has the name, the hash and the support of the revision that was stable before Stable. It is nil if that
	// revision is Previous, so only a renewal or a site change sets it. A restore into another namespace empties it.
	Replaced *Revision `json:"replaced,omitempty"`
	// Superseded has the name, the support and the peerings of each other revision that pods still run. After a
	// restore into another namespace, each original revision also has the hash of its moved template.
	Superseded []Revision `json:"superseded,omitempty"`
	// Arranged has the settings with which the objects around the pods were last rendered.
	Arranged *traffic.Arrangement `json:"arranged,omitempty"`
	// IsNarrowed is true while the client Service keeps unverified pods out.
	IsNarrowed bool `json:"isNarrowed,omitempty"`
	// Selected is the older revision that the client Service selects until it switches to Desired, or empty.
	Selected string `json:"selected,omitempty"`
	// Dropped are the fields of the spec that a foreign CRD has dropped. Desired has their last values.
	Dropped []string `json:"dropped,omitempty"`
	// Rejection is the verdict against Desired. The record keeps it, because a restore loses the DataPowerRollouts.
	Rejection rolloutstate.Verdict `json:"rejection,omitzero"`
	// UnderRecheck is the rejection of a user's part that the gate may check again after a site change. The rejection
	// applies again if the site removes the gate before that check has passed.
	UnderRecheck rolloutstate.Verdict `json:"underRecheck,omitzero"`
	// Failure is the check that the canary is failing. It becomes the Rejection if the canary disappears.
	Failure rolloutstate.Verdict `json:"failure,omitzero"`
	// SoakPod and Doubt are those of the last soak of the candidate's edit. The record keeps both, because a renewal or
	// a site change begins a new DataPowerRollout, and a restore loses the old one.
	SoakPod string `json:"soakPod,omitempty"`
	Doubt   string `json:"doubt,omitempty"`
	// GivenUp are the groups whose data may be lost, although the gateways of Desired cannot join them.
	GivenUp []rolloutstate.Group `json:"givenUp,omitempty"`
	// WithoutSitePart is the hash that the candidate had before it got a site's part. A revert returns to that hash.
	WithoutSitePart string `json:"withoutSitePart,omitempty"`
	// Place says whether Desired is a site change that waits, or whether the service holds a place.
	Place rolloutstate.Place `json:"place,omitempty"`
	// Policy is how Desired is rolled out.
	Policy rolloutstate.Policy `json:"policy"`
	// IsMonitored is true if the monitor watched gateway peering when Desired was last rendered.
	IsMonitored bool `json:"isMonitored,omitempty"`
	// StatefulSet is the rendered StatefulSet without its pod template. With it, a rollback needs no inputs.
	StatefulSet json.RawMessage `json:"statefulSet,omitempty"`
	// Checkpoint lets a restarted helm-operator recognise unchanged inputs. It has no effect on the rollout.
	Checkpoint json.RawMessage `json:"checkpoint,omitempty"`
}

// HasDesired is false before the first deployment, and after the record was lost.
func (r Record) HasDesired() bool { return r.Desired.Hash != "" }

// HasCandidate reports whether the desired revision differs from an existing stable revision.
func (r Record) HasCandidate() bool { return r.Stable != nil && !r.Stable.Same(r.Desired) }

func (r Record) hasGatedCandidate() bool { return r.Policy.Gate != nil && r.HasCandidate() }

// Contradicts reports whether the record was made from other inputs than the deployed ones. An unknown digest
// contradicts nothing.
func (r Record) Contradicts(deployed string) bool {
	return r.Inputs != "" && deployed != "" && r.Inputs != deployed
}

// Knows reports whether the record has a revision of this name.
func (r Record) Knows(name string) bool {
	hasName := func(known *Revision) bool { return known != nil && known.Name == name }
	return hasName(&r.Desired) || hasName(r.Stable) || hasName(r.Previous)
}

// WithHash returns the stable, desired or previous revision with a hash, or nil.
func (r Record) WithHash(hash string) *Revision {
	for _, known := range []*Revision{r.Stable, &r.Desired, r.Previous} {
		if known != nil && known.Hash == hash {
			return known
		}
	}
	return nil
}

// HasFirmware reports whether the stable, desired or previous revision has an exact version.
func (r Record) HasFirmware(version string) bool {
	hasVersion := func(known *Revision) bool { return known != nil && known.Firmware() == version }
	return hasVersion(&r.Desired) || hasVersion(r.Stable) || hasVersion(r.Previous)
}

// Revisions returns all revisions of the record, the desired one first.
func (r Record) Revisions() []Revision {
	all := []Revision{r.Desired}
	for _, known := range []*Revision{r.Stable, r.Replaced, r.Previous} {
		if known != nil {
			all = append(all, *known)
		}
	}
	return append(all, r.Superseded...)
}

// HasSitePart reports whether chart values, settings or a new operator have caused a part of the candidate.
func (r Record) HasSitePart() bool { return r.HasCandidate() && r.Desired.Site != r.Stable.Site }

// HasBegunChange reports whether the record has a candidate that does not wait for a place.
func (r Record) HasBegunChange() bool {
	return r.HasCandidate() && r.Place != rolloutstate.PlaceAwaited
}

// editRevisions returns the record after a change of each of its revisions. It does not change the original.
func editRevisions(r Record, change func(*Revision)) Record {
	change(&r.Desired)
	if r.Stable != nil {
		r.Stable = new(*r.Stable)
		change(r.Stable)
	}
	if r.Replaced != nil {
		r.Replaced = new(*r.Replaced)
		change(r.Replaced)
	}
	if r.Previous != nil {
		r.Previous = new(*r.Previous)
		change(r.Previous)
	}
	r.Superseded = slices.Clone(r.Superseded)
	for i := range r.Superseded {
		change(&r.Superseded[i])
	}
	return r
}
