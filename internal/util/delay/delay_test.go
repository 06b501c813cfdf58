// SPDX-License-Identifier: Apache-2.0

package delay_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

func TestADelayOfZeroMeansNever(t *testing.T) {
	assert.Zero(t, delay.Soonest(0, 0))
	assert.Equal(t, time.Second, delay.Soonest(0, time.Minute, 0, time.Second, time.Hour, 0))
}
