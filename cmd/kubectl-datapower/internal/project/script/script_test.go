// SPDX-License-Identifier: Apache-2.0

package script

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestExecutedFilesAreInlinedOnce(t *testing.T) {
	files := map[string]string{
		"a.cfg": "include-config b\n  config-url \"config://b.cfg\"\nexit\nexec config:///b.cfg\n" +
			"%if% isfile config:///sub/c.cfg\nfirst; exec config:///sub/c.cfg; last\n%endif%\nexec config:///absent.cfg\n",
		"b.cfg": "\ufeffin b\r\nexec config:///a.cfg", "sub/c.cfg": "in c", "old.cfg": "in old",
	}
	text, unused, err := Inline("a.cfg", []string{"a.cfg", "b.cfg", "old.cfg", "sub/c.cfg"},
		func(name string) ([]byte, error) { return []byte(files[name]), nil })
	require.NoError(t, err)
	assert.Equal(t, []string{"config:///old.cfg"}, unused)
	s := Parse(strings.ReplaceAll(text, Enter, ""))
	var commands []string
	for i := range s.Commands {
		commands = append(commands, s.Text(i, i))
	}
	assert.Equal(t, []string{"in b", "first", "in c", "last", "exec config:///absent.cfg"}, commands)
}

func TestAFileIsSplitBetweenObjects(t *testing.T) {
	const crypto, condition = "crypto\n\nssl-client a\n  reset\nexit\n\nssl-client b\n  reset\nexit\nexit\n", "%if% available \"mpgw\"\n"
	objects := []string{crypto}
	for i := range 20 {
		objects = append(objects, fmt.Sprintf("mpgw \"%d\"\n  reset\nexit\n", i))
	}
	text := Enter + "\nacl a\nexit\n" + crypto + condition + strings.Join(objects[1:], "\n") + "%endif%\n"
	for size := 110; size < len(text); size++ {
		parts := Split(text, size)
		for _, part := range parts {
			require.LessOrEqual(t, len(part), size)
			require.True(t, strings.HasPrefix(part, Enter))
			require.Equal(t, strings.Contains(part, "\nmpgw"), strings.Contains(part, condition), part)
			require.Equal(t, strings.Count(part, "%if%"), strings.Count(part, "%endif%"), part)
		}
		for _, object := range objects {
			require.Equal(t, 1, strings.Count(strings.Join(parts, "|"), object))
		}
	}
}
