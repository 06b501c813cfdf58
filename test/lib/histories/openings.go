// SPDX-License-Identifier: Apache-2.0

package histories

import "math/rand/v2"

// opening is a fixed beginning of a history. Chance would too rarely put its events into this order.
type opening struct {
	events []Kind
	// fit changes the shape so that the events have an effect.
	fit func(*Shape)
}

var openings = []opening{
	{[]Kind{Move, Values, Prune, Undo}, func(s *Shape) { s.Exposed = true }},
	{[]Kind{GoodFile, Shipper, Prune, Undo}, func(s *Shape) { s.Held = false }},
	{[]Kind{Values, Pin}, func(s *Shape) { s.Held = true }},
	{[]Kind{Values, HoldSite, Shipper, Pin}, func(s *Shape) { s.Held = false }},
	{[]Kind{Shipper, HoldSite, Shipper}, func(s *Shape) { s.Held = false }},
	{[]Kind{BadShipper, Scale}, func(s *Shape) { s.Volumes, s.Surge = true, false }},
	{[]Kind{Shipper, Label}, func(s *Shape) { s.Held = true }},
	{[]Kind{LoseNode, GoodFile, ReturnNode}, leaveToKubernetes},
	{[]Kind{LoseNode, Move, ReturnNode}, leaveToKubernetes},
}

// openingOf returns an opening for a fifth of all seeds, and else nil.
func openingOf(seed uint64) *opening {
	const share = 5
	at := rand.New(rand.NewPCG(seed, 6)).IntN(share * len(openings))
	if at >= len(openings) {
		return nil
	}
	return &openings[at]
}

// replacesShipper reports whether the example of a field replaces a list that the site's shipper needs.
func replacesShipper(field string) bool {
	return field == "extraInitContainers" || field == "extraVolumes" || field == "extraVolumeMounts"
}
