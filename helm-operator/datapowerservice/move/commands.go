// SPDX-License-Identifier: Apache-2.0

package move

import (
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf16"
)

const belongsInGit = "Make the same change in Git, so that your files describe the service."

// target returns the name and the namespace flag for a command.
func (m *Move) target() string { return m.service.Name + " -n " + m.service.Namespace }

// patchCommand returns the command that merges fields into the spec.
func (m *Move) patchCommand(fields any) string {
	return fmt.Sprintf(`kubectl patch dp %s --type=merge -p '{"spec":%s}'`, m.target(), pasteableJSON(fields))
}

// pasteableJSON encodes a tenant's texts so that a terminal shows them, and a shell's single quotes hold them.
func pasteableJSON(texts any) string {
	encoded, _ := json.Marshal(texts) // Maps and strings always have an encoding.
	var out strings.Builder
	for _, unit := range utf16.Encode([]rune(string(encoded))) {
		if isPlain := unit >= ' ' && unit <= '~' && unit != '\''; isPlain {
			out.WriteRune(rune(unit))
		} else {
			fmt.Fprintf(&out, `\u%04x`, unit)
		}
	}
	return out.String()
}
