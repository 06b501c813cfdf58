// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASpreadConstraintWithoutASelectorSelectsThePodsOfTheService(t *testing.T) {
	const (
		own    = "labelSelector: {matchLabels: {datapower.ibm.com/service: gw}}"
		others = "labelSelector: {matchLabels: {team: edge}}, matchLabelKeys: [datapower.ibm.com/service]"
	)
	with := func(fields string) string {
		return "topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, " +
			fields + "}]"
	}
	for given, want := range map[string]string{
		"":                    own,
		"labelSelector: null": own,
		"labelSelector: {}":   "labelSelector: {}",
		others:                others,
		"matchLabelKeys: [a]": own + ", matchLabelKeys: [a]",

		"matchLabelKeys: [datapower.ibm.com/service]": own,
	} {
		got := render(t, values(t, minimal, with(given))).at("StatefulSet|spec|template|spec|topologySpreadConstraints")
		assert.JSONEq(t, asJSON(t, values(t, with(want))["topologySpreadConstraints"]), asJSON(t, got), given)
	}
}

func asJSON(t *testing.T, value any) string {
	t.Helper()
	text, err := json.Marshal(value)
	require.NoError(t, err)
	return string(text)
}
