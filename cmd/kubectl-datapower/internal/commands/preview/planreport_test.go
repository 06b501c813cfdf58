// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

func TestTheGatewaysOfANewServiceAreShownAsNew(t *testing.T) {
	predicted := forecast.Forecast{Effect: forecast.Update, Gateways: 3}
	assert.Equal(t, "3 new", row{Forecast: predicted, isNew: true}.gateways())
	assert.Equal(t, "0 of 3", row{Forecast: predicted}.gateways())
}
