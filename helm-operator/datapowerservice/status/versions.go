package status

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// versionsOf reads the version in use from the StatefulSet's label, which the chart sets, and the available versions
// from the catalogue.
func versionsOf(in Input) v1beta3.Versions {
	return v1beta3.Versions{
		Reconciled: reconciledVersion(in),
		Available: &v1beta3.AvailableVersions{
			Channels: available(in, in.Catalogue.Channels()),
			Versions: available(in, in.Catalogue.ListedVersions(versionsInUse(in)...)),
		},
	}
}

// versionsInUse returns the versions of the StatefulSet and of its pods, which differ during a rollout. Before the
// first deployment, it returns spec.version.
func versionsInUse(in Input) []string {
	versions := []string{cmp.Or(reconciledVersion(in), in.Service.Spec.Version)}
	for i := range in.Pods {
		versions = append(versions, in.Pods[i].Labels[datapower.VersionLabel])
	}
	return slices.Compact(versions)
}

// reconciledVersion returns the version in use. The previous version stays while a change is held back, because the
// StatefulSet's label names the candidate's version. It also stays while there is no StatefulSet, because its licence
// counts when the gateways come back.
func reconciledVersion(in Input) string {
	previous := ptr.Deref(in.Service.Status.Versions, v1beta3.Versions{}).Reconciled
	if in.Record.Place == rolloutstate.PlaceAwaited && in.Record.Stable != nil { // An undo may have preceded the wait.
		return cmp.Or(in.Record.Stable.Firmware(), previous)
	}
	if in.StatefulSet == nil || (previous != "" && rolloutstate.PlanOf(in.StatefulSet).HoldsChange()) {
		return previous
	}
	return in.StatefulSet.Labels[datapower.VersionLabel]
}

func available(in Input, names []string) []v1beta3.AvailableVersion {
	found := make([]v1beta3.AvailableVersion, 0, len(names))
	for _, name := range names {
		entry := v1beta3.AvailableVersion{Name: name, Licenses: []v1beta3.AvailableLicense{}}
		for _, id := range in.Catalogue.LicensesOf(name) {
			if license, known := in.Catalogue.License(id); known {
				entry.Licenses = append(entry.Licenses, availableLicense(in, license))
			}
		}
		found = append(found, entry)
	}
	return found
}

func availableLicense(in Input, license config.License) v1beta3.AvailableLicense {
	return v1beta3.AvailableLicense{
		Name:               license.ID,
		DisplayName:        license.DisplayName,
		Link:               license.Link,
		MatchesCurrentType: license.Covers(string(in.Service.Spec.License.Use)),
	}
}

// requestedVersion returns the last value of spec.version that was not held back. An earlier release or a foreign CRD
// leaves the status without that value. A channel then counts as unchanged if the gateways run its release line.
func requestedVersion(in Input) string {
	asked, known := in.Service.Spec.Version, in.Service.Status.RequestedVersion
	line, _, _ := strings.Cut(asked, "-")
	if heldBack(in) == "" || (known == "" && strings.HasPrefix(reconciledVersion(in), line+".")) {
		return asked
	}
	return known
}

// HeldVersion says why the gateways of a service keep their version, or returns "". isBlocked is true if the user has
// asked for the other version.
func HeldVersion(service *v1beta3.DataPowerService, catalogue *config.Catalogue) (why string, isBlocked bool) {
	held := heldVersion(Input{Service: service, Catalogue: catalogue}).first()
	return held.cause, held.severity == severityStopped
}

// heldVersion reports a version whose licence is not accepted. The user's own change is blocked, but a channel that has
// moved by itself is only a warning.
func heldVersion(in Input) problems {
	held := heldBack(in)
	if held == "" || requestedVersion(in) == in.Service.Spec.Version {
		return warn(datapower.WarningVersionHeldBack, held)
	}
	return newStop(rolloutstate.Blocked, datapower.ReasonLicenseNotAccepted, held)
}
