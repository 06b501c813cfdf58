// SPDX-License-Identifier: Apache-2.0

package rollouttest

import "fmt"

// IgnoreDrift is an argument of kubectl annotate, to which the caller appends the rules.
const IgnoreDrift = "helm.sdk.operatorframework.io/ignore-drift="

// Ignore sets the annotation ignore-drift, and waits until the operator has seen it.
func (s *Service) Ignore(rules string) {
	s.Helper()
	s.Kubectl("annotate", "dp/gw", IgnoreDrift+rules, "datapower.ibm.com/pause-rollout=marker")
	s.Says("dp/gw", "Warning", "True", "pause-rollout has no effect")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
}

// ScaleFromOutside scales the StatefulSet as an autoscaler does.
func (s *Service) ScaleFromOutside(replicas int) {
	s.Helper()
	s.Kubectl("patch", "statefulset/gw", "--subresource=scale", "--field-manager=scaler", "--type=merge",
		fmt.Sprintf(`--patch={"spec":{"replicas":%d}}`, replicas))
}
