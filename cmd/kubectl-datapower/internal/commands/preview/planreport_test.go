// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
)

func TestTheGatewaysOfANewServiceAreShownAsNew(t *testing.T) {
	forecast := datapowerservice.Forecast{Effect: effectUpdate, Gateways: 3}
	assert.Equal(t, "3 new", row{Forecast: forecast, isNew: true}.gateways())
	assert.Equal(t, "0 of 3", row{Forecast: forecast}.gateways())
}
