// SPDX-License-Identifier: Apache-2.0

package command

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestCommands(t *testing.T) {
	assert.Equal(t, []Command{
		{Line: 1, Words: []Word{{"top", 0, 3, false}}},
		{Line: 1, Words: []Word{{"co", 5, 7, false}}},
		{Line: 3, Indented: true, Words: []Word{{"a", 17, 18, false}, {`;"\d`, 19, 26, true}, {"", 27, 29, true}}},
		{Line: 4, Unclosed: true, Words: []Word{{"b", 30, 31, false}, {`c\`, 32, 35, true}}},
	}, slices.Collect(All("top; co;\n# \"x;y\n\t"+`a ";\"\d" ""`+"\nb \"c\\")))
}

func FuzzCommands(f *testing.F) {
	for _, text := range shapes.Awkward {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		end := 0
		for c := range All(text) {
			for _, word := range c.Words {
				require.LessOrEqual(t, end, word.Start)
				require.Less(t, word.Start, word.End)
				require.NotContains(t, text[word.Start:word.End], "\n")
				end = word.End
			}
		}
		if value, err := textfile.SecretValue([]byte(text)); err == nil {
			commands := slices.Collect(All("password " + Quote(value)))
			require.Len(t, commands, 1)
			require.Len(t, commands[0].Words, 2)
			require.Equal(t, value, commands[0].Word(1))
		}
	})
}
