// SPDX-License-Identifier: Apache-2.0

package headroom

import (
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReservationsAddUpAndEndInAnyOrder(t *testing.T) {
	const mib = 1 << 20
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(400 * mib))
	first, second := Reserve(100*mib), Reserve(1000*mib)
	assert.EqualValues(t, 150*mib, Limit())
	first()
	second()
	assert.EqualValues(t, 400*mib, Limit())
}
