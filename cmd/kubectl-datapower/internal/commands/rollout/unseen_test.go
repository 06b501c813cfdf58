// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/observed"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestARolloutIsNotCompleteWhileAnAnnotationDiffersFromTheStatus(t *testing.T) {
	for _, key := range operating.Keys {
		for _, change := range [][2]string{{"", "true"}, {"true", ""}, {"1h", "2h"}, {"false", "false"}} {
			versions := observed.Versions{"Secret/optional": ""}
			versions.SetAnnotations(map[string]string{key: change[0]}, key)
			s := Running(2, "True")
			s.Status.ObservedVersions = versions
			s.Annotations = map[string]string{key: change[1]}
			u := newTerminal(t, s, StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType))
			require.NoError(t, u.Run("rollout", "status", "gw"))
			assert.Equal(t, change[0] == change[1], strings.Contains(u.Out.String(), "complete"), "%s %q", key, change)
		}
	}
}

func TestOnlyAWaitingSiteChangeCanBeIgnored(t *testing.T) {
	for name, c := range map[string]struct {
		state                   rolloutstate.State
		ready                   metav1.ConditionStatus
		seenVersion, flag, want string
	}{
		"with the flag":        {rolloutstate.Waiting, "True", "", "true", "complete"},
		"without the flag":     {rolloutstate.Waiting, "True", "", "false", "in progress"},
		"a gateway is down":    {rolloutstate.Waiting, "False", "", "true", "in progress"},
		"an unseen Secret":     {rolloutstate.Waiting, "True", "1", "true", "in progress"},
		"the change has begun": {rolloutstate.Verifying, "True", "", "true", "in progress"},
	} {
		s := Running(2, c.ready)
		s.Status.ObservedVersions = map[string]string{"Secret/optional": c.seenVersion}
		set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
		set.Status.Replicas = 2
		set.Status.UpdatedReplicas = 2
		plan := rolloutstate.Plan{State: c.state, Stage: rolloutstate.UseStable, Stable: "gw-2", Hash: "hash"}
		set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(MustJSON(t, plan))}
		u := newTerminal(t, s, set, Rollout(2, true))
		require.NoError(t, u.Run("rollout", "status", "gw", "--ignore-site-change="+c.flag), name)
		assert.Contains(t, u.Out.String(), "prod/gw: "+c.want+"\n", name)
	}
}

func TestVersionsThatAnOlderOperatorHasLeftBehindAreNotAwaited(t *testing.T) {
	for deployed, want := range map[string]string{"first-objects": "in progress", "second-objects": "complete"} {
		versions := observed.Versions{"Secret/optional": "1"}
		versions.SetDigest("first")
		s := Running(2, "True")
		s.Status.ObservedVersions = versions
		s.Status.DeployedRelease = &v1beta3.DeployedRelease{Revision: s.Generation, InventoryDigest: deployed}
		u := newTerminal(t, s, StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType))
		require.NoError(t, u.Run("rollout", "status", "gw"))
		assert.Contains(t, u.Out.String(), want)
	}
}

func TestACompleteRolloutNamesTheRulesThatMayHoldAChangeBack(t *testing.T) {
	const rules = "Ingress:/spec/rules,Service:/spec/type"
	for annotation, want := range map[string]string{
		rules:        "Not checked: the fields that keep their live values because of ignore-drift: " + rules + ".\n",
		"no pointer": "",
	} {
		s := Running(2, "True")
		s.Annotations = map[string]string{operating.IgnoreDriftAnnotation: annotation}
		versions := observed.Versions{"Secret/optional": ""}
		versions.SetAnnotations(s.Annotations, operating.IgnoreDriftAnnotation)
		s.Status.ObservedVersions = versions
		u := newTerminal(t, s, StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType))
		require.NoError(t, u.Run("rollout", "status", "gw"))
		assert.Contains(t, u.Out.String(), "complete")
		assert.Equal(t, want, u.Problem.String())
	}
}
