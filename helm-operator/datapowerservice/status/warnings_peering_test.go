// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestAPeeringWarnsWhileTheGatewaysCannotSetItsPassword(t *testing.T) {
	in := healthy(t, service("spec: {peering: [{name: a, domain: default}]}"))
	assert.NotContains(t, computed(Compute(in), "Warning"), "default password")
	in.StatefulSet.Labels[datapower.VersionLabel] = "10.0.2.0"
	assert.Contains(t, computed(Compute(in), "Warning"), "default password, because version 10.0.2.0 cannot set")
}
