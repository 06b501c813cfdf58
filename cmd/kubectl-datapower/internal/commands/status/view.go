// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// shownEvents is the number of events on a screen.
const shownEvents = 8

// Screen is the output of the command status, also as JSON.
type Screen struct {
	Service  ServiceView   `json:"service"`
	Problems []ProblemView `json:"problems"`
	// Rollout is the state of the rollout. It is empty until the service has a StatefulSet.
	Rollout string `json:"rollout,omitempty"`
	// Revision is the newest revision of the pods, if it is known.
	Revision string `json:"revision,omitempty"`
	// Commit and StableCommit are the commits that deploy has recorded for the newest and for the stable revision.
	Commit       string `json:"commit,omitempty"`
	StableCommit string `json:"stableCommit,omitempty"`
	// Cause is that of the newest change.
	Cause string `json:"cause,omitempty"`
	// Step and Canary are those of the service's status.
	Step    *v1beta3.Step   `json:"step,omitempty"`
	Canary  *v1beta3.Canary `json:"canary,omitempty"`
	Release *ReleaseView    `json:"release,omitempty"`
	Pods    []PodView       `json:"pods"`
	Peering PeeringScreen   `json:"peering"`
	Events  []EventView     `json:"events"`
	// Object is the service that the screen describes.
	Object *v1beta3.DataPowerService `json:"-"`
	plan   rolloutstate.Plan
	shown  shownText
	// soakingNumber is the number of the soaking revision. It is 0 without a soak, or if the number is unknown.
	soakingNumber int64
}

// ServiceView is the summary of a DataPowerService.
type ServiceView struct {
	Namespace  string             `json:"namespace"`
	Name       string             `json:"name"`
	Phase      string             `json:"phase"`
	Version    string             `json:"version"`    // as the spec has it
	Reconciled string             `json:"reconciled"` // exact, "" while unknown
	Desired    int32              `json:"wanted"`     // pods
	Ready      int                `json:"ready"`      // pods
	Created    metav1.Time        `json:"created"`
	Conditions []metav1.Condition `json:"conditions"`
}

// ReleaseView is the deployed Helm release.
type ReleaseView struct {
	Name     string `json:"name"`
	Revision int64  `json:"revision"`
	Chart    string `json:"chart"`
}

// PodView is the summary of a gateway's pod.
type PodView struct {
	Name     string      `json:"name"`
	Ready    bool        `json:"ready"`
	State    string      `json:"state"` // the phase, or why the gateway's container does not run
	Restarts int32       `json:"restarts"`
	IP       string      `json:"ip"`
	Node     string      `json:"node"`
	Created  metav1.Time `json:"created"`
	Revision string      `json:"revision,omitempty"`
	// Traffic is true if the pod is ready, is not terminating, and is not excluded from the client Service.
	Traffic bool `json:"traffic"`
	// Listeners names the exposed ports on which the gateway is known not to listen.
	Listeners string `json:"listenersDown,omitempty"`
	// Failing is the container that keeps the pod from being ready. That container may be a sidecar.
	Failing *ContainerView `json:"failingContainer,omitempty"`
}

// PeeringScreen is the state that the monitor reports.
type PeeringScreen struct {
	Monitor    string                     `json:"monitor"` // its phase, or none
	Monitoring bool                       `json:"monitoring"`
	Healthy    string                     `json:"healthy"` // True, False or Unknown
	Reason     string                     `json:"reason"`
	Gateways   []v1beta2.MonitoredGateway `json:"gateways"`
	LastWork   *v1beta2.MonitorWork       `json:"lastWork,omitempty"`
	Conditions []metav1.Condition         `json:"conditions,omitempty"`
	InProgress bool                       `json:"workInProgress"`
	Pending    bool                       `json:"workPending"`
}

// EventView is the summary of an event.
type EventView struct {
	Last    metav1.Time `json:"last"`
	Type    string      `json:"type"`
	Reason  string      `json:"reason"`
	Object  string      `json:"object"`
	Message string      `json:"message"`
	action  string
}

