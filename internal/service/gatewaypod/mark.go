// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"encoding/json"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
)

// Role is what a marked member of a peering was last known to be.
type Role string

// The roles.
const (
	Replica Role = "replica"
	// Asked means that the member may be the primary. Either the operator has asked it to become the primary and does
	// not know the result, or it was the primary, and the other members may have replaced it.
	Asked   Role = "asked"
	Primary Role = "primary"
)

// Mark records that a gateway's container has the data of a peering. The package sidecar/peering has the rules.
type Mark struct {
	Role Role `json:"role"`
	// Primary and PrimaryPod are the address and the name of the pod whose primary the member last followed.
	Primary    string `json:"primary,omitempty"`
	PrimaryPod string `json:"primaryPod,omitempty"`
}

// Marks has the mark of each peering, by "domain/name". It is a part of the same annotation as [Report].
type Marks map[string]Mark

// MaxPeerings is the number of peerings that the operator monitors in one gateway.
const MaxPeerings = 100

// UnmarshalJSON ignores marks that exceed [MaxPeerings]. Tenants can write the annotation, and each mark causes work.
func (m *Marks) UnmarshalJSON(data []byte) error {
	var marks map[string]Mark
	if err := json.Unmarshal(data, &marks); err != nil {
		return fmt.Errorf("decode the marks: %w", err)
	}
	if len(marks) <= MaxPeerings {
		*m = marks
	}
	return nil
}

// MarksOf returns the marks of the present run of a pod's container. wasMarked is true if the pod still has the marks
// of a former run instead.
func MarksOf(pod *corev1.Pod) (marks Marks, wasMarked bool) {
	var facts struct {
		Report
		Marks Marks `json:"marks"`
	}
	if !Read(pod, &facts) {
		return nil, len(facts.Marks) > 0
	}
	return facts.Marks, false
}

// With returns a copy of the marks in which a peering has the given mark.
func (m Marks) With(peering string, mark Mark) Marks {
	changed := Marks{}
	maps.Copy(changed, m)
	changed[peering] = mark
	return changed
}
