// SPDX-License-Identifier: Apache-2.0

//go:build slow

package guides

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// cause is one thing that happens to a service.
type cause func(*world)

func all(causes ...cause) cause {
	return func(w *world) {
		for _, c := range causes {
			c(w)
		}
	}
}

func edit(fields string) cause { return func(w *world) { w.merge(w.service, fields) } }

func annotate(name, value string) cause {
	return edit(fmt.Sprintf("metadata: {annotations: {datapower.ibm.com/%s: %q}}", name, value))
}

func series(lines ...string) cause { return func(w *world) { w.series = append(w.series, lines...) } }

// scale sets the replicas of the StatefulSet, and deletes surplus pods.
func scale(replicas int32) cause {
	return func(w *world) { w.set.Spec.Replicas, w.pods = &replicas, w.pods[:min(int(replicas), len(w.pods))] }
}

// release sets a condition of the chart engine, and the state in the engine's metric.
func release(conditionType string, s metav1.ConditionStatus, reason, message, state string) cause {
	const metric = `datapower_operator_release_state{kind="DataPowerService",namespace="prod",name="gw",state=%q} 1`
	return all(series(fmt.Sprintf(metric, state)), func(w *world) {
		meta.SetStatusCondition(&w.service.Status.Conditions, metav1.Condition{
			Type: conditionType, Status: s, Reason: reason, Message: message, ObservedGeneration: 1,
			LastTransitionTime: plugintest.Before(time.Hour),
		})
	})
}

// held is a change that the operator keeps from the gateways.
func held(state rolloutstate.State, reason, message string) cause {
	return func(w *world) {
		plan := rolloutstate.Plan{
			State: state, Stage: rolloutstate.UseStable, Stable: "gw-old", Desired: "gw-new", Hash: "old",
			Verdict: rolloutstate.Verdict{Reason: reason, Message: message},
			Policy:  rolloutstate.Policy{Operated: true},
		}
		w.record.Stable = &rolloutrecord.Revision{}
		w.set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(plugintest.MustJSON(w.t, plan))}
	}
}

// replaceOnlyGateway is an update without the rollout gate of a service with one replica.
func replaceOnlyGateway(w *world) {
	scale(1)(w)
	w.report()
	w.set.Status.UpdateRevision, w.pods[0].Labels[appsv1.StatefulSetRevisionLabel] = "gw-new", "gw-new"
}

// unready replaces the status of the first pods.
func unready(pods int, since time.Duration, fields string) cause {
	return func(w *world) {
		for _, pod := range w.pods[:pods] {
			pod.Status = corev1.PodStatus{Phase: corev1.PodRunning}
			w.merge(&pod.Status, fields)
			pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{
				Type: corev1.PodReady, Status: "False", LastTransitionTime: plugintest.Before(since),
			})
		}
	}
}

func failProbe(pods int, since time.Duration) cause {
	return unready(pods, since, "containerStatuses: [{name: datapower, state: {running: {}}}]")
}

func crash(pods int) cause {
	return unready(pods, time.Minute, `containerStatuses: [{name: datapower,
  state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]`)
}

func unschedulable(since time.Duration) cause {
	return unready(1, since, `{phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable,
  message: no node matches the selector, lastTransitionTime: `+ago(since)+`}]}`)
}

func refusePod(w *world) {
	event := plugintest.Event("refusal", "StatefulSet", "gw", `pods "gw-3" is forbidden: exceeded quota`, time.Minute)
	w.others = append(w.others, event)
}

func expireIn(d time.Duration) cause {
	period := certificate.Period{NotAfter: plugintest.Now.Add(d).Unix()}
	use := certificate.Use{URL: "cert:///tls.crt", Place: "Secret tls, key tls.crt", Period: period}
	return func(w *world) { w.record.Desired.Certificates = []certificate.Use{use} }
}

// peering is a fault that the sidecar reports on the monitor.
func peering(reason, message string) cause {
	const status = `{phase: Failed, gateways: [{name: gw-1, reason: %s, message: %q}], conditions: [
  {type: PeeringHealthy, status: "False", reason: %[1]s, message: "2 of 3 gateways healthy; gw-1: %[1]s: %[2]s"}]}`
	return func(w *world) { w.merge(&w.monitor.Status, fmt.Sprintf(status, reason, message)) }
}

// repairPeering is the time in which the sidecar removes a stale peer without help.
func repairPeering(w *world) {
	w.merge(&w.monitor.Status, `{phase: Pending, workInProgress: true,
  conditions: [{type: PeeringHealthy, status: Unknown, reason: StalePeers, message: 0 of 3 gateways healthy}]}`)
}

// takeObjectsDown is what the sidecar reports if the gateways lose a key, and spec.metrics is on.
func takeObjectsDown(w *world) {
	const metric = `datapower_object_down{namespace="prod",service="gw",pod=%q,domain="shop",class=%q,object="tls"} 1`
	for _, pod := range w.pods {
		series(fmt.Sprintf(metric, pod.Name, "CryptoKey"), fmt.Sprintf(metric, pod.Name, "Handler"))(w)
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{
			Type: "datapower.ibm.com/objects-healthy", Status: "False", Reason: "ObjectsDown",
			Message: "File not found (CryptoKey shop/tls is down)",
		})
	}
}

func awaitAddress(w *world) {
	var balancer *corev1.Service
	w.merge(w.service, "spec: {expose: {type: LoadBalancer}}")
	w.merge(&balancer, `{spec: {type: LoadBalancer},
  metadata: {namespace: prod, name: gw, managedFields: [{manager: operator, operation: Apply, apiVersion: v1,
    fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:type": {}}}, time: `+ago(time.Hour)+`}]}}`)
	w.others = append(w.others, balancer)
}

func hibernate(w *world) {
	all(annotate("hibernate", "true"), release("Deployed", "False", "Hibernated", "", "Uninstalled"))(w)
	w.set, w.pods = nil, nil
}

// startAgain stops the service, and then starts it.
func startAgain(w *world) {
	pods := w.pods
	all(annotate("stop", "true"), scale(0), (*world).report, annotate("stop", "false"), scale(3))(w)
	w.pods = pods
}

// terminate deletes the first pod after it has run for ten minutes.
func terminate(w *world) {
	w.merge(w.pods[0], fmt.Sprintf("metadata: {finalizers: [kubelet], creationTimestamp: %s, deletionTimestamp: %s}",
		ago(10*time.Minute), ago(-time.Minute)))
}

// evictOnlyGateway drains the node of a service whose pods the operator replaces.
func evictOnlyGateway(w *world) {
	w.set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	all(scale(1), (*world).report, failProbe(1, time.Second), terminate)(w)
}

// missReadinessTimeout is the restart of a gateway that has never been ready.
var missReadinessTimeout = all(edit("spec: {readinessTimeoutSeconds: 300}"), terminate, unready(1, 5*time.Minute,
	"containerStatuses: [{name: datapower, state: {running: {startedAt: "+ago(5*time.Minute)+"}}}]"))

func refuseWake(w *world) {
	all(hibernate, (*world).report, annotate("hibernate", "false"))(w)
	w.series = nil
	release("ReleaseFailed", "True", "InstallError", "StatefulSet gw: exceeded quota", "Failed")(w)
}
