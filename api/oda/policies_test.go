// SPDX-License-Identifier: Apache-2.0

package oda_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func TestWhichPoliciesCloseAnAPI(t *testing.T) {
	type closes struct{ byDefault, withRefuse bool }
	always, onRequest, never := closes{true, true}, closes{false, true}, closes{}
	for spec, want := range map[string]closes{
		"apiKeyVerification: {enabled: true}":                    always,
		"apiKeyVerification: {enabled: 'yes'}":                   always,
		"apiKeyVerification: true":                               always,
		"template: x":                                            always,
		"apiType: openapi, basicAuth: {username: {}}":            always,
		"rateLimit: {enabled: true}":                             onRequest,
		"quota: {limit: '5'}":                                    onRequest,
		"OASValidation: {requestEnabled: true}":                  onRequest,
		"OASValidation: {responseEnabled: true}":                 onRequest,
		"CORS: {enabled: true}":                                  never,
		"apiKeyVerification: {enabled: false, location: header}": never,
		"template: '', basicAuth: {}, quota: {limit: ''}":        never,
		"apiType: openmetrics, basicAuth: {username: {}}":        never,
		"apitype: prometheus, basicAuth: {username: {}}":         never,
		"template: x, segment: securityFunction":                 never,
		"template: x, implementation: <external>":                never,
	} {
		cr := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte("spec: {"+spec+"}"), &cr.Object))
		isClosed := func(mode oda.PolicyMode) bool {
			s := oda.Settings{UnsupportedPolicies: mode, InternalSegments: []string{oda.SegmentSecurity}}
			return s.Closes(oda.Read(cr))
		}
		assert.Equal(t, want, closes{isClosed(oda.RefuseAccessControl), isClosed(oda.RefuseAll)}, spec)
		assert.False(t, isClosed(oda.IgnorePolicies), spec)
	}
}
