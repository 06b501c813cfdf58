// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnExplanationHasItsReasonOnceAndNoEmptyPart(t *testing.T) {
	assert.Equal(t, "Starting: gw-1 boots", Explain("Starting", "gw-1 boots"))
	assert.Equal(t, "Starting: gw-1 boots", Explain("Starting", "Starting: gw-1 boots"))
	assert.Equal(t, "Starting", Explain("Starting", ""))
}
