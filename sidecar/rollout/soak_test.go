// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

func TestOnlyTheReplacementAfterASoakHoldsAnUpgrade(t *testing.T) {
	current := &v1beta1.DataPowerRollout{}
	current.CreationTimestamp.Time = time.Unix(1e9, 0)
	early, replacing := current.CreationTimestamp.Add(time.Minute), Step{Reason: datapower.ReasonReplacingGateway}
	assert.True(t, holdsUpgrade(current, replacing, early))
	assert.False(t, holdsUpgrade(current, Step{Reason: datapower.ReasonSoaking}, early))
	assert.False(t, holdsUpgrade(current, Step{Reason: datapower.ReasonAwaitingPromotion}, early))

	end := early.Add(24 * time.Hour)
	verdict := fmt.Sprintf(`{"passed": true, "soakEnded": %d}`, end.Unix())
	current.Annotations = map[string]string{datapower.VerdictAnnotation: verdict}
	assert.True(t, holdsUpgrade(current, replacing, end.Add(time.Minute)))
	assert.False(t, holdsUpgrade(current, replacing, end.Add(holdTime)))
}
