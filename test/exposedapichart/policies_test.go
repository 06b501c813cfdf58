// SPDX-License-Identifier: Apache-2.0

package exposedapichart_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// ruleWithDefaults returns a function that renders an API with the operator's values, and returns the API's own rule.
func ruleWithDefaults(t *testing.T) func(require.TestingT, string) map[string]any {
	b, services := newBench(t), fake.NewClientBuilder().Build()
	settings, err := b.settings(nil)
	require.NoError(t, err)
	return func(r require.TestingT, fields string) map[string]any {
		cr := api1(t, fields)
		preview := exposedapi.NewPreview(services, map[string]config.APISettings{oda.KindExposedAPI: settings})
		preview.Add(cr)
		values, err := preview.Values(t.Context(), cr)
		require.NoError(r, err)
		objects, err := b.render(cr, served, values)
		require.NoError(r, err, fields)
		rules, _, _ := unstructured.NestedSlice(objects[0].Object, "spec", "http")
		return rules[0].(map[string]any)
	}
}

func TestTheRuleOfAClosedAPIHasOnlyItsPathAnd503(t *testing.T) {
	ruleOf := ruleWithDefaults(t)
	open := ruleOf(t, "rateLimit: {enabled: true}")
	assert.Contains(t, open, "route")
	assert.Equal(t, map[string]any{"match": open["match"], "directResponse": map[string]any{"status": int64(503)}},
		ruleOf(t, "apiKeyVerification: {enabled: true}, CORS: {enabled: true}"))
}

func TestNoCORSPolicyCostsAnAPIItsRoute(t *testing.T) {
	ruleOf := ruleWithDefaults(t)
	assert.Contains(t, ruleOf(t, "CORS: {enabled: true}"), "corsPolicy")
	assert.NotContains(t, ruleOf(t, "CORS: text"), "corsPolicy")
	rapid.Check(t, func(t *rapid.T) {
		var faults int
		draw := func(usable, unusable []string) string {
			if rapid.IntRange(0, 5).Draw(t, "fault") < 5 {
				return rapid.SampledFrom(usable).Draw(t, "usable")
			}
			faults++
			return rapid.SampledFrom(unusable).Draw(t, "unusable")
		}
		origins := draw([]string{"'https://a.com'", "['https://*.a.com']"},
			[]string{"''", "[]", "' , '", "'https://*'", "5", "{a: b}", "'*'", "null"})
		cors := fmt.Sprintf("CORS: {enabled: %s, allowCredentials: %s, allowOrigins: %s, "+
			"handlePreflightRequests: {allowMethods: %s, allowHeaders: %s, maxAge: %s}}",
			draw([]string{"true"}, []string{"'false'", "1"}), draw([]string{"true"}, []string{"'no'"}), origins,
			draw([]string{"null", "''", "[GET]", "'PUT, GET'", "'*'"}, []string{"get", "7"}),
			draw([]string{"null", "'*'", "'X-A, B'"}, []string{"'a b'", "true"}),
			draw([]string{"null", "0", "60", "'60'"}, []string{"-1", "long", "[]"}))
		rule := ruleOf(t, cors)
		require.Contains(t, rule, "route", cors)
		require.Equal(t, faults == 0, rule["corsPolicy"] != nil, cors)
	})
}
