// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// assertOnlySecretsAreRemoved imports the inputs. Each "hush" must be removed and reported, and each "keep" must stay.
func assertOnlySecretsAreRemoved(t *testing.T, inputs Files) {
	t.Helper()
	args, before, after := []string{"import"}, "", ""
	for name, text := range inputs {
		args, before = append(args, "shop="+name), before+text
	}
	require.NoError(t, offline(t, inputs).Run(args...))
	for name, text := range FilesOf(t, "gateway") {
		if !strings.HasSuffix(name, ".gz") && strings.HasPrefix(name, "domains/") {
			after += text
		}
	}
	report := FilesOf(t, "gateway")["REPORT.md"]
	assert.NotContains(t, after+report, "hush", before)
	assert.Equal(t, strings.Count(before, "keep"), strings.Count(after, "keep"), before)
	assert.Equal(t, strings.Contains(before, "hush"), strings.Contains(report, "Left out: secret values"), before)
}

func TestAPolicyAndAHeaderLoseOnlyTheirSecretValues(t *testing.T) {
	const policy = "deployment-policy p\n modify \"*/*/*?Name=keep\" change Password hush\nexit\n"
	const headers = "mpgw m\n inject back X-API-Key hush\n inject back Accept keep\nexit\n"
	assertOnlySecretsAreRemoved(t, Files{"a.cfg": policy + headers})
}
