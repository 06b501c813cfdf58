// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Package specrules has the rules that the CRD or the webhook checks too.
func TestWhatTheTemplatesRefuse(t *testing.T) {
	for name, c := range map[string]struct{ values, message string }{
		"no version": {`version: null`, `spec.version: ""`},
		"a budget that lets no pod go": {"replicas: 3\npodDisruptionBudget: {maxUnavailable: 0}",
			"podDisruptionBudget.maxUnavailable: 0 would block every drain of a node"},
		"an unknown network policy": {`networkPolicy: {mode: Strict}`, `networkPolicy.mode: "Strict" is none of None, AllowAll and Restricted`},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Contains(t, renderError(t, values(t, minimal, c.values)), c.message)
		})
	}
}

func TestWhatTheSchemaRefuses(t *testing.T) {
	for name, c := range map[string]struct{ values, place string }{
		"a misspelt key":                  {`replica: 2`, "'replica'"},
		"a misspelt key of a chart value": {`networkPolicy: {mod: AllowAll}`, "'mod'"},
		"a misspelt key deep in the spec": {`domains: [{name: a, dpApp: {configs: []}}]`, "'configs'"},
		"an unknown edition":              {`license: {accept: true, license: L-EYGU-PVGRBC, use: free}`, "/license/use"},
		"a licence without its parts":     {`license: {accept: true}`, "/license"},
		"a number of pods in words":       {`replicas: two`, "/replicas"},
		"a negative number of pods":       {`replicas: -1`, "/replicas"},
		"a storage type of fancy":         {`storage: [{path: /a, type: magic}]`, "/storage/0/type"},
		"a port that is too large":        {`healthCheck: {probe: {port: 70000}}`, "/healthCheck/probe/port"},
		"a Service without ports":         {`expose: {type: NodePort}`, "/expose"},
		"a user without a password":       {`users: [{name: a, accessLevel: privileged}]`, "/users/0"},
	} {
		t.Run(name, func(t *testing.T) {
			message := renderError(t, values(t, minimal, c.values))
			require.Contains(t, message, "values don't meet the specifications of the schema")
			assert.Contains(t, message, c.place)
		})
	}
}
