// SPDX-License-Identifier: Apache-2.0

package plugintest

import (
	"encoding/json"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

var Now = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

func Before(d time.Duration) metav1.Time { return metav1.NewTime(Now.Add(-d)) }

func Service() *v1beta3.DataPowerService {
	return &v1beta3.DataPowerService{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: "gw", UID: "u1", CreationTimestamp: Before(48 * time.Hour),
		},
		Spec: v1beta3.DataPowerServiceSpec{
			Version: "10.6-lts", Replicas: ptr.To[int32](2),
			Env: []corev1.EnvVar{{Name: "HARMLESS", Value: "hush-env"}}, InitCmds: []string{"login hush-init"},
		},
		Status: v1beta3.DataPowerServiceStatus{
			Phase:        datapower.PhaseRunning,
			RolloutState: "Stable",
			Versions:     &v1beta3.Versions{Reconciled: "10.6.0.1"},
			DeployedRelease: &v1beta3.DeployedRelease{
				Name: "gw", Revision: 3, Chart: "datapowerservice-0.1.0", Manifest: "hush-manifest",
			},
			Conditions: []metav1.Condition{{
				Type: "Ready", Status: "True", Reason: "StatefulSetReady", Message: "StatefulSet replicas ready: 1/2",
			}},
		},
	}
}

func Monitor(monitoring bool) *v1beta2.DataPowerMonitor {
	return &v1beta2.DataPowerMonitor{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "u2"},
		Spec:       v1beta2.DataPowerMonitorSpec{MonitorGatewayPeering: &monitoring},
		Status: v1beta2.DataPowerMonitorStatus{
			Phase: datapower.PhaseRunning,
			Conditions: []metav1.Condition{{
				Type: "PeeringHealthy", Status: "False", Reason: "ResetFailed",
				Message: "inspected 3 of 4 gateways",
			}},
			LastWork: &v1beta2.MonitorWork{
				Completed: Before(5 * time.Minute), Result: "Failed", StalePeersFound: 1, ResetsDone: 1,
			},
			Gateways: []v1beta2.MonitoredGateway{
				{Name: "gw-0", Address: "10.0.0.1", Peerings: []v1beta2.MonitoredPeering{
					{Domain: "default", Name: "sessions", Primary: true},
					{Domain: "shop", Name: "tokens", DisconnectedPeers: []string{"10.0.0.2"}, Reason: "LinkDown"},
				}},
				{Name: "gw-1", Address: "10.0.0.2", Peerings: []v1beta2.MonitoredPeering{{
					Domain: "default", Name: "sessions", StalePeers: []string{"10.0.0.8", "10.0.0.9"},
					Reason: "ResetFailed", Message: "Restart\nthe pod.",
				}}},
				{Name: "gw-2", Address: "10.0.0.3"},
				{Name: "gw-3", Reason: "PodNotReady", Message: "The pod has no address."},
			},
		},
	}
}

func Pod(name, ip string, ready corev1.ConditionStatus) *corev1.Pod {
	p := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: name, Labels: map[string]string{datapower.ServiceLabel: "gw"},
			CreationTimestamp: Before(time.Hour),
			Annotations:       map[string]string{"kubectl.kubernetes.io/last-applied-configuration": "hush-applied"},
		},
		Spec: corev1.PodSpec{NodeName: "node-a", Containers: []corev1.Container{{
			Name: datapower.ContainerName, Args: []string{"hush-args"},
			Env: []corev1.EnvVar{{Name: "A", Value: "hush-pod-env"}},
		}}},
		Status: corev1.PodStatus{
			Phase: corev1.PodRunning, PodIP: ip,
			Conditions:        []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}},
			ContainerStatuses: []corev1.ContainerStatus{{Name: datapower.ContainerName, RestartCount: 2}},
		},
	}
	if ready == corev1.ConditionFalse {
		p.Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	}
	return p
}

