// SPDX-License-Identifier: Apache-2.0

package validation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

func TestFIPSModeGetsOnlyAWarningAndOnlyWithIBMsImage(t *testing.T) {
	for spec, want := range map[string][]string{
		"cryptoMode: fips-140-3-l1": {
			"spec.cryptoMode probably has no effect: the service is not Ready while a gateway reports another mode",
		},
		"{cryptoMode: fips-140-3-l1, image: example.com/fips:1}": nil,
		"cryptoMode: permissive":                                 nil,
	} {
		errors, warnings := validation.Service(service(t, spec), nil, smallCatalogue{})
		assert.Empty(t, texts(errors), spec)
		assert.Equal(t, want, warnings, spec)
	}
}
