// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"strings"
	"testing"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestASwitchToADomainThatTheServiceLacksFails(t *testing.T) {
	const missing = `shop/last.cfg:2: warning: .* from the domain shop to the domain "orders", which the service lacks`
	base := smallProject(t)
	runs := func(commands string) Files { return Files{"shop/last.cfg": "# a script\n" + commands} }
	toOrders := runs("switch domain orders")
	inDefault := func(commands string) Files {
		return Files{
			"shop/a.yaml":             base["shop/a.yaml"] + "    - {name: default, dpApp: {config: [e]}}\n",
			"shop/kustomization.yaml": base["shop/kustomization.yaml"] + "- {name: e, files: [default.cfg]}\n",
			"shop/default.cfg":        commands,
		}.With(toOrders)
	}
	withImage := strings.Replace(base["shop/a.yaml"], "  users:", "  image: a/b:1\n  users:", 1)
	withOrders := base["shop/a.yaml"] + "    - {name: orders}\n"
	cases := map[string]layerCase{
		"the own domain":            {runs("switch domain shop"), ""},
		"the default domain":        {runs("sw default"), ""},
		"no name":                   {runs("switch domain"), ""},
		"a comment":                 {runs("# switch domain orders"), ""},
		"another command":           {runs("s orders; swagger-location orders"), ""},
		"a domain of the spec":      {Files{"shop/a.yaml": withOrders}.With(toOrders), ""},
		"commands create it":        {inDefault("domain orders\n  summary a\nexit\n"), ""},
		"commands create another":   {inDefault("domain other\n  summary a\nexit\n"), missing},
		"a hidden file may have it": {inDefault("exec http://config/more.cfg"), ""},
		"an image may have it":      {Files{"shop/a.yaml": withImage}.With(toOrders), ""},
	}
	for _, spelling := range []string{
		"switch domain orders", "switch orders", "sw orders", `swi dom "orders"`, "top; co; Switch Domain orders;",
	} {
		cases[spelling] = layerCase{runs(spelling), missing}
	}
	lintEach(t, "shop", nil, cases)
}
