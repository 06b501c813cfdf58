// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Shorter is a route that leads to the Service and port of a closed or internal API, at or above that API's path.
type Shorter struct {
	Owner oda.Key
	Path  string
	// IsMasked is true if the route masks the API's path instead of refusing it.
	IsMasked bool
}

// shorterThan returns the first such route of an API, or nil. The caller holds the lock.
func (d *Directory) shorterThan(a *api) *Shorter {
	if a.hidden.Gateway == "" {
		return nil
	}
	private := canonical(a.Path)
	reaches := func(m match) bool {
		shorter := m.literal()
		isAbove := !shorter.Exact && strings.HasPrefix(private, canonical(shorter.Path))
		return isAbove && shorter.Path != ""
	}
	for _, n := range d.nestedIn(scope{a.hidden.Gateway, a.Namespace, a.target()}) {
		if n.isShield || !slices.ContainsFunc(n.rule.matches, reaches) {
			continue
		}
		return &Shorter{Owner: n.owner, Path: n.route.Path, IsMasked: d.virtualServiceOf(n.owner).rule.masks(a.Path)}
	}
	return nil
}
