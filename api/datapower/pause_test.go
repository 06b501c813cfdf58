// SPDX-License-Identifier: Apache-2.0

package datapower_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestAnExpirationCountsOnlyWithAValidDuration(t *testing.T) {
	const end = "2026-01-02T03:04:05Z"
	for value, want := range map[string]datapower.Pause{
		"true":  {Indefinite: true},
		"false": {},
		"1m":    {Duration: time.Minute, Expiration: end},
		"59s":   {Invalid: true},
		"yes":   {Invalid: true},
		"":      {Invalid: true},
	} {
		annotations := map[string]string{datapower.PauseAnnotation: value}
		assert.Equal(t, value == "true", datapower.PauseOf(annotations).Active(), "%q without an expiration", value)
		annotations[datapower.PauseExpirationAnnotation] = end
		assert.Equal(t, want, datapower.PauseOf(annotations), value)
		assert.Equal(t, value == "true" || value == "1m", want.Active(), value)
	}
	assert.Zero(t, datapower.PauseOf(map[string]string{datapower.PauseExpirationAnnotation: end}))
}
