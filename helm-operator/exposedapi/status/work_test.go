package status

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// regexRoutes returns VirtualServices with several matches each. No two matches have the same regular expression.
func regexRoutes(routes, matches, age int, regex string) []string {
	var out []string
	for i := range routes {
		var list string
		for j := range matches {
			list += fmt.Sprintf("{uri: {regex: '%s/%d/%d'}},", regex, i, j)
		}
		out = append(out, foreign(fmt.Sprintf("other/r%d", i), age, "http: [{match: ["+list+"]}]"))
	}
	return out
}

// allocatedBy returns the bytes that a function allocates. Unlike time, they do not depend on the machine's load.
func allocatedBy(f func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}

func TestTheWorkForRegularExpressionsIsBounded(t *testing.T) {
	const megabyte, long = 1 << 20, "[a-z]{1,999}"
	for title, c := range map[string]struct {
		routes []string
		want   string
		limit  int
	}{
		"usual expressions":   {regexRoutes(10, 10, older, "/v[0-9]+/[a-f0-9]{8}(/.*)?"), arrives, 8 * megabyte},
		"huge programs":       {regexRoutes(1, 2, older, strings.Repeat(long, 80)), unknown, megabyte},
		"huge classes":        {regexRoutes(1, 20, older, strings.Repeat(`\pL`, 300)), unknown, megabyte},
		"many expressions":    {regexRoutes(1, 200, older, long), unknown, 8 * megabyte},
		"many routes":         {regexRoutes(200, 1, older, long), unknown, 32 * megabyte},
		"many younger routes": {regexRoutes(200, 1, younger, long), arrives, megabyte},
		"a certain match after a costly route": {
			append(regexRoutes(1, 200, older, long), foreign("z/z", older, "http: [{match: [{uri: {regex: /s.*}}]}]")),
			conflict, 8 * megabyte,
		},
	} {
		var got Status
		input := in(t, shop(), withRoutes(t, c.routes...))
		assert.Less(t, allocatedBy(func() { got = Compute(input) }), c.limit, title)
		assert.Equal(t, c.want, says(got, oda.ConditionRouted), title)
	}
}

func TestALongPathCountsAsWorkForRegularExpressions(t *testing.T) {
	api := shop()
	api.Path = "/" + strings.Repeat("a", 100_000)
	got := Compute(in(t, api, withRoutes(t, regexRoutes(1, 1, older, "/(a*){50}b")...)))
	assert.Equal(t, unknown, says(got, oda.ConditionRouted))
}
