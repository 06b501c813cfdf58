// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
)

// olderVersions are the versions of DataPowerService that need the conversion webhook.
//
// The OLM bundle ships them unserved. Before OLM replaces a CRD, it lists all resources in each version that both CRDs
// serve. That list fails if the webhook is gone, and only an installed operator can bring the webhook back.
var olderVersions = []string{v1beta1.GroupVersion.Version, v1beta2.GroupVersion.Version}

// InstalledByClassicOLM reports whether the classic OLM has installed the operator. That OLM writes a CRD only during
// an installation or upgrade, so the operator can serve further versions. OLM v1 would revert that change.
func InstalledByClassicOLM(getenv func(string) string) bool { return getenv(versionVariable) != "" }

// update writes spec.conversion and the served versions in one patch, if they differ.
func (c *Conversion) update(
	ctx context.Context, crd *apiextensionsv1.CustomResourceDefinition,
	stanza *apiextensionsv1.CustomResourceConversion,
) error {
	next := c.updated(crd, stanza)
	if next == nil {
		return nil
	}
	return c.patch(ctx, next, crd)
}

// updated returns a copy of the CRD with a spec.conversion, and with the versions that can then be served. It returns
// nil if the copy would be equal. It never withdraws a version.
func (c *Conversion) updated(
	crd *apiextensionsv1.CustomResourceDefinition, stanza *apiextensionsv1.CustomResourceConversion,
) *apiextensionsv1.CustomResourceDefinition {
	isWithheld := func(version apiextensionsv1.CustomResourceDefinitionVersion) bool {
		return !version.Served && slices.Contains(olderVersions, version.Name)
	}
	servesMore := c.ServeOlderVersions && usesWebhook(stanza) && slices.ContainsFunc(crd.Spec.Versions, isWithheld)
	if !servesMore && equality.Semantic.DeepEqual(crd.Spec.Conversion, stanza) {
		return nil
	}
	next := crd.DeepCopy()
	next.Spec.Conversion = stanza
	for i, version := range next.Spec.Versions {
		if servesMore && isWithheld(version) {
			next.Spec.Versions[i].Served = true
		}
	}
	return next
}

// usesWebhook reports whether a CRD's spec.conversion names a webhook.
func usesWebhook(stanza *apiextensionsv1.CustomResourceConversion) bool {
	return stanza != nil && stanza.Strategy == apiextensionsv1.WebhookConverter
}
