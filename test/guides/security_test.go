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
	text := read(t, filepath.Join(root, "SECURITY.md"))
	_, section, _ := strings.Cut(text, "\n## What a tenant can't do\n")
	section, _, _ = strings.Cut(section, "\n## ")
	rows := tableRow.FindAllString(section, -1)
	const headerRows = 2
	require.Greater(t, len(rows), headerRows, `the section "What a tenant can't do" has no table`)
	for _, row := range rows[headerRows:] {
		assert.Regexp(t, namedTest, row, "the row names no test")
	}

	declared := declaredTests(t)
	for _, name := range namedTest.FindAllStringSubmatch(text, -1) {
		assert.True(t, declared[name[1]], "SECURITY.md names %s, which does not exist", name[1])
	}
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
