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
	for autoPromote, want := range map[bool]string{false: "promote gw -n prod.*undo gw -n prod", true: "resume gw"} {
		s := Screen{Object: Service(), Service: ServiceView{Name: "gw", Namespace: "prod"}}
		s.Object.Annotations = map[string]string{datapower.PauseRolloutAnnotation: "true"}
		s.plan.Policy.Gate = &v1beta3.RolloutGate{AutoPromote: &autoPromote}
		reason, message := s.plan.DescribeSoak(rolloutstate.Soak{Pod: "gw-1"}, s.Object)
		s.Step = &v1beta3.Step{Reason: reason, Message: message}
		lines := stepLines(s)
		assert.Regexp(t, want, fmt.Sprint(lines))
		assert.Equal(t, autoPromote, len(lines) == 1)
	}
}
