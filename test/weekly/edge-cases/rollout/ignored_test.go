// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAChangeAndAStopReachAServiceWhoseReplicasAreLeftToAScaler(t *testing.T) {
	s := shared.Start(t, "scaler", rollouttest.Gated, "replicas: 2")
	s.Ignore("StatefulSet:/spec/replicas")
	s.ScaleFromOutside(1)
	s.Runs(s.Change("dp/gw", rollouttest.NewEnv))
	assert.Equal(t, "1", s.Field("statefulset/gw", ".spec.replicas"))

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop=true")
	s.Gone("pod/gw-0")
	s.Says("dp/gw", "Warning", "True", "the service is stopped")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop-")
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")

	s.ScaleFromOutside(0)
	s.Patch("dp/gw", `{"spec":{"env":null}}`)
	s.Becomes("dp/gw", ".status.observedGeneration", s.Field("dp/gw", ".metadata.generation"))
	assert.Equal(t, "0", s.Field("statefulset/gw", ".spec.replicas"))
}

func TestNoRuleTakesTheStrategyOrThePlanFromARollout(t *testing.T) {
	s := shared.Start(t, "ignored-strategy", rollouttest.QuickGate, "replicas: 2")
	s.Ignore("StatefulSet:/spec/updateStrategy,StatefulSet:/metadata/annotations")
	good := s.Desired()
	s.Rejects(s.Edit("shop", "b.cfg", rollouttest.MissingFile), good, "ObjectsDown", "shop/partner")
}

func TestAFightOverAFieldGivesAWarningThatNamesTheOtherManager(t *testing.T) {
	s := shared.Start(t, "fight", "replicas: 1")
	// Three repairs cause the warning. The last steps of the installation also revert the field, but are no repairs.
	for range 6 {
		s.ScaleFromOutside(2)
		s.Becomes("statefulset/gw", ".spec.replicas", "1")
	}
	advice := []string{`"scaler"`, "StatefulSet:/spec/replicas", "target the DataPowerService"}
	s.Event("gw", "FieldConflict", advice...)
	s.Says("dp/gw", "Warning", "True", advice...)
	s.Kubectl("annotate", "dp/gw", rollouttest.IgnoreDrift+"StatefulSet:/spec/replicas")
	s.Says("dp/gw", "Warning", "False")
}
