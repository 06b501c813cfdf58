// SPDX-License-Identifier: Apache-2.0

//go:build slow

package script

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
)

func TestAScriptPastALimitIsSkipped(t *testing.T) {
	const deep = 100_000
	reader := newReader(t)
	for _, text := range []string{
		strings.Repeat(" ", 1<<20+1), "var " + strings.Repeat("[", deep), strings.Repeat("if (a) ", deep) + ";",
		"a" + strings.Repeat(".a", deep), strings.Repeat("a:", 9000) + ";",
	} {
		result := syntax.Read(syntax.Script, []byte(text), math.MaxInt, reader.Read)
		assert.NotEmpty(t, result.Skipped, "%.30s", text)
		assert.Zero(t, result.Mistake, "%.30s", text)
	}
}
