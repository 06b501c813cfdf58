// SPDX-License-Identifier: Apache-2.0

package config

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func TestADefaultForEphemeralStorageCausesAWarningForItsLicenseUse(t *testing.T) {
	s := &Service{}
	const values = "defaults: {resources: {production: {requests: {ephemeral-storage: 2Gi}, limits: {memory: 8Gi}}}}"
	require.NoError(t, yaml.Unmarshal([]byte(values), &s.Values))
	assert.Equal(t, []string{"chart value defaults.resources.production.requests.ephemeral-storage has no effect: " +
		"move it to the chart value resources.requests, which restarts the gateways"}, s.IgnoredValues("production"))
	assert.Empty(t, s.IgnoredValues("nonproduction"))
}
