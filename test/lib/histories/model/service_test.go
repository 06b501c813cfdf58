// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// port returns the port on which a gateway with these inputs listens.
func (in inputs) port() int { return histories.FirstPort + in.moved }

func (s *system) moveListener() {
	s.inputs.file = s.now
	s.inputs.moved = s.now
}

// needsOf returns what the revision of some inputs needs from the client Service.
func (s *system) needsOf(in inputs, hash string) *traffic.Needs {
	target := int32(in.port())
	wanted := traffic.Wanted{Listeners: expose.Listeners{Open: []int32{target}, IsComplete: true}}
	if s.shape.Exposed {
		web := v1beta3.ExposedPort{Name: "web", Port: histories.FirstPort, TargetPort: &target}
		wanted.Entries = expose.Entries(&v1beta3.Expose{Ports: []v1beta3.ExposedPort{web}})
	}
	return traffic.AsStored(traffic.NeedsOf(wanted, rolloutrecord.EarlierNeeds(s.record, hash)...))
}

func (s *system) applyService(arrangement traffic.Arrangement) {
	s.service = arrangement
	if s.shape.Exposed {
		s.wrote("Service with the target %d and the revision %q",
			arrangement.Entries[0].TargetPort.IntVal, arrangement.Selected)
	}
}

// checkService shows the checker which pods the client Service selects, and to which ports it sends the clients.
func (s *system) checkService() {
	if !s.shape.Exposed {
		return
	}
	view := histories.View{Exposed: true, Hibernated: s.hibernating}
	if s.hibernating { // Hibernation deletes the Service.
		s.checker.SeeService(view)
		return
	}
	for _, entry := range s.service.Entries {
		view.Ports = append(view.Ports, histories.Port{Number: int(entry.Port), Target: entry.TargetPort.IntValue()})
	}
	for ordinal, p := range s.pods {
		if p == nil || !p.isScheduled {
			continue
		}
		if s.service.Selected == "" || s.service.Selected == p.revision() {
			view.Selected = append(view.Selected, ordinal)
		}
	}
	s.checker.SeeService(view)
}
