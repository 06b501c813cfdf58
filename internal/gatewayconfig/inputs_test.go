// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

func TestInputsWithoutKeysAreNamed(t *testing.T) {
	in := input(t,
		"domains: [{name: shop, certs: [{certType: usrcerts, secret: s}], dpApp: {config: [c], local: [l]}}]", nil)
	in.Secrets["s"], in.ConfigMaps["c"], in.ConfigMaps["l"] = nil, nil, nil
	assert.Equal(t, []string{"warning invalid-value s/:0", "warning invalid-file l/:0", "warning invalid-file c/:0"},
		places(Assemble(in)))
}

func TestAbsentObjectsAreUnknownOffline(t *testing.T) {
	in := input(t, fullSpec, keys{"configmap/shop/a": "x local:///a.js cert:///a.pem sharedcert:///a.pem"})
	assert.Equal(t, []string{
		"error missing-object s/:0", "error missing-object files/:0",
		"error missing-object default/:0", "error missing-object peers/:0",
	}, places(Assemble(in)))
	in.Offline, in.Strict = true, true
	assert.Empty(t, Assemble(in).Findings)
}

func TestWarningsDoNotCrowdOutErrors(t *testing.T) {
	r := Assemble(input(t, configSpec+"extraExe: [gone]",
		keys{"configmap/c/a": strings.Repeat("\"\n", 2*finding.MaxListed)}))
	assert.Len(t, r.Findings.Warnings(), finding.MaxListed+1)
	assert.EqualError(t, r.Findings.Err(), "ConfigMap gone: not found: create it in the namespace of the service")
}
