// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestTheStepOfAWaitingSoakHasTheCommandsThatEndTheWait(t *testing.T) {
	const promoteOrUndo = "promote gw -n prod --revision=7.*undo gw -n prod"
	for autoPromote, want := range map[bool]string{false: promoteOrUndo, true: "resume gw"} {
		s := Screen{Object: Service(), Service: ServiceView{Name: "gw", Namespace: "prod"}, soakingNumber: 7}
		s.Object.Annotations = map[string]string{datapower.PauseRolloutAnnotation: "true"}
		s.plan.Policy.Gate = &v1beta3.RolloutGate{AutoPromote: &autoPromote}
		reason, message := s.plan.DescribeSoak(rolloutstate.Soak{Pod: "gw-1"}, 7, s.Object)
		s.Step = &v1beta3.Step{Reason: reason, Message: message}
		lines := stepLines(s)
		assert.Regexp(t, want, fmt.Sprint(lines))
		assert.Equal(t, autoPromote, len(lines) == 1)
	}
}

func TestNoPromotionIsPrintedWithoutItsRevision(t *testing.T) {
	s := Screen{Object: Service(), Service: ServiceView{Name: "gw", Namespace: "prod"}}
	steps := stepFor(s, ProblemView{Kind: datapower.WarningPromotionOverdue}, true)
	assert.NotContains(t, steps, "rollout promote")
	assert.Contains(t, steps, "kubectl datapower rollout status gw -n prod")
}

func TestAWarningDoesNotRepeatTheNextStepsOfItsSoak(t *testing.T) {
	s := Screen{Object: Service(), Service: ServiceView{Name: "gw", Namespace: "prod"}, soakingNumber: 7}
	s.Step = &v1beta3.Step{Reason: datapower.ReasonAwaitingPromotion, Message: "soaking " + rolloutstate.UntilPromotion}
	s.Object.Status.Warnings = []v1beta3.Warning{{Kind: datapower.WarningRenewalWaits, Message: "a Secret waits"}}
	s.Problems, _ = diagnose(s)
	lines, _ := problemLines(s, true)
	assert.Len(t, lines, 1)
}
