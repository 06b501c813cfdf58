// SPDX-License-Identifier: Apache-2.0

package defaults_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

func TestDefaultResourcesAreRejectedOnlyForKeysThatTheAdministratorHasSet(t *testing.T) {
	for resources, want := range map[string]struct{ limit, rejected string }{
		"{requests: {cpu: 100m, memory: 2Gi}}":          {limit: "500m"},
		"{requests: {cpu: 0.25}, limits: {cpu: null}}":  {limit: "500m"},
		"{requests: {cpu: 100m}, limits: {cpu: '2'}}":   {limit: "2"},
		"{requests: {cpu: 500m}}":                       {},
		"{requests: {cpu: 50m}}":                        {limit: "500m", rejected: "requests.cpu"},
		"{requests: {cpu: 100m}, limits: {cpu: '0.2'}}": {limit: "0.2", rejected: "limits.cpu"},
	} {
		t.Run(resources, func(t *testing.T) {
			values := "defaults: {resources: {nonproduction: " + resources + "}}"
			loaded, err := config.LoadWith("../../../watches.yaml", func(string) string { return "" },
				config.ChartValues{config.ServiceValuesKey: values})
			require.NoError(t, err)
			limit, _, _ := unstructured.NestedString(loaded.Service.Values,
				"defaults", "resources", "nonproduction", "limits", "cpu")
			assert.Equal(t, want.limit, limit, "the chart and the webhook both read this value")

			err = defaults.Validate(loaded.Service)
			if want.rejected == "" {
				assert.NoError(t, err)
				return
			}
			require.Error(t, err)
			for _, key := range []string{"requests.cpu", "limits.cpu"} {
				assert.Equal(t, key == want.rejected, strings.Contains(err.Error(), "spec.resources."+key), err)
			}
		})
	}
}

func TestASmallCPURequestGetsAValidLimitUnderAnyDefaultLimit(t *testing.T) {
	for defaultLimit, want := range map[string]string{"null": "500m", "200m": "500m", "700m": "700m"} {
		values := parse(t, `defaults: {resources: {production: {limits: {cpu: `+defaultLimit+`}}}}`)
		site, err := defaults.FromValues(values)
		require.NoError(t, err)
		stored := service(t, "v1beta3", `{`+license+`, resources: {requests: {cpu: 200m}}}`)
		edited := service(t, "v1beta3", `{`+license+`, resources: {requests: {cpu: 100m}}}`)
		require.NoError(t, defaults.Update(edited, stored, site))
		limit, _, _ := unstructured.NestedString(edited, "spec", "resources", "limits", "cpu")
		assert.Equal(t, want, limit, defaultLimit)
	}
}
