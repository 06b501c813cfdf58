// SPDX-License-Identifier: Apache-2.0

package install

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

var (
	byWebhook  = &apiextensionsv1.CustomResourceConversion{Strategy: apiextensionsv1.WebhookConverter}
	byRenaming = &apiextensionsv1.CustomResourceConversion{Strategy: apiextensionsv1.NoneConverter}
)

// crdOfTheBundle returns the CRD as OLM writes it, with a further version that the webhook cannot convert.
func crdOfTheBundle() *apiextensionsv1.CustomResourceDefinition {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	crd.Name = CRDName
	crd.Spec.Conversion = byRenaming
	crd.Spec.Versions = []apiextensionsv1.CustomResourceDefinitionVersion{
		{Name: "v1beta1"}, {Name: "v1beta2"}, {Name: "v1beta3", Served: true, Storage: true}, {Name: "v2"},
	}
	return crd
}

func servedBy(crd *apiextensionsv1.CustomResourceDefinition) []string {
	var names []string
	for _, version := range crd.Spec.Versions {
		if version.Served {
			names = append(names, version.Name)
		}
	}
	return names
}

func TestTheOlderVersionsAreServedOnlyWithAWebhookAndNeverWithdrawn(t *testing.T) {
	all := []string{"v1beta1", "v1beta2", "v1beta3"}
	classic, other := &Conversion{ServeOlderVersions: true}, &Conversion{}
	shipped := crdOfTheBundle()
	assert.Nil(t, classic.updated(shipped, byRenaming), "without a webhook, the API server would drop fields")

	served := classic.updated(shipped, byWebhook)
	require.NotNil(t, served)
	assert.Equal(t, all, servedBy(served))
	assert.Equal(t, byWebhook, served.Spec.Conversion)
	assert.Equal(t, crdOfTheBundle(), shipped, "the observed CRD is the base of the patch")
	assert.Nil(t, classic.updated(served, byWebhook), "nothing is written twice")
	assert.Nil(t, other.updated(served, byWebhook), "no operator withdraws a version")

	converting := other.updated(shipped, byWebhook)
	require.NotNil(t, converting)
	assert.Equal(t, []string{"v1beta3"}, servedBy(converting), "OLM v1 would revert more")
	assert.Equal(t, served, classic.updated(converting, byWebhook), "another operator has set the webhook first")
}
