// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"
	"slices"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const replicasRule = "StatefulSet:/spec/replicas"

// wishes is what the user has said about the number of pods.
type wishes struct {
	generation          int64
	replicas            int
	stopped, hibernated bool
	// leftToOthers means that an autoscaler or an outside scaler decides the number.
	leftToOthers bool
	// surges means that the spec or a chart value asks for an extra pod, and that nothing rules that pod out.
	surges bool
	// wasZero means that the spec has had 0 replicas. The other program may then leave the StatefulSet empty.
	wasZero bool
}

func (w *wishes) read(service *v1beta3.DataPowerService, site histories.Site) {
	w.generation, w.replicas = service.Generation, int(*service.Spec.Replicas)
	w.wasZero = w.wasZero || w.replicas == 0
	w.stopped = service.Annotations[datapower.StopAnnotation] == "true"
	w.hibernated = service.Annotations[datapower.HibernateAnnotation] == "true"
	w.leftToOthers = service.Spec.PodAutoScaling != nil || slices.Contains(rulesOf(service), replicasRule)
	isAsked := rolloutstate.AsksForSurge(&service.Spec)
	if service.Spec.UpdateStrategy.MaxSurge == nil {
		isAsked = site.Surge
	}
	w.surges = isAsked && !w.leftToOthers && len(rolloutstate.SurgeConflicts(&service.Spec)) == 0
}

// pods returns how many pods the service must have while its StatefulSet has a number of replicas.
func (w *wishes) pods(setReplicas int) int {
	switch {
	case w.stopped || w.hibernated:
		return 0
	case !w.leftToOthers:
		return w.replicas
	case w.wasZero:
		return setReplicas
	}
	return max(setReplicas, 1)
}

// scaleFromOutside leaves the number of replicas to another program, which then scales the service unless it is
// stopped.
func (r *run) scaleFromOutside(replicas int) {
	r.addRule(replicasRule)
	r.readWishes()
	if r.pass(betweenEdits); r.wishes.stopped || replicas == 0 {
		return
	}
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: "gw"}}
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas))
	err := r.Kube.Patch(r.Context(), set, patch, client.FieldOwner("outside-scaler"))
	require.NoError(r, client.IgnoreNotFound(err))
}
