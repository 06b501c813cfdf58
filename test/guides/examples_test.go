package guides

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

func read(t testing.TB, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

// codeBlock has the language, if any, and the text.
var codeBlock = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")

func TestCommandsInDocumentsAreValid(t *testing.T) {
	paths, err := filepath.Glob(filepath.Join(root, "docs/*.md"))
	require.NoError(t, err)
	reference, err := filepath.Glob(filepath.Join(root, "docs/reference/*.md"))
	require.NoError(t, err)
	texts, found := guide.Texts(t), 0
	for _, path := range append(paths, reference...) {
		texts[path] = read(t, path)
	}
	isCommands := regexp.MustCompile(`(?m)^ *(exit|statistics)$`)
	for name, text := range texts {
		for _, block := range codeBlock.FindAllStringSubmatch(text, -1) {
			for _, commands := range filesIn(t, block[1], block[2]) {
				if !isCommands.MatchString(commands) {
					continue
				}
				found++
				// The last command fails unless the example ends in the mode that it began in.
				loaded := config.Load(config.Files{config.FolderConfig + "/auto-startup.cfg": fmt.Append(nil, commands, "\nstatistics")})
				assert.Empty(t, loaded.Errors, "%s:\n%s", name, commands)
				assert.Empty(t, loaded.Unchecked, "%s:\n%s", name, commands)
			}
		}
	}
	assert.Positive(t, found)
}

// filesIn returns the text of a plain block, or the files of the ConfigMaps in YAML.
func filesIn(t *testing.T, language, text string) (files []string) {
	if language == "" || language == "text" {
		return []string{text}
	}
	if language != "yaml" || !strings.Contains(text, "kind: ConfigMap") {
		return nil
	}
	for document := range strings.SplitSeq(text, "\n---\n") {
		var object struct{ Data map[string]string }
		require.NoError(t, yaml.Unmarshal([]byte(document), &object))
		for _, file := range object.Data {
			files = append(files, file)
		}
	}
	return files
}

// A journey runs the commands of the tutorial.
func TestTheReadmeReachesAResponseWithSixCommandsOfTheTutorial(t *testing.T) {
	texts := guide.Texts(t)
	_, section, _ := strings.Cut(texts["README.md"], "\n## Run a first gateway\n")
	block := codeBlock.FindStringSubmatch(section)
	require.NotNil(t, block)
	assert.LessOrEqual(t, strings.Count(block[2], "\n"), 6)
	for command := range strings.Lines(block[2]) {
		assert.Contains(t, texts["first-gateway.md"], "\n"+command)
	}
}

// definesShop matches a command or a manifest that writes a whole service with the tutorial's name.
var definesShop = regexp.MustCompile(
	`(?:datapower init|--name) shop\s|kind: DataPowerService\nmetadata:[\s{]*name: "?shop["\s}]`)

func TestOnlyTheTutorialDefinesItsService(t *testing.T) {
	texts := guide.Texts(t)
	texts["production.md"] = guide.Page(t, "docs/production.md")
	for name, text := range texts {
		isTutorial := slices.Contains([]string{"README.md", "first-gateway.md", "grow-the-project.md"}, name)
		assert.Equal(t, isTutorial, definesShop.MatchString(text),
			"%s: a guide must edit the tutorial's project, or give its service another name", name)
	}
}
