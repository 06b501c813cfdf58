// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
)

const (
	noPeeringPassword    = "the firmware in spec.version cannot set the password of a peering"
	peeringPasswordSince = "use 10.0.1.3 or a later 10.0.1.x, or 10.0.3.0 or later"
)

// peeringPassword refuses a request that gives a peering the firmware's default password: a new peering on such a
// firmware, or a downgrade to such a firmware. A peering that has that password already only causes a warning. old is
// nil for a creation.
func (f *findings) peeringPassword(svc, old *v1beta3.DataPowerService, catalogue Catalogue) {
	if len(svc.Spec.Peering) == 0 || !lacksPeeringPassword(svc.Spec.Version, catalogue) {
		return
	}
	tolerated := peeringsWithoutPassword(old, catalogue)
	for i, peering := range svc.Spec.Peering {
		path := specPath.Child("peering").Index(i)
		isSame := func(p v1beta3.Peering) bool { return p.Domain == peering.Domain && p.Name == peering.Name }
		if slices.ContainsFunc(tolerated, isSame) {
			f.warn(path, "has the default password, because "+noPeeringPassword+": "+peeringPasswordSince)
		} else {
			f.forbidden(path, noPeeringPassword+", so the peering would get the default password: "+
				peeringPasswordSince)
		}
	}
}

// peeringsWithoutPassword returns the peerings of a stored service that have the default password. The versions in the
// status count too, so that an upgrade can be undone until it has reached all gateways.
func peeringsWithoutPassword(stored *v1beta3.DataPowerService, catalogue Catalogue) []v1beta3.Peering {
	if stored == nil {
		return nil
	}
	versions := []string{stored.Spec.Version, orEmpty(stored.Status.Versions).Reconciled}
	for _, firmware := range stored.Status.Firmware {
		versions = append(versions, strings.TrimPrefix(firmware.Info.Version, "IDG."))
	}
	if slices.ContainsFunc(versions, func(version string) bool { return lacksPeeringPassword(version, catalogue) }) {
		return stored.Spec.Peering
	}
	return nil
}

func lacksPeeringPassword(version string, catalogue Catalogue) bool {
	exact, _ := catalogue.Resolve(version)
	return gatewayconfig.LacksPeeringPassword(exact)
}
