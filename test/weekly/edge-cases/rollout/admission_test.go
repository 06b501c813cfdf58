// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestALostPodReturnsWhileTheTemplateOfAGatedServiceIsRefused(t *testing.T) {
	s := shared.Start(t, "refused-template", rollouttest.Gated, "replicas: 2")
	good := s.Desired()
	s.Promotes(good)
	s.Patch("dp/gw", `{"spec":{"serviceAccountName":"typo"}}`)
	s.Says("dp/gw", "Error", "True", `serviceaccount "typo" not found`)
	s.Idle(env.Operator)
	require.Equal(t, "gw-datapower", s.StatefulSet().Spec.Template.Spec.ServiceAccountName)
	assert.Equal(t, good, s.LosePod("gw-0"))
	s.Runs(good)
}

func TestATemplateThatArrivesWithoutPodsIsCheckedBeforeAPodStartsFromIt(t *testing.T) {
	s := shared.Start(t, "refused-start", rollouttest.Gated, "replicas: 2")
	good := s.Desired()
	s.Promotes(good)
	s.Patch("dp/gw", `{"spec":{"replicas":0}}`)
	s.Becomes("statefulset/gw", ".status.replicas", "0")
	s.Patch("dp/gw", `{"spec":{"replicas":2,"serviceAccountName":"typo"}}`)
	s.Says("dp/gw", "ReleaseFailed", "True", `serviceaccount "typo" not found`)
	s.Runs(good)
	assert.Equal(t, good, s.LosePod("gw-0"))

	s.Patch("dp/gw", `{"spec":{"serviceAccountName":"default"}}`)
	s.Ready("gw")
	assert.Equal(t, "default", s.Field("pod/gw-0", ".spec.serviceAccountName"))
}

func TestARefusedChangeThatWasRevertedIsNotDeployed(t *testing.T) {
	s := shared.Start(t, "reverted-change", "replicas: 2")
	good := s.Desired()
	s.Promotes(good)
	s.Patch("dp/gw", `{"spec":{"serviceAccountName":"late","env":[{"name":"REVERTED","value":"x"}]}}`)
	s.Says("dp/gw", "Error", "True", `serviceaccount "late" not found`)
	s.Idle(env.Operator)
	s.Kubectl("create", "serviceaccount", "late")
	s.Patch("dp/gw", `{"spec":{"serviceAccountName":null,"env":null}}`)
	s.Says("dp/gw", "Error", "False")
	s.Idle(env.Operator)
	s.Ready("gw")
	variables := s.Kubectl("get", "statefulsets,pods", "--output=jsonpath={..env[*].name}")
	require.NotContains(t, variables, "REVERTED")
	s.Runs(good)
}
