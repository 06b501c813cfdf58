//go:build slow

package helmoperator_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// The API server sets defaults for a rolling update, and refuses them beside every other strategy.
func TestAStrategyChangesInBothDirections(t *testing.T) {
	t.Parallel()
	s := deploy(t, "strategy")
	assert.NotEmpty(t, s.Field("deployment/app", ".spec.strategy.rollingUpdate"))
	for _, strategy := range []string{"Recreate", "RollingUpdate", "Recreate"} {
		change(s, `{"strategy":"`+strategy+`"}`)
		assert.Equal(t, strategy, s.Field("deployment/app", ".spec.strategy.type"))
	}
	assert.Empty(t, s.Field("deployment/app", ".spec.strategy.rollingUpdate"))
}
