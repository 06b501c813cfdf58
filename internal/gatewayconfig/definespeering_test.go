// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachWayToDefineAPeeringWithPeersIsFound(t *testing.T) {
	const domain = "domains: [{name: shop, dpApp: {config: [shop]}}]"
	const peering = "gateway-peering sessions\n  local-address eth0_ipv4_1\n"
	for name, test := range map[string]struct {
		spec, file string
		isDefined  bool
	}{
		"a file":           {domain, peering + "exit\n", true},
		"initCmds":         {"initCmds: ['echo gateway-peering sessions >>/tmp/a.cfg']", "", true},
		"a program":        {"extraExe: [shop]", "#!/bin/sh\necho gateway-peering sessions\n", true},
		"no peering":       {domain, "", false},
		"a disabled one":   {domain, peering + "  admin-state disabled\nexit\n", false},
		"one without peer": {domain, peering + "  enable-peer-group off\nexit\n", false},
	} {
		result := Assemble(input(t, test.spec, keys{"configmap/shop/a.cfg": test.file}))
		require.NoError(t, result.Findings.Err(), name)
		assert.Equal(t, test.isDefined, result.DefinesPeering, name)
	}
}
