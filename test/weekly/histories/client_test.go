// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"slices"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// observeAsClient shows the checker the objects around the pods. It reads them from the world's cache.
func (r *run) observeAsClient() {
	service, set := &v1beta3.DataPowerService{}, &appsv1.StatefulSet{}
	if !r.cached("gw", service) {
		return
	}
	view := histories.View{
		Exposed: r.history.Shape.Exposed, Stopped: r.wishes.stopped, Hibernated: r.wishes.hibernated,
		HasSet: r.cached("gw", set), ClaimsReady: claimsReady(service), PullSecrets: map[int][]string{},
		Invalid: r.inputsInvalid,
	}
	if view.HasSet {
		view.SetReplicas = int(*set.Spec.Replicas)
	}
	if view.SetReplicas != r.setReplicas {
		r.setReplicas = view.SetReplicas
		r.checker.Scale(r.wishes.pods(r.setReplicas))
	}
	var template histories.Version
	if view.SetReplicas > r.wishes.pods(view.SetReplicas) {
		template, _ = r.versionOf(podOf(set))
	}
	r.checker.SetReplicas(view.SetReplicas, template)
	isCurrent := service.Generation == r.wishes.generation && !view.Invalid && !view.Hibernated
	// The pod of a correction can exist before the status has dropped the previous rejection.
	isReported := service.Status.ObservedGeneration == service.Generation
	if isCurrent && isReported && service.Status.RolloutState == string(rolloutstate.Rejected) {
		r.checker.Rejected()
		if rolloutstate.PlanOf(set).Verdict.IsAborted() {
			r.checker.Aborted()
		}
	}
	budget := &policyv1.PodDisruptionBudget{}
	view.BlocksDrains = r.cached("gw", budget) && budget.Status.DisruptionsAllowed == 0
	r.observeDoor(&view)
	r.sawPolicy = r.sawPolicy || r.cached("gw", &networkingv1.NetworkPolicy{})
	for ordinal, pod := range r.pods.running {
		view.PullSecrets[ordinal] = r.pullSecretsOfSuccessor(pod)
	}
	r.checker.See(view)
}

// podOf returns the template of a StatefulSet as a pod.
func podOf(set *appsv1.StatefulSet) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: set.Spec.Template.ObjectMeta, Spec: set.Spec.Template.Spec}
	pod.Namespace, pod.Name = set.Namespace, set.Name
	return pod
}

// cached reads an object of the history's namespace from the world's cache, and reports whether it exists.
func (r *run) cached(name string, object client.Object) bool {
	err := r.world.cache.Get(r.Context(), client.ObjectKey{Namespace: r.Namespace, Name: name}, object)
	require.NoError(r, client.IgnoreNotFound(err))
	return err == nil
}

// blocks reports whether the service has a NetworkPolicy that does not admit all clients to a port.
func (r *run) blocks(port int) bool {
	policy := &networkingv1.NetworkPolicy{}
	isPort := func(p networkingv1.NetworkPolicyPort) bool { return p.Port == nil || p.Port.IntValue() == port }
	admits := func(rule networkingv1.NetworkPolicyIngressRule) bool {
		return len(rule.From) == 0 && (len(rule.Ports) == 0 || slices.ContainsFunc(rule.Ports, isPort))
	}
	return r.cached("gw", policy) && !slices.ContainsFunc(policy.Spec.Ingress, admits)
}

// pullSecretsOfSuccessor returns the pull Secrets that Kubernetes would give to a new pod from the same template.
// Without the ServiceAccount there would be no pod.
func (r *run) pullSecretsOfSuccessor(pod *corev1.Pod) []string {
	account := &corev1.ServiceAccount{}
	switch {
	case !r.cached(pod.Spec.ServiceAccountName, account):
		return nil
	case slices.Contains(changedFields(pod.Annotations), "imagePullSecrets"):
		return namesOf(pod.Spec.ImagePullSecrets)
	}
	return namesOf(account.ImagePullSecrets)
}

func namesOf(references []corev1.LocalObjectReference) (names []string) {
	for _, reference := range references {
		names = append(names, reference.Name)
	}
	return names
}

// claimsReady reports whether a service says that it is Ready with its current spec, and that it refuses nothing and
// waits for no site change.
func claimsReady(service *v1beta3.DataPowerService) bool {
	conditions := service.Status.Conditions
	ready := meta.FindStatusCondition(conditions, datapower.ConditionReady)
	refuses := slices.ContainsFunc([]string{
		datapower.ConditionError, datapower.ConditionPending,
		datapower.ConditionReleaseFailed, datapower.ConditionIrreconcilable,
	}, func(name string) bool { return meta.IsStatusConditionTrue(conditions, name) })
	return ready != nil && ready.Status == metav1.ConditionTrue && ready.ObservedGeneration == service.Generation &&
		!refuses && service.Status.SiteChange != string(rolloutstate.PlaceAwaited)
}
