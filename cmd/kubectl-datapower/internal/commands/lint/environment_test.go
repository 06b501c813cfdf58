// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAnOverlayThatMissesTheBackendFails(t *testing.T) {
	const (
		proxy   = "mpgw \"proxy\"\n  reset\n  front-protocol http\n  backend-url http://dev\nexit\n"
		backend = "mpgw proxy\n  backend-url http://prod\nexit\n"
		merge   = "resources: [../shop]\nconfigMapGenerator: [{name: d, behavior: merge, files: [last.cfg]}]\n"
		label   = "generatorOptions: {labels: {datapower.ibm.com/import: shop}}\n"
		// The patch removes the ConfigMap d from the service.
		patch = "patches: [{target: {kind: DataPowerService}, " +
			`patch: '[{"op": "remove", "path": "/spec/domains/0/dpApp/config/1"}]'}]`
	)
	base := smallProject(t)
	base = base.With(Files{
		"shop/kustomization.yaml": base["shop/kustomization.yaml"] + label,
		"shop/shop.cfg":           "source-http http\n  port 8080\nexit\n" + proxy,
		"prod/kustomization.yaml": merge, "prod/last.cfg": backend,
	})
	misnamed := Files{"prod/last.cfg": strings.Replace(backend, "proxy", "shop", 1)}
	for name, c := range map[string]struct {
		files Files
		want  string
	}{
		"the right name": {nil, ""},
		"a wrong name":   {misnamed, `prod/last.cfg:2: .* mpgw "shop" .* the domain has mpgw "proxy"`},
		"the beginning of the name": {
			Files{"prod/last.cfg": strings.Replace(backend, "proxy", "pro", 1)}, `prod/last.cfg:2: .* mpgw "pro" `},
		"a further service": {Files{"prod/last.cfg": strings.Replace(proxy, "proxy", "other", 1)}, ""},
		"a service of an executed file": {
			misnamed.With(Files{"shop/shop.cfg": base["shop/shop.cfg"] + "exec http://config/more.cfg\n"}), ""},

		"a ConfigMap that the service lacks": {Files{"prod/kustomization.yaml": merge + patch},
			`prod/last.cfg: warning: no gateway gets this file, .* add d to dpApp`},
		"a ConfigMap that is left out on purpose": {Files{
			"common/kustomization.yaml": merge, "common/last.cfg": backend,
			"prod/kustomization.yaml": "resources: [../common]\n" + patch,
		}, ""},

		"a misspelled field": {Files{"prod/kustomization.yaml": strings.Replace(merge, "behavior", "behaviour", 1)},
			`prod/kustomization.yaml:2: error: .* unknown field "behaviour"`},
		"a misspelled field of the base": {
			Files{"shop/kustomization.yaml": "resources: [a.yaml]\npatch: []"},
			`shop/kustomization.yaml:2: error: .* unknown field "patch"`},
		"a merge into a Secret": {Files{"prod/kustomization.yaml": strings.Replace(merge, "configMap", "secret", 1)},
			`prod/kustomization.yaml:2: error: .* but no base generates a Secret`},
	} {
		t.Run(name, func(t *testing.T) {
			files := base.With(c.files)
			if files["common/last.cfg"] != "" {
				delete(files, "prod/last.cfg")
			}
			u := offline(t, files)
			err := u.Run("lint", "--strict", "prod")
			if c.want == "" {
				require.NoError(t, err, u.Out.String())
				return
			}
			require.Error(t, err, u.Out.String())
			assert.Regexp(t, "(?m)^"+c.want, u.Out.String())
		})
	}
}