// eventsOf returns the events of the service, its monitor, its StatefulSet and its pods, oldest first.
func eventsOf(all []corev1.Event, name string, pods []PodView) []corev1.Event {
	ours := sets.New("DataPowerService/"+name, "DataPowerMonitor/"+name, "StatefulSet/"+name)
	for i := range pods {
		ours.Insert("Pod/" + pods[i].Name)
	}
	var out []corev1.Event
	for i := range all {
		if ours.Has(all[i].InvolvedObject.Kind + "/" + all[i].InvolvedObject.Name) {
			out = append(out, all[i])
		}
	}
	slices.SortStableFunc(out, func(a, b corev1.Event) int {
		return cmp.Or(lastSeen(a).Compare(lastSeen(b)), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// lastSeen returns the time of the last occurrence, for both event APIs.
func lastSeen(e corev1.Event) time.Time {
	switch {
	case e.Series != nil && !e.Series.LastObservedTime.IsZero():
		return e.Series.LastObservedTime.Time
	case !e.LastTimestamp.IsZero():
		return e.LastTimestamp.Time
	case !e.EventTime.IsZero():
		return e.EventTime.Time
	}
	return e.CreationTimestamp.Time
}

// Read reads the objects of a service, and returns their summary.
func Read(ctx context.Context, c cli.Clients, name string) (Screen, error) {
	out, err := readState(ctx, c, name)
	if err != nil {
		return Screen{}, err
	}
	all := &corev1.EventList{}
	if err := c.Objects.List(ctx, all, client.InNamespace(c.Namespace)); err != nil {
		return Screen{}, fmt.Errorf("list events in %s: %w", c.Namespace, err)
	}
	events := eventsOf(all.Items, name, out.Pods)
	for _, e := range events[max(0, len(events)-shownEvents):] {
		out.Events = append(out.Events, EventView{
			Last: metav1.NewTime(lastSeen(e)), Type: e.Type, Reason: e.Reason,
			Object: e.InvolvedObject.Kind + "/" + e.InvolvedObject.Name, Message: e.Message, action: e.Action,
		})
	}
	return out, nil
}

// readState returns a screen without events.
func readState(ctx context.Context, c cli.Clients, name string) (Screen, error) {
	svc, err := c.ReadService(ctx, name)
	if err != nil {
		return Screen{}, err
	}
	monitor := &v1beta2.DataPowerMonitor{}
	if err := c.Objects.Get(ctx, client.ObjectKeyFromObject(svc), monitor); apierrors.IsNotFound(err) {
		monitor = nil
	} else if err != nil {
		return Screen{}, fmt.Errorf("read DataPowerMonitor %s/%s: %w", c.Namespace, name, err)
	}
	pods, err := c.PodsOf(ctx, name)
	if err != nil {
		return Screen{}, err
	}
	if len(pods) == 0 || awaitsMove(svc.Status.Conditions) { // The pods of another operator lack our label.
		wanted := ptr.Deref(svc.Spec.Replicas, v1beta3.DefaultReplicas)
		old, err := foreign.Find(ctx, c.Objects, client.ObjectKeyFromObject(svc), wanted)
		if err == nil && old.AwaitMove() {
			pods = old.Pods
		}
	}
	// The screen is useful without these two objects, so each one stays empty after an error.
	set := &appsv1.StatefulSet{}
	_ = c.Objects.Get(ctx, client.ObjectKeyFromObject(svc), set)
	front := &corev1.Service{}
	_ = c.Objects.Get(ctx, client.ObjectKeyFromObject(svc), front)
	out := newScreen(svc, monitor, pods, set, front, readSoakingNumber(ctx, c, svc, set))
	deployed := releases.Read(ctx, c, name)
	out.Commit = deployed.CommitOf(revisions.NewestOfUser(set))
	stable, _ := revisions.Names(set)
	out.StableCommit = deployed.CommitOf(stable)
	return out, nil
}

// readSoakingNumber returns [Screen.soakingNumber]. The screen needs no permission for DataPowerRollouts.
func readSoakingNumber(
	ctx context.Context, c cli.Clients, svc *v1beta3.DataPowerService, set *appsv1.StatefulSet,
) int64 {
	if svc.Status.RolloutState != string(rolloutstate.Soaking) {
		return 0
	}
	rollouts, _ := revisions.ReadRollouts(ctx, c, svc)
	if len(rollouts) == 0 || rollouts[0].Name != rolloutstate.PlanOf(set).Desired {
		return 0
	}
	return rolloutstate.Number(&rollouts[0])
}

// newScreen summarises the objects of a service. The monitor may be nil, and set and front may be empty.
func newScreen(
	svc *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor, pods []corev1.Pod, set *appsv1.StatefulSet,
	front *corev1.Service, soakingNumber int64,
) Screen {
	out := Screen{
		Service: ServiceView{
			Namespace: svc.Namespace, Name: svc.Name, Phase: string(svc.Status.Phase), Version: svc.Spec.Version,
			Desired: ptr.Deref(cmp.Or(svc.Status.DesiredReplicas, svc.Spec.Replicas), v1beta3.DefaultReplicas),
			Created: svc.CreationTimestamp, Conditions: svc.Status.Conditions,
		},
		Rollout: svc.Status.RolloutState, Pods: []PodView{}, Events: []EventView{},
		Peering: peeringOf(svc, monitor), Object: svc, Step: svc.Status.Step, Canary: svc.Status.Canary,
		Cause: rolloutstate.CleanCause(ptr.Deref(svc.Status.Change, v1beta3.Change{}).Cause),

		soakingNumber: soakingNumber,
	}
	// An autoscaler or a stop overrides the spec, and an earlier operator does not report the desired gateways.
	if set.Name != "" {
		out.Service.Desired, out.plan = rolloutstate.ReplicasOf(set), rolloutstate.PlanOf(set)
		out.Revision = rolloutstate.TowardsDesired(set, nil).Status.UpdateRevision
	}
	selector := labels.Everything() // Without a client Service, all ready pods count.
	if metav1.IsControlledBy(front, svc) {
		selector = labels.SelectorFromValidatedSet(front.Spec.Selector)
	}
	if svc.Status.Versions != nil {
		out.Service.Reconciled = svc.Status.Versions.Reconciled
	}
	if r := svc.Status.DeployedRelease; r != nil {
		out.Release = &ReleaseView{Name: r.Name, Revision: r.Revision, Chart: r.Chart}
	}
	for i := range pods {
		view := podView(pods[i])
		isSelected := selector.Matches(labels.Set(pods[i].Labels))
		view.Traffic = isSelected && gatewaypod.Serves(&pods[i])
		if view.Ready {
			out.Service.Ready++
		}
		out.Pods = append(out.Pods, view)
	}
	out.Service.Ready = int(rolloutstate.GatewaysAmong(set, int32(out.Service.Ready))) //nolint:gosec // It counts pods.
	// A list of services does not read the pods of another operator.
	if len(pods) == 0 && awaitsMove(svc.Status.Conditions) {
		out.Service.Ready = int(ptr.Deref(svc.Status.ReadyReplicas, 0))
	}
	out.Problems, out.shown = diagnose(out)
	return out
}

// awaitsMove reports whether the operator has found the gateways of another operator.
func awaitsMove(conditions []metav1.Condition) bool {
	pending := meta.FindStatusCondition(conditions, datapower.ConditionPending)
	return pending != nil && pending.Reason == datapower.ReasonForeignGateways
}

func podView(pod corev1.Pod) PodView {
	out := PodView{
		Name: pod.Name, State: string(pod.Status.Phase), IP: pod.Status.PodIP, Node: pod.Spec.NodeName,
		Created: pod.CreationTimestamp,
	}
	container := gatewaypod.Container(&pod)
	out.Ready, _ = gatewaypod.Ready(&pod)
	out.Restarts, out.Revision = container.RestartCount, gatewaypod.Revision(&pod)
	out.Failing = failingContainer(&pod)
	objects := gatewaypod.Condition(&pod, datapower.PodConditionObjectsUp)
	if objects.Status == corev1.ConditionFalse && objects.Reason == datapower.ReasonPortClosed {
		all := sentences(objects.Message)
		out.Listeners = all[len(all)-1]
	}
	if container.State.Waiting != nil {
		out.State = container.State.Waiting.Reason
	}
	if pod.DeletionTimestamp != nil {
		out.State = "Terminating"
	}
	return out
}

func peeringOf(service *v1beta3.DataPowerService, m *v1beta2.DataPowerMonitor) PeeringScreen {
	if m == nil {
		return PeeringScreen{Monitor: "none", Healthy: "Unknown", Gateways: []v1beta2.MonitoredGateway{}}
	}
	condition := meta.FindStatusCondition(m.Status.Conditions, datapower.ConditionPeeringHealthy)
	healthy := ptr.Deref(condition, metav1.Condition{Status: metav1.ConditionUnknown})
	return PeeringScreen{
		Monitor:    cmp.Or(string(m.Status.Phase), "Pending"),
		Monitoring: config.IsPeeringMonitored(service, m.Spec.MonitorGatewayPeering),
		Healthy:    string(healthy.Status), Reason: healthy.Reason, Conditions: m.Status.Conditions,
		Gateways: append([]v1beta2.MonitoredGateway{}, m.Status.Gateways...),
		LastWork: m.Status.LastWork, InProgress: m.Status.WorkInProgress, Pending: m.Status.WorkPending,
	}
}
