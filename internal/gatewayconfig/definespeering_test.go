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

func TestOnlyAPeeringWithReplicasCountsAsReplicated(t *testing.T) {
	const domain = "domains: [{name: shop, dpApp: {config: [shop]}}]"
	const peering = "gateway-peering sessions\n  local-address eth0_ipv4_1\n"
	const whole, inGroup = peering + "exit\n", peering + "  peer-group all\nexit\n"
	const writes = "echo gateway-peering a; echo local-address b"
	for name, test := range map[string]struct {
		spec, file   string
		isReplicated bool
	}{
		"a file":                {domain, whole, true},
		"no peering":            {domain, "", false},
		"a disabled one":        {domain, peering + "  admin-state disabled\nexit\n", false},
		"one without peers":     {domain, peering + "  no enable-peer-group\nexit\n", false},
		"a later deletion":      {domain, whole + "no gateway-peering sessions\n", false},
		"a later setting":       {domain, whole + "gateway-peering sessions\n  admin-state disabled\nexit\n", false},
		"three primaries":       {domain, peering + "  primary-count 3\nexit\n" + whole, false},
		"a group of peers":      {domain, "gateway-peering-group all\n  mode peer\nexit\n" + inGroup, true},
		"a cluster group":       {domain, "gateway-peering-group all\n  mode cluster\nexit\n" + inGroup, false},
		"another cluster group": {domain, "gateway-peering-group b\n  mode cluster\nexit\n" + inGroup, true},
		"initCmds":              {"initCmds: ['" + writes + "']", "", true},
		"a program":             {"extraExe: [shop]", writes, true},
		"a program's cluster":   {"extraExe: [shop]", writes + "; echo primary-count 3", false},
		"only the word":         {"initCmds: ['grep gateway-peering /tmp/a.cfg']", "", false},
	} {
		result := Assemble(input(t, test.spec, keys{"configmap/shop/a.cfg": test.file}))
		require.NoError(t, result.Findings.Err(), name)
		assert.Equal(t, test.isReplicated, result.HasReplicatedPeering, name)
	}
}
