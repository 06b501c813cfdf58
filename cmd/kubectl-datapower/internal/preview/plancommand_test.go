// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALongCauseKeepsWholeWordsAndSaysWhereTheRestIs(t *testing.T) {
	const mark = "[... -o json has the whole text ...]"
	for count := range 100 {
		for _, word := range []string{"Secret", "größe", strings.Repeat("x", 300)} {
			words := strings.Fields("first " + strings.Repeat(word+" ", count) + "last")
			var r row
			r.Cause = strings.Join(words, " ")
			start, end, isCut := strings.Cut(r.causes(), mark)
			assert.Equal(t, len(r.Cause) > maxCause, isCut)
			assert.LessOrEqual(t, len(start+end), maxCause)
			assert.Regexp(t, "^first .*last$", start+end)
			assert.Subset(t, words, strings.Fields(start+end))
		}
	}
}

func TestALongCauseKeepsWholeFindings(t *testing.T) {
	for padding := range 30 {
		finding := "spec.domains[0]: the ConfigMap a" + strings.Repeat("x", padding) + " does not exist"
		var r row
		r.Cause = strings.Repeat(finding+"; ", 9) + finding
		rest := strings.ReplaceAll(r.causes(), finding, "")
		assert.Equal(t, "[... -o json has the whole text ...]", strings.Trim(rest, "; "))
	}
}
