// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"slices"
)

// Split names two revisions whose gateways cannot be in the same group of a peering.
type Split struct {
	// Peering is "domain/name".
	Peering string `json:"peering"`
	// Older and Newer are the names of the revisions.
	Older string `json:"older"`
	Newer string `json:"newer"`
}

// SameGroup reports whether the gateways of two revisions belong into one group of a peering, which is "domain/name".
// It is false only if a change of the peering's ports, password or trust keeps these gateways apart.
func (p Plan) SameGroup(peering, revisionA, revisionB string) bool {
	return !slices.Contains(p.Splits, Split{peering, revisionA, revisionB}) &&
		!slices.Contains(p.Splits, Split{peering, revisionB, revisionA})
}

// GivesUp reports whether a revision's group of a peering ends with the rollout, because the gateways of the desired
// revision cannot join that group.
func (p Plan) GivesUp(peering, revision string) bool {
	return !p.HoldsChange() && !p.SameGroup(peering, revision, p.Desired)
}

// Group names the members of a peering that run one revision.
type Group struct {
	// Peering is "domain/name", and Revision is the name of the revision.
	Peering  string `json:"peering"`
	Revision string `json:"revision"`
}
