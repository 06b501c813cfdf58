// Package guide follows the documents as a reader does, so that tests run what they show.
package guide

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

var (
	preparation = regexp.MustCompile(`(?ms)^## Prepare$.*?^## `)
	shellBlock  = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$")
	literals    = regexp.MustCompile(`(?m)^kubectl create (secret generic|configmap) \S+ --from-literal[^|\\\n]*$|` +
		`^openssl rand .* \| kubectl create secret generic .*$`)
)

// printOnly replaces kubectl: it prints the Secrets and ConfigMaps that a command would create, and ignores other commands.
const printOnly = `kubectl() {
  case "$*" in
    "create secret generic "* | "create secret tls "* | "create configmap "*) "$KUBECTL" "$@" --dry-run=client --output=yaml; echo --- ;;
  esac
}
`

// Inputs returns the Secrets and ConfigMaps that a document's commands create: those of its section "Prepare", or without one
// those that are made of literals or random text.
func Inputs(e *env.Env, document string) string {
	e.Helper()
	return inputsIn(e, Page(e, document))
}

func inputsIn(e *env.Env, text string) string {
	e.Helper()
	var script []string
	for _, block := range shellBlock.FindAllStringSubmatch(preparation.FindString(text), -1) {
		script = append(script, block[1])
	}
	if script == nil {
		script = literals.FindAllString(text, -1)
	}
	cmd := exec.Command("sh", "-ec", printOnly+strings.Join(script, "\n"))
	cmd.Dir, cmd.Env = e.TempDir(), []string{"KUBECTL=" + e.KubectlPath()}
	manifests, err := e.Exec(cmd, "")
	require.NoError(e, err)
	return manifests + "\n"
}

// SamplePasswords returns the Secrets that the commands in the heads of the samples create.
func SamplePasswords(e *env.Env) string {
	e.Helper()
	samples, err := filepath.Glob(env.File(e, "config/samples/service-*.yaml"))
	require.NoError(e, err)
	var text string
	for _, sample := range samples {
		text += strings.ReplaceAll(env.ReadFile(e, sample), "\n#   ", "\n")
	}
	return inputsIn(e, text)
}

// Basics returns what the guides assume: the Secret admin-credentials and the ConfigMap management.
func Basics(e *env.Env) string {
	e.Helper()
	manifests, err := os.ReadFile(env.File(e, "test/lib/guide/testdata/basics.yaml"))
	require.NoError(e, err)
	return string(manifests) + "---\n"
}

// YAMLBlock matches a block of YAML in a document. Its group is the text of the block.
var YAMLBlock = regexp.MustCompile("(?ms)^```yaml\n(.*?)^```$")

// Texts returns the texts of the guides and of README.md by file name.
func Texts(t *testing.T) map[string]string {
	t.Helper()
	paths, err := filepath.Glob(env.File(t, "docs/guides/*.md"))
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	texts := map[string]string{}
	for _, path := range append(paths, env.File(t, "README.md")) {
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		texts[filepath.Base(path)] = string(data)
	}
	return texts
}
