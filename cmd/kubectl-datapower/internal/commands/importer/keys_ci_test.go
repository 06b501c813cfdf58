// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// material is no real key.
const material = "bWFkZS11cC1mb3ItdGhpcy10ZXN0LW9ubHktMDEyMzQ1Njc4OWFiY2RlZg"

func TestAPrivateKeyIsRemovedAndMarkedAndTheImportGoesOn(t *testing.T) {
	const jwk = `{"kty": "oct", "k": "` + material + `"}`
	const pem = "-----BEGIN PRIVATE KEY-----&#10;" + material + "&#10;-----END PRIVATE KEY-----"
	inExport := func(markup string) Files {
		return Files{"in/a.xml": exportOf("shop", serviceXML("a", 8080)+markup, nil)}
	}
	for name, input := range map[string]Files{
		"command":       {"in/shop.cfg": fmt.Sprintf("api-definition orders\n  property jwk * %q\nexit\n", jwk)},
		"executed file": {"in/shop.cfg": "exec local:///a.cfg\n", "in/local/a.cfg": fmt.Sprintf("value %q\n", jwk)},
		"several lines": {"in/shop.cfg": "statistics\n# " + strings.ReplaceAll(pem, "&#10;", "\n# "+material+"\n# ")},
		"value": inExport(
			`<APIDefinition name="orders"><Properties><Value>` + jwk + "</Value></Properties></APIDefinition>"),
		"entities":  inExport(`<Matching name="m"><UserSummary>` + pem + "</UserSummary></Matching>"),
		"attribute": inExport(`<Matching name="m" note="` + pem + `"/>`),
		"comment":   inExport("<Matching name='m'><!-- " + jwk + " --></Matching>"),
	} {
		t.Run(name, func(t *testing.T) {
			u := offline(t, input)
			require.NoError(t, u.Run("import", "in"))
			for path, content := range FilesOf(t, "gateway") {
				assert.NotContains(t, content, material, path)
			}
			isValue := !slices.Contains([]string{"several lines", "attribute", "comment"}, name)
			assert.Equal(t, isValue, u.Run("lint", "gateway") != nil, u.Out.String())
			assert.Equal(t, isValue, strings.Count(u.Out.String(), "[removed-value]") == 1, u.Out.String())
		})
	}
}
