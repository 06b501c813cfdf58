// SPDX-License-Identifier: Apache-2.0

package traffic

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// This file reads the ports in the rollout records of release 0.1.0.

// Migrate completes the needs that release 0.1.0 has stored. That release kept the Ingresses, the routes and the
// RoleBinding as objects, which are never read. Their settings come from the revision's effective spec instead.
func (n Needs) Migrate(spec *v1beta3.DataPowerServiceSpec) Needs {
	n.RunsAsRoot = n.RunsAsRoot || RunsAsRoot(spec)
	if n.LegacyPorts == nil {
		return n
	}
	moved := n.Former
	wanted := expose.Entries(spec.Expose)
	n.Entries = slices.Clone(n.LegacyPorts)
	n.Former = nil
	n.LegacyPorts = nil
	for i := range n.Entries {
		e := &n.Entries[i]
		if at := slices.IndexFunc(wanted, e.Overlaps); at >= 0 {
			e.Ingress = wanted[at].Ingress
			e.Route = wanted[at].Route
			wanted = slices.Delete(wanted, at, at+1)
		}
		former := *e
		if at := slices.IndexFunc(moved, e.Overlaps); at >= 0 {
			former.TargetPort = moved[at].TargetPort
			former.AppProtocol = moved[at].AppProtocol
			n.Trusted = append(n.Trusted, e.TargetPort.IntVal)
		}
		n.Former = append(n.Former, former)
	}
	return n
}
