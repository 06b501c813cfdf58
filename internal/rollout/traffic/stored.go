// SPDX-License-Identifier: Apache-2.0

package traffic

import (
	"encoding/json"
	"errors"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// These limits are above what a valid spec needs. They keep a forged record from occupying the operator.
const maxEntries, maxHosts, maxItems = 100, 16, 512

var errTooLarge = errors.New("the rollout record has more ports or hosts than a spec can have")

// CheckLimits returns an error if the needs are larger than those of any valid spec.
func (n Needs) CheckLimits() error {
	entries := max(len(n.Entries), len(n.Former), len(n.LegacyPorts))
	items := max(len(n.Open), len(n.Classes), len(n.Trusted), len(n.PullSecrets))
	if entries > maxEntries || items > maxItems {
		return errTooLarge
	}
	for _, e := range slices.Concat(n.Entries, n.Former) {
		if e.Route != nil && len(e.Route.Hostnames) > maxHosts {
			return errTooLarge
		}
	}
	return nil
}

// CheckLimits returns an error if the arrangement is larger than that of any valid spec.
func (a Arrangement) CheckLimits() error {
	return Needs{Listeners: expose.Listeners{Entries: a.Entries}, PullSecrets: a.PullSecrets}.CheckLimits()
}

// AsStored returns a copy of a value as it is read back from the record, where empty lists and maps are nil. Each value
// must enter the record through this function. Otherwise an unchanged record would look changed after a restart.
func AsStored[T Needs | Arrangement](value T) *T {
	stored := new(T)
	encoded, _ := json.Marshal(value) // Both types have only strings, numbers and booleans.
	_ = json.Unmarshal(encoded, stored)
	return stored
}
