package validation

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// specialBuild matches builds that IBM's support made for one customer, such as 10.6.0.6em5. The first group is the
// version that the build is based on.
var specialBuild = regexp.MustCompile(`^([0-9]+(?:\.[0-9]+){3})[a-z0-9.]*[a-z0-9]$`)

// missingLicense is how to treat a licence without ID.
type missingLicense int

const (
	refused  missingLicense = iota
	warned                  // the stored service comes from an API version without this field
	accepted                // the request uses such a version
)

func (f *findings) license(spec *v1beta3.DataPowerServiceSpec, catalogue Catalogue, missing missingLicense) {
	path := specPath.Child("license", "license")
	switch {
	case spec.License.License != "" && missing == accepted: // The request's version does not show the ID.
		hidden := &findings{}
		hidden.knownLicense(spec, catalogue)
		for _, warning := range hidden.warnings {
			f.warnings = append(f.warnings, warning+" (the field needs v1beta3)")
		}
	case spec.License.License != "":
		f.knownLicense(spec, catalogue)
	case missing == warned:
		f.warn(path, "is not set, because the service was created with an older API version: set the licence ID")
	case missing == refused:
		f.required(path, "set the ID of the licence that you accept, for example L-EYGU-PVGRBC")
	}
}

// knownLicense warns about a licence that the catalogue lacks or lists for another version or use.
func (f *findings) knownLicense(spec *v1beta3.DataPowerServiceSpec, catalogue Catalogue) {
	id, path := spec.License.License, specPath.Child("license", "license")
	uses, known := catalogue.LicenseUses(id)
	ids := catalogue.LicensesOf(spec.Version)
	fitting := slices.DeleteFunc(slices.Clone(ids), func(id string) bool {
		uses, _ := catalogue.LicenseUses(id)
		return len(uses) > 0 && !slices.Contains(uses, string(spec.License.Use))
	})
	if len(uses) > 0 && !slices.Contains(uses, string(spec.License.Use)) {
		advice := "it covers only " + strings.Join(uses, ", ")
		if len(fitting) > 0 {
			advice = "accept " + strings.Join(fitting, " or ")
		}
		f.warn(path, fmt.Sprintf("does not cover the use %s: %s", spec.License.Use, advice))
	}
	switch {
	case len(ids) > 0 && !slices.Contains(ids, id):
		if len(fitting) > 0 {
			ids = fitting
		}
		f.warn(path, "does not belong to spec.version: accept one of "+strings.Join(ids, ", "))
	case !known:
		f.warn(path, "is not in the catalogue: check that it belongs to the version and the use")
	}
}

func (f *findings) version(spec *v1beta3.DataPowerServiceSpec, catalogue Catalogue) {
	path := specPath.Child("version")
	_, known := catalogue.Resolve(spec.Version)
	isExact := config.ExactVersion.MatchString(spec.Version)
	channels := catalogue.Channels()
	switch {
	case spec.Version == "":
		f.required(path, "name an exact version such as 10.6.0.1 or one of the channels "+strings.Join(channels, ", "))
	case isExact && !known: // DataPower is released more often than this operator.
		f.warn(path, "is not in the catalogue: check that the version exists")
	case !known && specialBuild.MatchString(spec.Version) && spec.Image != "":
		f.warn(path, "is a special build: the gateways run the image in spec.image")
	case !known && specialBuild.MatchString(spec.Version):
		f.invalid(path, "is a special build, for which there is no public image: name its image in spec.image, or write "+
			specialBuild.FindStringSubmatch(spec.Version)[1])
	case !known:
		f.invalid(path, "must be an exact version such as 10.6.0.1 or one of the channels "+strings.Join(channels, ", "))
	case catalogue.CurrentName(spec.Version) != spec.Version:
		f.warn(path, "is an outdated name: use "+catalogue.CurrentName(spec.Version))
	}
}

// advisories warns about known vulnerabilities. The method is optional, because others implement Catalogue.
func (f *findings) advisories(version string, catalogue Catalogue) {
	if source, ok := catalogue.(interface{ Advisories(version string) []string }); ok {
		for _, advisory := range source.Advisories(version) {
			f.warn(specPath.Child("version"), advisory)
		}
	}
}
