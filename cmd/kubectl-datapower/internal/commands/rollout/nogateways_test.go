// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/json"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAWatchOfAServiceWithoutGatewaysEndsWhenTheOperatorHasSeenTheChange(t *testing.T) {
	held := rolloutstate.Plan{State: rolloutstate.Verifying}
	rejected := rolloutstate.Plan{State: rolloutstate.Rejected, Verdict: rolloutstate.Verdict{Reason: "RequestFailed"}}
	for name, c := range map[string]struct {
		plan       rolloutstate.Plan
		annotation string
		pods       int32
		unseen     int64
		want       error
	}{
		"a change for the gate": {plan: held},
		"the annotation stop":   {plan: held, annotation: datapower.StopAnnotation},
		"a site change":         {plan: rolloutstate.Plan{State: rolloutstate.Waiting}},
		"no gate":               {},
		"a pod that terminates": {pods: 1, want: ErrTimeout},
		"an unseen spec":        {unseen: 1, want: ErrTimeout},
		"a rejection":           {plan: rejected, want: ErrStopped},
		"hibernation":           {annotation: datapower.HibernateAnnotation, want: ErrStopped},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := Running(2, "False")
			s.Generation += c.unseen
			if c.annotation != "" {
				s.Annotations = map[string]string{c.annotation: "true"}
			}
			c.plan.Hash = "12"
			plan, err := json.Marshal(c.plan)
			require.NoError(t, err)
			set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
			set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(plan)}
			set.Spec.Replicas = new(int32(0))
			set.Status.Replicas = c.pods
			set.Status.ReadyReplicas = 0
			u := newTerminal(t, s, set, Rollout(2, false))

			assert.ErrorIs(t, u.Run("rollout", "status", "gw", "--timeout", "1m"), c.want, name)
			hasRemark := strings.Contains(u.Problem.String(), "Not checked: no gateway has run this change.\n")
			assert.Equal(t, c.want == nil, hasRemark, name)
		})
	}
}
