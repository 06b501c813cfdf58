// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestObjectsThatWereNotReadHaveNotPassed(t *testing.T) {
	for want, check := range map[v1beta3.CheckResult]v1beta3.Check{
		v1beta3.CheckPassed:  objectsCheck("", "", true),
		v1beta3.CheckSkipped: objectsCheck("", "", false),
		v1beta3.CheckFailed:  objectsCheck(datapower.ReasonPeeringNotJoined, "alone", true),
	} {
		assert.Equal(t, want, concluded([]v1beta3.Check{check})[0].Result)
	}
}
