package datapowerservice

import (
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/places"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/rollouts"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
)

// newStager returns a stager that can predict. To save records, it also needs its Writer.
func newStager(site *config.Service, cached, live client.Reader) rollouts.Stager {
	return rollouts.Stager{
		Cached: cached, Live: live, Services: services{config: site}, Places: places.New(cached, site),
		Site:       datapower.ShortHash(fmt.Sprint(fieldclass.PodFields(site.Values))),
		SiteFields: rolloutrecord.SiteFieldsOf(site.Values),
	}
}

// services implements [rollouts.Services] with the operator's configuration.
type services struct{ config *config.Service }

// Effective returns the service with its effective spec.
func (s services) Effective(cr *unstructured.Unstructured) (*v1beta3.DataPowerService, error) {
	svc, err := s.config.Decode(cr)
	switch {
	case errors.Is(err, config.ErrUnreadable):
		return nil, &kind.BlockedError{Reason: datapower.ReasonInvalidResource, Message: err.Error()}
	case err != nil:
		return nil, &kind.BlockedError{Reason: datapower.ReasonValuesError, Message: err.Error()}
	}
	return svc, nil
}

// IsLicensed is also true if the catalogue knows no licence of the version.
func (s services) IsLicensed(spec *v1beta3.DataPowerServiceSpec, firmware string) bool {
	asked, _ := s.config.Catalogue.Resolve(spec.Version)
	if asked != firmware && s.config.Catalogue.NamesOtherEdition(spec) {
		return false
	}
	licenses := s.config.Catalogue.LicensesOf(spec.Version)
	return len(licenses) == 0 || slices.Contains(licenses, spec.License.License)
}
