// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALicenceMustBeAccepted(t *testing.T) {
	for name, license := range map[string]string{
		"not accepted": `license: {accept: false, license: L-EYGU-PVGRBC, use: nonproduction}`,
		"absent":       `license: null`,
	} {
		t.Run(name, func(t *testing.T) {
			assert.Contains(t, renderError(t, values(t, minimal, license)), "spec.license.accept: ")
		})
	}
	accepted := render(t, values(t, minimal))
	assert.Equal(t, "true", accepted.at(gateway+"env|name=DATAPOWER_ACCEPT_LICENSE|value"))
	assert.Equal(t, "true", accepted.at(gateway+"env|name=DATAPOWER_LICENSE_ACCEPT|value"))
}

func TestIgnoredFieldsChangeNothingAndAreNamedInTheNotes(t *testing.T) {
	for field, text := range map[string]string{
		"spec.createServiceBinding":   `createServiceBinding: always`,
		"spec.readOnlyRootFilesystem": `readOnlyRootFilesystem: true`,
		"spec.odTracing": `odTracing: {enabled: true, imageAgent: a, imageCollector: c, imagePullPolicy: Always,
  odTracingDataHostname: d, odTracingRegistrationHostname: r}`,
		"spec.jaegerTracing":         `jaegerTracing: {jaegerCollectorEndpoint: e}`,
		"spec.storage[0].volumeMode": `storage: [{path: /a, type: ephemeral, volumeMode: Block}]`,
	} {
		t.Run(field, func(t *testing.T) {
			without := render(t, values(t, minimal, strings.ReplaceAll(text, ", volumeMode: Block", "")))
			if !strings.Contains(field, "storage") {
				without = render(t, values(t, minimal))
			}
			with := render(t, values(t, minimal, text))
			assert.Equal(t, without.text(), with.text())
			assert.Contains(t, with.notes, "WARNING: "+field+" is accepted and ignored.")
			assert.NotContains(t, without.notes, "ignored")
		})
	}
}

func TestNullIsTheSameAsAbsent(t *testing.T) {
	var everything strings.Builder
	for name := range specSchema(t).Properties {
		if name != "license" && name != "version" && name != "users" {
			everything.WriteString(name + ": null\n")
		}
	}
	m := render(t, values(t, minimal, everything.String()))
	assert.Nil(t, m.at("StatefulSet|spec|replicas"), "Kubernetes' own default is 1 too")
	assert.Equal(t, "cp.icr.io/cp/datapower/datapower-nonprod:10.6.0.1", m.at(gateway+"image"))
	assert.Equal(t, "4Gi", m.at(gateway+"resources|requests|memory"))
}
