// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestARefusalCountsFromTheTimeAtWhichNoGatewayServesEither(t *testing.T) {
	early := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	late := early.Add(time.Hour)
	condition := func(kind, reason string, status metav1.ConditionStatus, since time.Time) metav1.Condition {
		return metav1.Condition{Type: kind, Reason: reason, Status: status, LastTransitionTime: metav1.NewTime(since)}
	}
	const refused = datapower.ReasonFailedCreate
	for name, c := range map[string]struct {
		reason               string
		available            metav1.ConditionStatus
		failedAt, downAt, at time.Time
	}{
		"a gateway serves":        {refused, metav1.ConditionTrue, early, early, time.Time{}},
		"another error":           {"Other", metav1.ConditionFalse, early, early, time.Time{}},
		"the last gateway left":   {refused, metav1.ConditionFalse, early, late, late},
		"the refusal began later": {refused, metav1.ConditionFalse, late, early, late},
	} {
		isRefused, since := refusalIn([]metav1.Condition{
			condition(datapower.ConditionError, c.reason, metav1.ConditionTrue, c.failedAt),
			condition(datapower.ConditionAvailable, "", c.available, c.downAt),
		})
		assert.Equal(t, c.reason == refused, isRefused, name)
		assert.Equal(t, c.at, since, name)
	}
}
