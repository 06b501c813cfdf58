package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheTableComparesWithTheBareClientAndWithAnEarlierCommit(t *testing.T) {
	var out strings.Builder
	require.NoError(t, printTable(&out, 7, []column{
		{subject{program: ours}, []figure{{"wall", 3}, {"edit", 10}}},
		{subject{program: bare}, []figure{{"wall", 2}}},
		{subject{program: ours, commit: "v1"}, []figure{{"wall", 6}, {"edit", 40}}},
	}))
	assert.Equal(t, `| N = 7 | ours | bare | ours@v1 | ours / bare | ours / ours@v1 | ours@v1 / bare |
| ---   | ---: | ---: | ---:    | ---:        | ---:           | ---:           |
| wall  | 3.0  | 2.0  | 6.0     | 1.50        | 0.50           | 3.00           |
| edit  | 10.0 |      | 40.0    |             | 0.25           |                |

`, out.String())
}
