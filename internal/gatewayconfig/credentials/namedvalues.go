// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

var (
	// pairLike matches the commands that may set a header, parameter or variable, also in later firmware.
	pairLike = regexp.MustCompile(`^[a-z\d-]*(header|param|variable|property)[a-z\d-]*$`)
	// namedElement matches the start of an element of an export that has such a value, and the value.
	namedElement = regexp.MustCompile(`(<(?:` + strings.Join(slices.Sorted(maps.Keys(namedBy)), "|") +
		`)(?:\s(?:[^<>]*[^<>/])?)?>)(?:<!\[CDATA\[(?s:.*?)\]\]>|[^<]+)`)
)

// WithoutNamedValues replaces the value of each header, parameter and variable in commands and in exported objects,
// whatever its name. The names stay.
func WithoutNamedValues(text, with string) string {
	var out strings.Builder
	out.Grow(len(text))
	for line := range strings.Lines(text) {
		start := len(line) - len(strings.TrimLeft(command.WithPlainSpaces(line), "# \t")) // Comments have commands too.
		out.WriteString(line[:start])
		out.WriteString(Replace(line[start:], namedValuesIn(line[start:]), with))
	}
	return namedElement.ReplaceAllString(out.String(), "${1}"+with)
}

func namedValuesIn(line string) (found []Value) {
	for c := range command.All(command.WithPlainSpaces(line)) {
		for _, word := range c.Words[firstValueOf(c):] {
			if word.Text != "" {
				found = append(found, Value{Start: word.Start, End: word.End, Argument: true})
			}
		}
	}
	return found
}

// firstValueOf returns the position from which on the arguments may be the value of a header, parameter or variable.
// It returns the number of words if a command has no such value.
func firstValueOf(c command.Command) int {
	name := strings.ToLower(c.Word(0))
	last := len(c.Words) - 1
	switch {
	case name == "value" || name == "default-value":
		return 1
	case last < 2:
	case name == "modify":
		return last
	case pairs[name] > 0 || pairLike.MatchString(name):
		return min(cmp.Or(pairs[name], 1)+1, last)
	}
	return len(c.Words)
}
