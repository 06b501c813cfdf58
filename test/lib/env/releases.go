// SPDX-License-Identifier: Apache-2.0

package env

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const releasesFile = "test/releases.txt"

// Release is a line of test/releases.txt. Each boolean field is a trait, which has the same name in that file.
type Release struct {
	Version string
	Commit  string
	// HasRevisions is true if the pods start from immutable revisions.
	HasRevisions bool
	// KeepsPods is true if the release has a rollout record. The upgrade then replaces no pod of a service without
	// spec.peering.
	KeepsPods bool
	// RecordsPorts is true if the rollout record has ports and peerings. The upgrade then replaces no pod at all.
	RecordsPorts bool
	// ChecksKeys is true if the release refuses a key that does not match its certificate.
	ChecksKeys bool
	// RecordsPlaces is true if site changes wait for a place, which the rollout record has.
	RecordsPlaces bool
	// RecordsCauses is true if the rollout record has the cause of a change, which the status shows.
	RecordsCauses bool
}

// Releases returns the releases of the operator, oldest first. The test fails if there is none.
func Releases(t testing.TB) []Release {
	t.Helper()
	text, err := os.ReadFile(File(t, releasesFile))
	require.NoError(t, err)
	releases, err := parseReleases(string(text))
	require.NoError(t, err, releasesFile)
	return releases
}

func parseReleases(text string) ([]Release, error) {
	var releases []Release
	var release Release // Each line adds to the traits of the line before.
	for index, line := range strings.Split(text, "\n") {
		if strings.TrimSpace(line) == "" || strings.HasPrefix(line, "#") {
			continue
		}
		if err := release.read(line); err != nil {
			return nil, fmt.Errorf("line %d: %w", index+1, err)
		}
		releases = append(releases, release)
	}
	if len(releases) == 0 {
		return nil, errors.New("the file lists no release")
	}
	return releases, nil
}

var releaseLine = regexp.MustCompile(`^(\d+\.\d+\.\d+)\s+([0-9a-f]{7,40})(\s.*)?$`)

// read takes the version and the commit from a line, and adds the line's traits.
func (r *Release) read(line string) error {
	columns := releaseLine.FindStringSubmatch(line)
	if columns == nil {
		return fmt.Errorf("%q does not have the form VERSION COMMIT [TRAIT...]", line)
	}
	r.Version, r.Commit = columns[1], columns[2]
	traits := map[string]*bool{
		"HasRevisions":  &r.HasRevisions,
		"KeepsPods":     &r.KeepsPods,
		"RecordsPorts":  &r.RecordsPorts,
		"ChecksKeys":    &r.ChecksKeys,
		"RecordsPlaces": &r.RecordsPlaces,
		"RecordsCauses": &r.RecordsCauses,
	}
	for name := range strings.FieldsSeq(columns[3]) {
		trait, isKnown := traits[name]
		if !isKnown {
			return fmt.Errorf("the trait %q is unknown: correct the name, or add it to test/lib/env/releases.go", name)
		}
		*trait = true
	}
	return nil
}
