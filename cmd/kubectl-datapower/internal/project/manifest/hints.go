// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

// hintAt names a character that may have caused a syntax error, because the YAML parser does not. It returns "" if
// there is none. The parser often reports the line before or after the cause.
func hintAt(text string, errorLine int) string {
	number := 0
	for line := range strings.Lines(text) {
		number++
		content := strings.TrimLeft(line, " ")
		isNear := errorLine-1 <= number && number <= errorLine+2
		switch space := command.UnusualSpace(line); {
		case strings.HasPrefix(line, "```"):
			return fmt.Sprintf("; line %d is a Markdown fence: remove it", number)
		case isNear && strings.HasPrefix(content, "\t"):
			return fmt.Sprintf("; line %d is indented with a tab: use spaces", number)
		case space != 0 && (isNear || strings.HasPrefix(content, string(space))):
			return fmt.Sprintf("; line %d has the invisible character %U: use plain spaces", number, space)
		}
	}
	return ""
}