func Event(name, kind, object, message string, ago time.Duration) *corev1.Event {
	return &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name}, Type: "Warning", Reason: "Because",
		Message:        message,
		InvolvedObject: corev1.ObjectReference{Kind: kind, Namespace: "prod", Name: object}, LastTimestamp: Before(ago),
	}
}

func Fleet() []client.Object {
	return []client.Object{
		Service(), Monitor(true), Rollout(1, true), Pod("gw-1", "10.0.0.2", corev1.ConditionFalse),
		Pod("gw-0", "10.0.0.1", corev1.ConditionTrue),
		Event("e1", "Pod", "gw-1", "older\x1b[31m with password=hush-event", 3*time.Minute),
		Event("e2", "DataPowerMonitor", "gw", "newer", time.Minute),
		Event("e3", "Pod", "other-0", "of another service", time.Second),
		&corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: "prod", Name: "gw-init", Labels: map[string]string{datapower.ServiceLabel: "gw"},
			},
			Data: map[string]string{"init": "hush-config"},
		},
		&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: "prod", Name: "gw-admin", Labels: map[string]string{datapower.ServiceLabel: "gw"},
			},
			Data: map[string][]byte{"password": []byte("hush-secret")},
		},
	}
}

// Rollout returns a rollout of service(). Its revision has the image image:<number> and 5 replicas.
func Rollout(number int, complete bool) *v1beta1.DataPowerRollout {
	spec := Service().Spec
	spec.Image, spec.Replicas = fmt.Sprintf("image:%d", number), ptr.To[int32](5)
	text, _ := json.Marshal(spec) // a spec can be written
	return &v1beta1.DataPowerRollout{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: fmt.Sprintf("gw-%d", number),
			CreationTimestamp: Before(time.Hour / time.Duration(number)),
			Labels:            map[string]string{datapower.ServiceLabel: "gw"},
			OwnerReferences: []metav1.OwnerReference{
				*metav1.NewControllerRef(Service(), v1beta3.GroupVersion.WithKind("DataPowerService")),
			},
			Annotations: map[string]string{
				datapower.RevisionAnnotation: strconv.Itoa(number), datapower.ServiceSpecAnnotation: string(text),
			},
		},
		Status: v1beta1.DataPowerRolloutStatus{
			WorkComplete: complete,
			Gateways:     []v1beta1.RolloutGateway{{Name: "gw-0", State: "Updated"}, {Name: "gw-1", State: "Updated"}},
		},
	}
}

// Forged returns a complete rollout with the highest number, which another object controls.
func Forged() *v1beta1.DataPowerRollout {
	r := Rollout(99, true)
	r.OwnerReferences[0].UID = "another"
	return r
}

func StatefulSet(updateRevision string, strategy appsv1.StatefulSetUpdateStrategyType) *appsv1.StatefulSet {
	return &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"},
		Spec: appsv1.StatefulSetSpec{
			Replicas: new(int32(2)), UpdateStrategy: appsv1.StatefulSetUpdateStrategy{Type: strategy},
		},
		Status: appsv1.StatefulSetStatus{UpdateRevision: updateRevision, ReadyReplicas: 2},
	}
}

// Running returns the service with the image of a revision, which the operator has applied.
func Running(number int, ready metav1.ConditionStatus) *v1beta3.DataPowerService {
	s := Service()
	s.Spec.Image = fmt.Sprintf("image:%d", number)
	if s.Status.Conditions[0].Status = ready; ready == metav1.ConditionTrue {
		s.Status.Conditions[0].Message = "StatefulSet replicas ready: 2/2"
	}
	return s
}

func ProgressingAs(
	r *v1beta1.DataPowerRollout, status metav1.ConditionStatus, reason, message string,
) *v1beta1.DataPowerRollout {
	r.Status.Conditions = []metav1.Condition{{Type: "Progressing", Status: status, Reason: reason, Message: message}}
	r.Status.Gateways[0].State, r.Status.Gateways[1].State = "Waiting", "Starting"
	return r
}

func ServiceOf(t *testing.T, u *Terminal) *v1beta3.DataPowerService {
	s := &v1beta3.DataPowerService{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw"}, s))
	return s
}
