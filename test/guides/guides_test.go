package guides

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

const root = "../.."

var (
	fileName = regexp.MustCompile(`\A# (\S+\.yaml)\n`)
	applied  = regexp.MustCompile(`kubectl apply -f (\S+)`)
	link     = regexp.MustCompile(`\]\(([^)\s]+)\)`)
)

func TestEveryFileThatAGuideAppliesIsShown(t *testing.T) {
	texts := guide.Texts(t)
	for name, text := range texts {
		shown := map[string]bool{}
		for _, block := range guide.YAMLBlock.FindAllStringSubmatch(text, -1) {
			if !strings.Contains(block[1], "apiVersion:") {
				continue // settings of Helm or kustomize
			}
			file := fileName.FindStringSubmatch(block[1])
			if assert.NotNil(t, file, "%s: a block of YAML does not begin with the name of its file:\n%s", name, block[1]) {
				shown[file[1]] = true
			}
		}
		used := map[string]bool{}
		for _, command := range applied.FindAllStringSubmatch(text, -1) {
			if file := command[1]; file != "-" && (shown[file] || !isInLinkedGuide(texts, text, file)) {
				used[file] = true
			}
		}
		assert.Equal(t, shown, used, "%s: files that are shown and files that are applied", name)
	}
}

// isInLinkedGuide reports whether the text links to a guide that shows the file.
func isInLinkedGuide(texts map[string]string, text, file string) bool {
	for _, found := range link.FindAllStringSubmatch(text, -1) {
		if strings.Contains(texts[found[1]], "```yaml\n# "+file+"\n") {
			return true
		}
	}
	return false
}

// documents returns the paths of all pages of the repository.
func documents(t *testing.T) (paths []string) {
	t.Helper()
	for _, pattern := range []string{
		"*.md", "docs/*.md", "docs/*/*.md", "config/*/*.md", "helm-charts/*/*.md", "hack/*.md",
		"test/*.md", "test/*/*.md", "test/*/*/*.md", "tools/*.md", "tools/*/*.md",
	} {
		found, err := filepath.Glob(filepath.Join(root, pattern))
		require.NoError(t, err)
		require.NotEmpty(t, found, pattern)
		paths = append(paths, found...)
	}
	return paths
}

var repositoryPath = regexp.MustCompile(
	"`((?:api|cmd|config|docs|hack|helm-charts|helm-operator|internal|sidecar|test|tools|webhooks)/[\\w*./-]*)`")

func TestPathsThatContributorsAreSentToExist(t *testing.T) {
	for _, name := range []string{
		"CONTRIBUTING.md", "docs/maintainers/architecture.md", "docs/maintainers/common-changes.md", "test/WRITING.md",
	} {
		named := repositoryPath.FindAllStringSubmatch(read(t, filepath.Join(root, name)), -1)
		require.NotEmpty(t, named, name)
		for _, path := range named {
			atRoot, _ := filepath.Glob(filepath.Join(root, path[1]))
			inFolder, _ := filepath.Glob(filepath.Join(root, "*", path[1])) // the table of a folder names its packages
			assert.NotEmpty(t, append(atRoot, inFolder...), "%s names %s", name, path[1])
		}
	}
}

func TestLinksOfDocumentsLeadSomewhere(t *testing.T) {
	for _, path := range documents(t) {
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		for _, found := range link.FindAllStringSubmatch(codeSpan.ReplaceAllString(string(data), "code"), -1) {
			target, anchor, _ := strings.Cut(found[1], "#")
			if strings.Contains(target, "://") {
				continue
			}
			at := filepath.Join(filepath.Dir(path), target)
			if target == "" {
				at = path
			}
			if _, err := os.Stat(at); !assert.NoError(t, err, path) || anchor == "" {
				continue
			}
			text, err := os.ReadFile(at)
			require.NoError(t, err, "%s: %s", path, found[1])
			assert.Contains(t, anchors(string(text)), anchor, "%s: %s", path, found[1])
		}
	}
}

var (
	codeSpan  = regexp.MustCompile("`[^`\n]+`")
	heading   = regexp.MustCompile(`(?m)^#+ +(.*)$`)
	explicit  = regexp.MustCompile(`<a id="([^"]+)">`)
	unwritten = regexp.MustCompile(`[^\p{L}\p{N}_ -]`)
)

// anchors are the names that GitHub gives the headings of a document, and the names that the document sets itself.
// GitHub numbers the repetitions of a heading.
func anchors(text string) []string {
	var names []string
	text = codeBlock.ReplaceAllString(text, "") // A comment in a code block looks like a heading.
	seen := map[string]int{}
	for _, found := range heading.FindAllStringSubmatch(text, -1) {
		name := strings.ToLower(unwritten.ReplaceAllString(found[1], ""))
		name = strings.ReplaceAll(strings.TrimSpace(name), " ", "-")
		repetition := seen[name]
		seen[name]++
		if repetition > 0 {
			name += "-" + strconv.Itoa(repetition)
		}
		names = append(names, name)
	}
	for _, found := range explicit.FindAllStringSubmatch(text, -1) {
		names = append(names, found[1])
	}
	return names
}
