// SPDX-License-Identifier: Apache-2.0

package rejection

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLinesThatDifferOnlyInTheirTimeAreCounted(t *testing.T) {
	assert.Equal(t, []string{"start\n", "20260102T120000.000Z error\n", "(2 times)\n", "end"},
		foldRepeats([]string{"start\n", "20260102T120000.000Z error\n", "20260102T120002.000Z error\n", "end"}))
}
