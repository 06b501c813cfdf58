// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAWatchPrintsEachLastingStepOnceAndThenTheUsualBlock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := Running(2, "False")
		s.Status.Step = &v1beta3.Step{Reason: "Step", Message: "first"}
		u := newTerminal(t, s, StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType))
		go func() {
			time.Sleep(watchInterval / 2)
			for message := range strings.FieldsSeq("short second second second first first third third") {
				s.Status.Step.Message = message
				assert.NoError(t, u.Objects.Update(t.Context(), s))
				time.Sleep(watchInterval)
			}
			s.Status = Running(2, "True").Status
			assert.NoError(t, u.Objects.Update(t.Context(), s))
		}()
		require.NoError(t, u.Run("rollout", "status", "gw", "--watch"))
		watched := u.Out.String()
		require.NoError(t, u.Run("rollout", "status", "gw"))
		assert.Equal(t, "Step      first\nStep      second\nStep      third\n\n"+u.Out.String(), watched)
	})
}

func TestAWriteOfTheStatefulSetDoesNotReadLikeAnUnappliedChange(t *testing.T) {
	s := Running(2, "False")
	s.Status.Step = &v1beta3.Step{Reason: "Step", Message: "updated 2/3"}
	set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	set.Generation = 1
	assert.Equal(t, "Step: updated 2/3", progressOf(revisions.Revisions{Service: s, Set: set}).reason)
}
