// SPDX-License-Identifier: Apache-2.0

package env

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAReleaseHasItsOwnTraitsAndThoseOfEarlierReleases(t *testing.T) {
	releases, err := parseReleases(`# VERSION COMMIT TRAIT...
1.0.0   aaaaaaa

1.1.0   bbbbbbb  HasRevisions ChecksKeys
1.10.0  ccccccc  KeepsPods
2.0.0   ddddddd
`)
	require.NoError(t, err)
	assert.Equal(t, []Release{
		{Version: "1.0.0", Commit: "aaaaaaa"},
		{Version: "1.1.0", Commit: "bbbbbbb", HasRevisions: true, ChecksKeys: true},
		{Version: "1.10.0", Commit: "ccccccc", HasRevisions: true, ChecksKeys: true, KeepsPods: true},
		{Version: "2.0.0", Commit: "ddddddd", HasRevisions: true, ChecksKeys: true, KeepsPods: true},
	}, releases)
}

func TestAMistakeInTheListOfReleasesIsReportedWithItsLine(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"an unknown trait": {"# Comment\n1.0.0 aaaaaaa\n1.1.0 bbbbbbb Flies\n", `line 3: the trait "Flies" is unknown`},
		"no commit":        {"1.0.0 KeepsPods\n", `line 1: "1.0.0 KeepsPods" does not have the form VERSION COMMIT`},
		"swapped columns":  {"\naaaaaaa 1.0.0\n", `line 2: "aaaaaaa 1.0.0" does not have the form VERSION COMMIT`},
		"no release":       {"# Comment\n", "the file lists no release"},
	} {
		_, err := parseReleases(c.text)
		assert.ErrorContains(t, err, c.want, name)
	}
}

// The takeover tests skip a step if a release lacks its trait, so a trait that no line names would hide that step.
func TestTheNewestReleaseHasEachTrait(t *testing.T) {
	releases := Releases(t)
	newest := reflect.ValueOf(releases[len(releases)-1])
	for _, field := range reflect.VisibleFields(newest.Type()) {
		assert.NotZero(t, newest.FieldByIndex(field.Index).Interface(), field.Name)
	}
}
