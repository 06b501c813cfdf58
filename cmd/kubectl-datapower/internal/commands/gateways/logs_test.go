// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestEachLineOfTheLogsNamesItsPod(t *testing.T) {
	u := newTerminal(t, Fleet()...)
	require.NoError(t, u.Run("logs", "gw"))
	Golden(t, "logs.txt", u.Out.String())
}

func TestLogsTakeTheNameOfAPod(t *testing.T) {
	u := newTerminal(t, Fleet()...)
	for _, name := range []string{"gw-1", "pod/gw-1"} {
		require.NoError(t, u.Run("logs", name))
		assert.Equal(t, "[gw-1] fake logs\n", u.Out.String())
	}
	assert.ErrorIs(t, newTerminal(t, Service()).Run("logs", "gw"), ErrNoPods)
}

func TestLogsReadInitContainersAndSidecarsOfThePodsThatHaveThem(t *testing.T) {
	updated := Pod("gw-1", "", corev1.ConditionTrue)
	updated.Spec.InitContainers = []corev1.Container{
		{Name: "setup"}, {Name: "shipper", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)},
	}
	u := newTerminal(t, Pod("gw-0", "", corev1.ConditionTrue), updated)
	for _, container := range []string{"setup", "shipper"} {
		require.NoError(t, u.Run("logs", "gw", "-c", container))
		assert.Equal(t, "[gw-1] fake logs\n", u.Out.String())
		assert.Contains(t, u.Problem.String(), "pod gw-0 has no container "+container)
	}
	assert.ErrorContains(t, u.Run("logs", "gw", "-c", "other"), "choose one of datapower, setup, shipper")
}

func TestSinceIsRoundedUpToWholeSeconds(t *testing.T) {
	assert.Equal(t, &corev1.PodLogOptions{Container: "shipper", SinceSeconds: new(int64(1))},
		logFlags{container: "shipper", tail: -1, since: time.Millisecond}.options())
}
