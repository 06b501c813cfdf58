// SPDX-License-Identifier: Apache-2.0

package resetpeering

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func inspectionOf(t *testing.T, u *Terminal) string {
	m := &v1beta2.DataPowerMonitor{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw"}, m))
	return m.Annotations[datapower.InspectAnnotation]
}

func TestAResetIsAskedForOnlyAfterYes(t *testing.T) {
	const requested = "2026-01-02T12:00:00.000000001Z"
	for answer, want := range map[string]string{
		"": "", "n\n": "", "yesterday\n": "", "y\n": requested, "YES\n": requested, "y": requested,
	} {
		t.Run(answer, func(t *testing.T) {
			u := newTerminal(t, Fleet()...)
			u.Input = answer
			err := u.Run("reset-peering", "gw")
			assert.Equal(t, want, inspectionOf(t, u))
			assert.Equal(t, want == "", errors.Is(err, cli.ErrNotConfirmed))
			assert.Contains(t, u.Problem.String(), "Continue? [y/N]")
		})
	}
}

func TestAMonitorThatDoesNotLookAfterPeeringIsNotAsked(t *testing.T) {
	u := newTerminal(t, Service(), Monitor(false))
	assert.ErrorIs(t, u.Run("reset-peering", "gw", "--yes"), ErrNotMonitored)
	assert.Empty(t, inspectionOf(t, u))
}
