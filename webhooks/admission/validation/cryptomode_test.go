// SPDX-License-Identifier: Apache-2.0

package validation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

func TestAStoredServiceWithFIPSModeGetsOnlyAWarningAndOnlyWithIBMsImage(t *testing.T) {
	for spec, want := range map[string][]string{
		"cryptoMode: fips-140-3-l1": {
			"spec.cryptoMode probably has no effect: the service is not Ready while a gateway reports another mode",
		},
		"{cryptoMode: fips-140-3-l1, image: example.com/fips:1}": nil,
		"cryptoMode: permissive":                                 nil,
	} {
		errors, warnings := validation.Stored(service(t, spec), smallCatalogue{})
		assert.Empty(t, texts(errors), spec)
		assert.Equal(t, want, warnings, spec)
	}
}

func TestANewServiceWithFIPSModeNeedsAnImage(t *testing.T) {
	assert.Len(t, validation.CryptoMode(service(t, "cryptoMode: fips-140-3-l1"), nil), 1)
	assert.Empty(t, validation.CryptoMode(service(t, "{cryptoMode: fips-140-3-l1, image: example.com/fips:1}"), nil))
}
