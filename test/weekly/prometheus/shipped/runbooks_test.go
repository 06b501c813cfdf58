//go:build slow

package shipped_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCommandsOfRunbooksFitEveryInstallation(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(root, "docs/runbooks/*.md"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	bySelector := regexp.MustCompile(`kubectl .*logs .*-l `)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for line := range strings.Lines(string(text)) {
			if bySelector.MatchString(line) {
				assert.Contains(t, line, "--tail=-1", "%s: with a selector, kubectl prints only ten lines", file)
			}
			assert.NotContains(t, line, "apply -k", "%s: this would replace the user's image and watched namespaces", file)
			assert.NotContains(t, line, "--reuse-values", "%s: Helm 3 would drop each null of the chart values", file)
			assert.NotContains(t, line, "rollout undo deployment", "%s: Helm and OLM own the Deployment", file)
		}
	}
}

func TestEachAlertAboutAServiceNamesItAndItsRunbookBeginsWithItsStatus(t *testing.T) {
	namesResource := regexp.MustCompile(`\$labels\.(name|service|pod)\b`)
	for _, a := range append(alertsOf(t, "domain"), alertsOf(t, "gateways")...) {
		if !namesResource.MatchString(a.Annotations["description"]) {
			continue
		}
		if a.Labels["service"] == "" {
			assert.Regexp(t, `^\(?\s*\w+ by \(namespace, (name, )?service,`, a.Expr, a.Alert)
		}
		if !strings.Contains(a.Alert, "ExposedAPI") {
			text, err := os.ReadFile(filepath.Join(root, "docs/runbooks", a.Alert+".md"))
			require.NoError(t, err)
			_, commands, _ := strings.Cut(string(text), "```sh\n")
			assert.Regexp(t, "^kubectl datapower status NAME -n NAMESPACE", commands, a.Alert)
		}
	}
}
