// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// requestExtraPod shows the checker, for longer than its grace, a StatefulSet with a template and a third replica.
func (s *scene) requestExtraPod(template histories.Version) {
	s.View.SetReplicas = 3
	for range 3 {
		s.Checker.SetReplicas(3, template)
		s.watch(1)
	}
}

func TestALostGatewayStartsFromAChangeOnlyIfItWasDownWhenTheChangeArrived(t *testing.T) {
	first, second := histories.Version{Name: "first"}, histories.Version{Name: "second"}
	for name, c := range map[string]struct {
		// hasExtraPod is false if a quota refuses the extra pod of the first change.
		hasExtraPod bool
		// templates are those of the StatefulSet from the second change until the loss of the gateway.
		templates []histories.Version
		want      string
	}{
		"the change is refused":                {true, []histories.Version{first}, ""},
		"the change and the pod are refused":   {false, []histories.Version{first}, ""},
		"the change arrives at once":           {true, []histories.Version{second}, "untried-pod"},
		"the change arrives late":              {true, []histories.Version{first, second}, "untried-pod"},
		"the change arrives without a pod":     {false, []histories.Version{second}, "untried-pod"},
		"the operator takes the template back": {true, []histories.Version{second, stable}, "untried-pod"},
	} {
		s := newScene()
		s.Surge(true)
		s.Desire(first)
		s.requestExtraPod(first)
		if c.hasExtraPod {
			s.start(2, first, false)
		}
		s.Desire(second)
		for _, template := range c.templates {
			s.requestExtraPod(template)
		}
		s.start(1, second, false)
		violation := append(s.Violations(), histories.Violation{})[0]
		assert.Equal(t, c.want, violation.Rule, name)
	}
}

func TestADelayedChangeDoesNotAllowTheOperatorToSkipTheExtraPod(t *testing.T) {
	first := histories.Version{Name: "first"}
	s := newScene()
	s.Surge(true)
	s.Desire(first)
	s.start(2, first, false)
	s.Desire(histories.Version{Name: "second"})
	s.requestExtraPod(first)
	s.PodDeleted(1, true)
	violation := append(s.Violations(), histories.Violation{})[0]
	assert.Equal(t, "below-replicas", violation.Rule)
}
