// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

const ignoreDrift = "helm.sdk.operatorframework.io/ignore-drift="

// ignore sets the annotation ignore-drift, and waits until the operator has seen it.
func (s *service) ignore(rules string) {
	s.Helper()
	s.Kubectl("annotate", "dp/gw", ignoreDrift+rules, "datapower.ibm.com/pause-rollout=marker")
	s.Says("dp/gw", "Warning", "True", "pause-rollout has no effect")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
}

// scaleFromOutside scales the StatefulSet as an autoscaler does.
func (s *service) scaleFromOutside(replicas int) {
	s.Helper()
	s.Kubectl("patch", "statefulset/gw", "--subresource=scale", "--field-manager=scaler", "--type=merge",
		fmt.Sprintf(`--patch={"spec":{"replicas":%d}}`, replicas))
}

func TestAChangeAndAStopReachAServiceWhoseReplicasAreLeftToAScaler(t *testing.T) {
	s := start(t, "scaler", gated, "replicas: 2")
	s.ignore("StatefulSet:/spec/replicas")
	s.scaleFromOutside(1)
	s.runs(s.change("dp/gw", newEnv))
	assert.Equal(t, "1", s.Field("statefulset/gw", ".spec.replicas"))

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop=true")
	s.Gone("pod/gw-0")
	s.Says("dp/gw", "Warning", "True", "the service is stopped")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop-")
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")

	s.scaleFromOutside(0)
	s.Patch("dp/gw", `{"spec":{"env":null}}`)
	s.Becomes("dp/gw", ".status.observedGeneration", s.Field("dp/gw", ".metadata.generation"))
	assert.Equal(t, "0", s.Field("statefulset/gw", ".spec.replicas"))
}

func TestNoRuleTakesTheStrategyOrThePlanFromARollout(t *testing.T) {
	s := start(t, "ignored-strategy", quickGate, "replicas: 2")
	s.ignore("StatefulSet:/spec/updateStrategy,StatefulSet:/metadata/annotations")
	good := s.desired()
	s.rejects(s.edit("shop", "b.cfg", missingFile), good, "ObjectsDown", "shop/partner")
}

func TestAFightOverAFieldGivesAWarningThatNamesTheOtherManager(t *testing.T) {
	s := start(t, "fight", "replicas: 1")
	// Three repairs cause the warning. The last steps of the installation also revert the field, but are no repairs.
	for range 6 {
		s.scaleFromOutside(2)
		s.Becomes("statefulset/gw", ".spec.replicas", "1")
	}
	advice := []string{`"scaler"`, "StatefulSet:/spec/replicas", "target the DataPowerService"}
	s.Event("gw", "FieldConflict", advice...)
	s.Says("dp/gw", "Warning", "True", advice...)
	s.Kubectl("annotate", "dp/gw", ignoreDrift+"StatefulSet:/spec/replicas")
	s.Says("dp/gw", "Warning", "False")
}
