// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
)

func TestEachMissingPolicyButCORSLeavesAnOpenAPIUnprotected(t *testing.T) {
	for spec, want := range map[string]bool{
		"apiKeyVerification: {enabled: true}":                         true,
		"rateLimit: {enabled: true}, CORS: {enabled: true}":           true,
		"apiType: openapi, basicAuth: {name: login}":                  true,
		"rateLimit: {enabled: false}":                                 false,
		"CORS: {enabled: true}":                                       false,
		"CORS: {enabled: true, allowOrigins: a b}":                    false,
		"CORS: {enabled: true, handlePreflightRequests: {maxAge: 0}}": false,
	} {
		cr := object(t, "spec: {implementation: s, path: /p, "+spec+"}")
		in := status.Input{API: oda.Read(cr), Route: "uid"}
		in.Settings.UnsupportedPolicies = oda.IgnorePolicies
		assert.Equal(t, want, isUnprotected(in), spec)
		in.Settings.UnsupportedPolicies = oda.RefuseAll
		assert.False(t, isUnprotected(in), "closed: %s", spec)
	}
}

func TestUnprotectedAPIsDisplaceNoSeriesOfOtherConditions(t *testing.T) {
	m, err := NewMetrics(prometheus.NewRegistry())
	require.NoError(t, err)
	count := func(condition string) int {
		text, err := testutil.CollectAndFormat(m, expfmt.TypeTextPlain, "datapower_operator_exposed_api_failing")
		require.NoError(t, err)
		return strings.Count(string(text), `condition="`+condition+`"`)
	}
	for i := range maxFailingSeries + 1 {
		key := oda.Key{Kind: "ExposedAPI", Namespace: "ns", Name: fmt.Sprint("api", i)}
		m.setUnprotected(key, true)
		m.setConditions(key, []metav1.Condition{{Type: oda.ConditionReady, Status: metav1.ConditionFalse}})
	}
	assert.Equal(t, maxFailingSeries, count(oda.ConditionReady))
	assert.Equal(t, maxFailingSeries, count(oda.ConditionPoliciesEnforced))

	for key := range m.conditions {
		m.setConditions(key, nil)
	}
	assert.Empty(t, m.unprotected, "a deleted API is forgotten")
}
