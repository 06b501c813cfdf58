// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAWarningIsPrintedOnceUnlessTheContextHidesIt(t *testing.T) {
	const warningCode = 299
	var out strings.Builder
	printer := newWarningPrinter(&out)
	printer.HandleWarningHeaderWithContext(WithoutWarnings(t.Context()), warningCode, "", "hidden")
	printer.HandleWarningHeaderWithContext(t.Context(), warningCode, "", "shown")
	printer.HandleWarningHeaderWithContext(t.Context(), warningCode, "", "shown")
	assert.Equal(t, "Warning: shown\n", out.String())
}
