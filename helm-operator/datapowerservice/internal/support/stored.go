// SPDX-License-Identifier: Apache-2.0

package support

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/expose"
)

// These limits are above what a valid spec needs. They keep a forged record from occupying the operator.
const maxEntries, maxHosts, maxItems = 100, 16, 512

var errTooLarge = errors.New("the rollout record has more ports or hosts than a spec can have")

// Decode returns the stored needs of a revision. A revision of an earlier release may have none.
func Decode(stored json.RawMessage) (n Needs, err error) {
	if len(stored) == 0 {
		return n, nil
	}
	if err := json.Unmarshal(stored, &n); err != nil {
		return n, fmt.Errorf("decode what a revision in the rollout record needs: %w", err)
	}
	hasManyHosts := func(e expose.Entry) bool { return e.Route != nil && len(e.Route.Hostnames) > maxHosts }
	if max(len(n.Entries), len(n.Former), len(n.LegacyPorts)) > maxEntries ||
		max(len(n.Open), len(n.Classes), len(n.Trusted), len(n.PullSecrets)) > maxItems ||
		slices.ContainsFunc(slices.Concat(n.Entries, n.Former), hasManyHosts) {
		return Needs{}, errTooLarge
	}
	return n, nil
}

// Migrate completes the needs that release 0.1.0 has stored. That release kept the Ingresses, the routes and the
// RoleBinding as objects, which are never read. Their settings come from the revision's effective spec instead.
func (n Needs) Migrate(spec *v1beta3.DataPowerServiceSpec) Needs {
	n.RunsAsRoot = n.RunsAsRoot || runsAsRoot(spec)
	if n.LegacyPorts == nil {
		return n
	}
	moved, wanted := n.Former, expose.Entries(spec.Expose)
	n.Entries, n.Former, n.LegacyPorts = n.LegacyPorts, nil, nil
	for i := range n.Entries {
		e := &n.Entries[i]
		if at := slices.IndexFunc(wanted, e.Overlaps); at >= 0 {
			e.Ingress, e.Route = wanted[at].Ingress, wanted[at].Route
			wanted = slices.Delete(wanted, at, at+1)
		}
		former := *e
		if at := slices.IndexFunc(moved, e.Overlaps); at >= 0 {
			former.TargetPort, former.AppProtocol = moved[at].TargetPort, moved[at].AppProtocol
			n.Trusted = append(n.Trusted, e.TargetPort.IntVal)
		}
		n.Former = append(n.Former, former)
	}
	return n
}
