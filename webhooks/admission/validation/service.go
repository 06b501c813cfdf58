package validation

import (
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Catalogue holds the known versions and licences. They come from the chart's values.
type Catalogue interface {
	// Channels returns the current names of the channels.
	Channels() []string
	// Resolve returns the exact version for a version, a channel, or a former name of a channel. If the catalogue has
	// no entry, known is false and the name is returned unchanged.
	Resolve(name string) (exact string, known bool)
	// CurrentName returns the current name of a renamed channel, and any other name unchanged.
	CurrentName(name string) string
	// LicensesOf returns the licence IDs of a version, named as for Resolve. It is empty if the catalogue has none.
	LicensesOf(name string) []string
	// LicenseUses returns the values of spec.license.use that a licence covers, empty if they are not known. known is
	// false if the catalogue lacks the licence.
	LicenseUses(id string) (uses []string, known bool)
}

// Service validates a DataPowerService. old is nil for a creation. It ignores services that are being deleted, so that
// finalizers can be removed, and specs that the update does not change. An update may keep a licence without ID, which
// services of older API versions have, as long as it does not change the licence.
func Service(svc, old *v1beta3.DataPowerService, catalogue Catalogue) (field.ErrorList, []string) {
	if svc.DeletionTimestamp != nil {
		return nil, nil
	}
	f := &findings{}
	f.annotations(svc, old)
	if old == nil {
		f.name(svc.Name)
	} else if equality.Semantic.DeepEqual(old.Spec, svc.Spec) {
		return f.errors, f.warnings
	}
	f.resize(svc, old)
	f.peeringPassword(svc, old, catalogue)
	f.readOnlyRoot(svc, old)
	missing := refused
	if old != nil && old.Spec.License == svc.Spec.License {
		missing = warned
	}
	f.license(&svc.Spec, catalogue, missing)
	f.spec(&svc.Spec, catalogue)
	return f.errors, f.warnings
}

// Stored validates a stored DataPowerService for the controller, with the rules for new services. These rules differ:
//   - A licence without ID is only a warning, because older API versions have none.
//   - A peering on firmware that cannot set its password is only a warning, because the peering may be running.
//   - A read-only root file system and FIPS mode without an image only warn, because the gateways may be running.
//   - Annotations are not validated, because the operator ignores invalid ones.
func Stored(svc *v1beta3.DataPowerService, catalogue Catalogue) (field.ErrorList, []string) {
	if svc.DeletionTimestamp != nil {
		return nil, nil
	}
	f := &findings{}
	f.complete(svc)
	f.name(svc.Name)
	f.schema(svc, nil)
	f.peeringPassword(svc, svc, catalogue)
	f.readOnlyRoot(svc, svc)
	f.storedCryptoMode(&svc.Spec)
	f.license(&svc.Spec, catalogue, warned)
	f.spec(&svc.Spec, catalogue)
	return f.errors, f.warnings
}

var specPath = field.NewPath("spec")

// spec validates the spec except the licence.
func (f *findings) spec(spec *v1beta3.DataPowerServiceSpec, catalogue Catalogue) {
	f.version(spec, catalogue)
	f.advisories(spec.Version, catalogue)
	f.users(spec.Users, specPath.Child("users"))
	f.domains(spec.Domains, specPath.Child("domains"))
	f.peering(spec)
	f.container(spec)
	f.probes(spec)
	f.healthCheck(spec.HealthCheck, specPath.Child("healthCheck"))
	f.pods(spec)
	f.extras(spec)
	f.storage(spec.Storage, specPath.Child("storage"))
	f.expose(spec.Expose, specPath.Child("expose"))
	f.scaling(spec)
	f.gateRequests(spec)
	f.gateway(spec)
	f.tracing(spec)
	f.commonMetadata(spec)
}
