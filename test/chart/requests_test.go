// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheNetworkPolicyAdmitsTheRequestsOfTheGateOnlyFromTheOperator(t *testing.T) {
	const (
		restricted = "networkPolicy: {mode: Restricted}"
		requests   = "rolloutGate: {requests: [{name: a, port: 8080}, {name: b, port: 8443}, {name: c, port: 8080}]}"
		rules      = "NetworkPolicy|spec|ingress"
	)
	without := render(t, values(t, minimal, restricted, "rolloutGate: {}"))
	assert.Equal(t, render(t, values(t, minimal, restricted)).at(rules), without.at(rules))

	with := render(t, values(t, minimal, restricted, requests, `operator: {namespace: "123"}`))
	assert.Len(t, with.at(rules), 3)
	assert.Equal(t, map[string]any{
		"from": []any{map[string]any{
			"namespaceSelector": map[string]any{"matchLabels": map[string]any{"kubernetes.io/metadata.name": "123"}},
			"podSelector": map[string]any{
				"matchLabels": map[string]any{"app.kubernetes.io/name": "datapower-operator"},
			},
		}},
		"ports": []any{map[string]any{"port": int64(8080)}, map[string]any{"port": int64(8443)}},
	}, with.at(rules+"|2"))
	assert.Equal(t, without.at("StatefulSet"), with.at("StatefulSet"), "requests restart no gateway")

	unknown := render(t, values(t, minimal, restricted, requests))
	assert.Equal(t, map[string]any{}, unknown.at(rules+"|2|from|0|namespaceSelector"))
}
