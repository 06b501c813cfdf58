package guides

import (
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	namedTest    = regexp.MustCompile("`(Test\\w+)`")
	declaredTest = regexp.MustCompile(`(?m)^func (Test\w+)\(`)
	tableRow     = regexp.MustCompile(`(?m)^\|.*$`)
)

func TestEachSecurityClaimNamesATestThatExists(t *testing.T) {
	_, section, _ := strings.Cut(read(t, filepath.Join(root, "SECURITY.md")), "\n## What a tenant can't do\n")
	section, _, _ = strings.Cut(section, "\n## ")
	claims, _ := claimsIn(t, section)
	testedClaims, tests := claimsIn(t, read(t, filepath.Join(root, "test/SECURITY-TESTS.md")))
	assert.Equal(t, claims, testedClaims, "test/SECURITY-TESTS.md needs one row for each claim of SECURITY.md")

	declared := declaredTests(t)
	for i, claim := range testedClaims {
		names := namedTest.FindAllStringSubmatch(tests[i], -1)
		assert.NotEmpty(t, names, "the row %q names no test", claim)
		for _, name := range names {
			assert.True(t, declared[name[1]], "test/SECURITY-TESTS.md names %s, which does not exist", name[1])
		}
	}
}

// claimsIn returns the first cell and the remainder of each row of the table in text.
func claimsIn(t *testing.T, text string) (claims, details []string) {
	t.Helper()
	rows := tableRow.FindAllString(text, -1)
	const headerRows = 2
	require.Greater(t, len(rows), headerRows, "the table of claims is missing")
	for _, row := range rows[headerRows:] {
		claim, detail, _ := strings.Cut(strings.TrimPrefix(row, "|"), "|")
		claims, details = append(claims, strings.TrimSpace(claim)), append(details, detail)
	}
	return claims, details
}

// declaredTests returns the names of all tests of the repository, with any build tag.
func declaredTests(t *testing.T) map[string]bool {
	t.Helper()
	names := map[string]bool{}
	require.NoError(t, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && path != root && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case strings.HasSuffix(path, "_test.go"):
			for _, name := range declaredTest.FindAllStringSubmatch(read(t, path), -1) {
				names[name[1]] = true
			}
		}
		return nil
	}))
	return names
}
