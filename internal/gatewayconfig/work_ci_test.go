// SPDX-License-Identifier: Apache-2.0

//go:build slow

package gatewayconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestEachLimitIsRefusedOnceWithItsPlaceAndARemedy(t *testing.T) {
	for name, want := range map[string]string{
		"carriage-returns":      `^ConfigMap input-\d+, key shop.cfg: exceeds the limit of 48 MiB of commands for one `,
		"long-objects":          `key shop.cfg: exceeds the limit of 2000000 commands for one service: remove some`,
		"long-commands":         `exceeds the limit of 5000000 words of commands`,
		"open-conditions":       `key shop.cfg, line \d+: exceeds the limit of 100000 handlers, policies`,
		"long-passwords":        `^Secret users, key password: exceeds the limit of 64 KiB of users' passwords`,
		"long-password-aliases": `^Secret alias, key password: exceeds the limit of 8 MiB of passwords`,
	} {
		shape := shapeNamed(t, name)
		errors := Assemble(inputOf(t, shape.Build(shape.Largest*11/10))).Findings.Errors()
		require.Len(t, errors, 1, name)
		assert.Equal(t, finding.Limit, errors[0].Rule)
		assert.Regexp(t, want, errors[0].String())
	}
}

// A share changes whether there is a result, but never the result.
func TestAShareGivesTheWholeResultOrNone(t *testing.T) {
	outcomes := map[bool]int{}
	for _, shape := range shapes.All() {
		in := inputOf(t, shape.Build(shape.Small))
		whole := Assemble(in)
		for _, in.Share = range []int{0, 64, 1000} {
			result, err := AssembleContext(t.Context(), in)
			outcomes[err == nil]++
			if err != nil {
				require.ErrorIs(t, err, ErrShareExceeded, shape.Name)
				require.NotZero(t, in.Share)
			} else {
				require.Equal(t, whole, result, shape.Name)
			}
		}
	}
	assert.Len(t, outcomes, 2, "the shapes must show both outcomes")
}
