// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/json"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

func shopCommands(port int) string { return fmt.Sprintf("port %d\npassword hush\n", port) }

// twoRevisions returns a service whose ConfigMap had port 1, then port 2, and now has this one; 0 means that it was deleted.
// Its Secret changed too.
func twoRevisions(t *testing.T, port int) *terminal {
	s, set := running(2, "True"), statefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType)
	s.Spec.Domains = []v1beta3.Domain{{Name: "shop", DPApp: &v1beta3.DPApp{Config: []string{"shop"}}}}
	set.UID, set.Status.CurrentRevision = "set", "gw-2"
	spec, err := json.Marshal(s.Spec)
	require.NoError(t, err)
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "prod", Name: name} }
	objects := []client.Object{s, set}
	for number := 1; number <= 2; number++ {
		parts, err := revision.Packer{Service: "gw"}.Snapshot(revision.Snapshot{
			ConfigMaps: map[string]map[string][]byte{"shop": {"shop.cfg": []byte(shopCommands(number))}, "foreign": {"a": nil}},
			Secrets:    map[string]string{"tls": fmt.Sprint(number), "admin": "same"},
		})
		require.NoError(t, err)
		projected := &corev1.ProjectedVolumeSource{}
		for _, part := range parts {
			objects = append(objects, &corev1.ConfigMap{ObjectMeta: named(part.Name), BinaryData: part.Data})
			projected.Sources = append(projected.Sources, corev1.VolumeProjection{
				ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: corev1.LocalObjectReference{Name: part.Name}},
			})
		}
		set.Spec.Template.Spec.Volumes = []corev1.Volume{{Name: revision.Volume, VolumeSource: corev1.VolumeSource{Projected: projected}}}
		stored := &appsv1.ControllerRevision{ObjectMeta: named(fmt.Sprint("gw-", number)), Revision: int64(number)}
		stored.Labels = map[string]string{datapower.ServiceLabel: "gw"}
		stored.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
		stored.Data.Raw, err = json.Marshal(set)
		require.NoError(t, err)
		r := rollout(number, true)
		r.Annotations[datapower.ServiceSpecAnnotation] = string(spec)
		objects = append(objects, stored, r)
	}
	if port != 0 {
		objects = append(objects, &corev1.ConfigMap{ObjectMeta: named("shop"), Data: map[string]string{"shop.cfg": shopCommands(port)}})
	}
	return newTerminal(t, objects...)
}

func shopOf(t *testing.T, u *terminal) string {
	shop := &corev1.ConfigMap{}
	require.NoError(t, u.objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "shop"}, shop))
	return shop.Data["shop.cfg"]
}

func TestUndoRestoresConfigMapsWithoutARecord(t *testing.T) {
	for name, c := range map[string]struct{ live, want int }{
		"rolled out": {2, 1}, "not applied": {3, 2}, "deleted": {0, 2},
	} {
		t.Run(name, func(t *testing.T) {
			u := twoRevisions(t, c.live)
			require.NoError(t, u.run("rollout", "undo", "gw", "--yes"))
			assert.Equal(t, shopCommands(c.want), shopOf(t, u))
			assert.NotContains(t, u.out.String(), "foreign", "the spec does not name it")
		})
	}
}

func TestUndoShowsContentAndNamesSecrets(t *testing.T) {
	u := twoRevisions(t, 2)
	require.ErrorIs(t, u.run("rollout", "undo", "gw"), ErrNotConfirmed)
	assert.Contains(t, u.out.String(),
		"+++ revision 1/ConfigMap/shop/shop.cfg\n@@ -1,2 +1,2 @@\n-port 2\n+port 1\n password \"<removed>\"\n")
	assert.Contains(t, u.problem.String(), "restore them yourself: tls.")
	assert.Equal(t, shopCommands(2), shopOf(t, u))
}

func TestRolloutStatusWaitsForAnEditedConfigMap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		require.NoError(t, twoRevisions(t, 2).run("rollout", "status", "gw", "--timeout", "9s"))
		start := time.Now()
		err := twoRevisions(t, 3).run("rollout", "status", "gw", "--timeout", "9s")
		require.ErrorIs(t, err, ErrTimeout)
		assert.ErrorContains(t, err, notApplied)
		assert.Equal(t, 9*time.Second, time.Since(start))
	})
}

func TestRolloutStatusFailsUntilAChangeIsCorrected(t *testing.T) {
	for _, condition := range []string{datapower.ConditionIrreconcilable, datapower.ConditionReleaseFailed, datapower.ConditionError} {
		synctest.Test(t, func(t *testing.T) {
			s := running(2, "False")
			s.Status.Conditions = append(s.Status.Conditions,
				metav1.Condition{Type: condition, Status: "True", Reason: "Bad", Message: "why"})
			u := newTerminal(t, s, statefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType))
			assert.EqualError(t, u.run("rollout", "status", "gw"), "the rollout is stopped: Bad: why")
			assert.ErrorIs(t, u.run("rollout", "status", "gw", "--watch"), ErrStopped)
			time.AfterFunc(5*time.Second, func() {
				s.Status = running(2, "True").Status
				assert.NoError(t, u.objects.Update(t.Context(), s))
			})
			assert.NoError(t, u.run("rollout", "status", "gw", "--watch"))
		})
	}
}

func TestOnlyAStopThatCanBeOverriddenIsAccepted(t *testing.T) {
	for _, c := range []struct {
		reason, input, want string
		err                 error
	}{{"ObjectsDown", "y", "gw-2", nil},
		{"ObjectsDown", "n", "", ErrNotConfirmed}, {"SuccessorRefused", "y", "", ErrNotAcceptable}} {
		u := newTerminal(t, running(2, "False"), statefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType),
			progressingAs(rollout(2, false), "False", c.reason, "why"))
		u.input = c.input
		assert.ErrorIs(t, u.run("rollout", "accept", "gw"), c.err)
		assert.Equal(t, c.want, serviceOf(t, u).Annotations[datapower.AcceptRevisionAnnotation])
	}
}

// failedGateway returns a gated service whose updated pod cannot be scheduled, before or after the gate's verdict.
func failedGateway(t *testing.T, rejected bool) *terminal {
	s, r := running(2, "False"), progressingAs(rollout(2, false), "False", "GatewayFailed", "why")
	s.Spec.RolloutGate = &v1beta3.RolloutGate{}
	s.Status.Conditions = append(s.Status.Conditions, metav1.Condition{Type: "Pending", Status: "True", Reason: "Unschedulable"})
	if rejected {
		verdict, err := json.Marshal(rolloutstate.Reject(s.Spec.RolloutGate, "GatewayFailed", "why"))
		require.NoError(t, err)
		r.Annotations[datapower.VerdictAnnotation] = string(verdict)
	}
	return newTerminal(t, s, statefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType), r)
}

func TestAPodThatCannotStartIsAcceptedOnlyAgainstTheGate(t *testing.T) {
	assert.ErrorIs(t, failedGateway(t, false).run("rollout", "accept", "gw", "--yes"), ErrNotAcceptable)
	assert.NoError(t, failedGateway(t, true).run("rollout", "accept", "gw", "--yes"))
}

func TestRolloutStatusWaitsForANodeUntilTheGateRejects(t *testing.T) {
	assert.NoError(t, failedGateway(t, false).run("rollout", "status", "gw"))
	assert.ErrorIs(t, failedGateway(t, true).run("rollout", "status", "gw"), ErrStopped)
}
