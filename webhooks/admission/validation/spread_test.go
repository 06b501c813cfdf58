// SPDX-License-Identifier: Apache-2.0

package validation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// The rules that the chart repeats have their examples in test/lib/specrules.
func TestAnInvalidPartOfASpreadConstraintIsNamedWithoutItsValue(t *testing.T) {
	const selector = "labelSelector: {matchExpressions: [{key: a, operator: "
	for fields, want := range map[string]string{
		"minDomains: 0":                             "minDomains",
		"nodeAffinityPolicy: hush":                  "nodeAffinityPolicy",
		"nodeTaintsPolicy: hush":                    "nodeTaintsPolicy",
		"matchLabelKeys: [hush!]":                   "matchLabelKeys[0]",
		"matchLabelKeys: ['']":                      "matchLabelKeys[0]",
		"labelSelector: {matchLabels: {a: hush!}}":  "labelSelector.matchLabels",
		selector + "hush}]}":                        "labelSelector.matchExpressions[0].operator",
		selector + "Exists}]}, matchLabelKeys: [a]": "matchLabelKeys[0]",
	} {
		spec := "topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, " +
			fields + "}]"
		errs, _ := validation.Service(service(t, spec), nil, smallCatalogue{})
		require.Len(t, errs, 1, fields)
		assert.Equal(t, "spec.topologySpreadConstraints[0]."+want, errs[0].Field)
		assert.NotContains(t, errs[0].Error(), "hush")
	}
}

func TestANodePortOutsideOfTheDefaultRangeOnlyGetsAWarning(t *testing.T) {
	svc := service(t, "expose: {type: NodePort, ports: [{name: a, port: 80, nodePort: 29999}, "+
		"{name: b, port: 81, nodePort: 30000}, {name: c, port: 82, nodePort: 32767}]}")
	errs, warnings := validation.Service(svc, nil, smallCatalogue{})
	assert.Empty(t, errs)
	require.Len(t, warnings, 1)
	assert.Contains(t, warnings[0], "spec.expose.ports[0].nodePort is outside of the default range")
}
