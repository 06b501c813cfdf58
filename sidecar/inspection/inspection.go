// Package inspection reads the peerings of all gateways of one service, and their firmware and crypto mode. It finds the pods, the credentials and the trusted
// certificates, and records on each pod what has to outlive this process.
package inspection

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// inspectionTime limits the inspection of one gateway, so that one that hangs does not stop the others for long.
const inspectionTime = 8 * time.Second

// Bounds for one service, so that its gateways cannot use up the operator's memory and time.
const (
	// parallel is the number of gateways that are inspected at the same time.
	parallel = 8
	// maxPeerings is the number of peerings of one gateway.
	maxPeerings = gatewaypod.MaxPeerings
	// maxAnswer is the size of an answer in bytes.
	maxAnswer = 512 << 10
)

// Inspector inspects the gateways of services.
type Inspector struct {
	// Live reads from the API server, because no cache has the content of Secrets.
	Live client.Reader
	// Writer annotates pods.
	Writer client.Writer
	// DefaultUsers are the users of a service without users. A service with its effective spec has them already.
	DefaultUsers []v1beta3.User
	// Options are those of all clients of gateways. Address, credentials and TLS are set for each gateway.
	Options gateway.Options

	// revisionLogins is the cache of [Inspector.revisionLogin].
	revisionLogins sync.Map
}

// Inspection is what was known about the gateways of a service at one time.
type Inspection struct {
	// Gateways are ordered by name, Pods have the same order.
	Gateways []*peering.Gateway
	Pods     []*corev1.Pod
	// Problems say why a gateway was not, or not completely, inspected.
	Problems map[types.UID]peering.Problem
	// Basis says what a deletion can rely on.
	Basis Basis

	clients map[types.UID]*gateway.Client
	plan    rolloutstate.Plan
	// desired is the StatefulSet's newest revision.
	desired string
	// replicas is the number of gateways that the service wants, without an extra pod.
	replicas int
}

// Client returns the client of a gateway, nil when there is no connection.
func (i *Inspection) Client(uid types.UID) *gateway.Client { return i.clients[uid] }

// Pods returns the pods of the service's StatefulSet, ordered by name.
func Pods(ctx context.Context, reader client.Reader, set *appsv1.StatefulSet) ([]*corev1.Pod, error) {
	return gatewaypod.OfSet(ctx, reader, set)
}

// Of returns what the pods of a StatefulSet say about their gateways, without asking the gateways.
func Of(set *appsv1.StatefulSet, pods []*corev1.Pod) *Inspection {
	result := &Inspection{Pods: pods, Problems: map[types.UID]peering.Problem{}, clients: map[types.UID]*gateway.Client{}}
	result.plan = rolloutstate.PlanOf(set)
	result.desired = set.Status.UpdateRevision
	// The ordinal of an extra pod is the number of the other pods.
	result.replicas = int(cmp.Or(rolloutstate.ExtraPodOf(set), ptr.Deref(set.Spec.Replicas, 1)))
	for _, pod := range pods {
		result.Gateways = append(result.Gateways, gatewayOf(pod, set))
	}
	return result
}

// Inspect adds the peerings of all running gateways. It changes nothing, except that it records a certificate at first
// contact, and a refused login.
func (i *Inspector) Inspect(
	ctx context.Context, result *Inspection, service *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor, logins Logins,
) {
	logins.forget(result.Pods)
	access := i.accessOfPods(ctx, service, monitor, logins)
	var inspections errgroup.Group
	inspections.SetLimit(parallel)
	readings := make([]*reading, len(result.Gateways)) // each goroutine writes only its own
	for at, gw := range result.Gateways {
		pod := result.Pods[at]
		if problem := notRunning(gw); problem.Reason != "" {
			result.Problems[gw.UID] = problem
			continue
		}
		with, problem := access(pod)
		if problem.Reason != "" {
			result.Problems[gw.UID], gw.Unanswered = problem, problem.Passing
			continue
		}
		read := &reading{with: with}
		readings[at] = read
		inspections.Go(func() error {
			read.connection, read.peerings, read.err = i.inspect(ctx, pod, with)
			return nil
		})
	}
	_ = inspections.Wait() // errors are in the readings
	for at, read := range readings {
		if read != nil {
			result.add(at, read, logins)
		}
	}
	result.addRollout(service)
}

// reading is the outcome of inspecting one gateway.
type reading struct {
	with       Access
	connection *gateway.Client
	peerings   map[peering.Key]peering.Member
	err        error
}

// add stores the reading of the gateway at an index.
func (i *Inspection) add(at int, read *reading, logins Logins) {
	gw, run := i.Gateways[at], gatewaypod.Run(i.Pods[at])
	if read.peerings != nil {
		logins[run] = login{read.with.options.Username, read.with.options.Password, read.with.version}
	} else if errors.Is(read.err, gateway.ErrUnauthorized) {
		delete(logins, run)
	}
	i.clients[gw.UID], gw.Peerings = read.connection, read.peerings
	if read.err != nil {
		gw.Partial = read.peerings != nil
		i.Problems[gw.UID] = ProblemOf(gw.Ready && !gw.Terminating, read.err)
		gw.Booting = gw.Alive && !gatewaypod.Container(i.Pods[at]).Ready && errors.Is(read.err, gateway.ErrRefused)
		gw.Unanswered = read.peerings == nil && MayRespond(i.Problems[gw.UID].Reason)
	}
}

// Outdated reports whether a pod has a former revision of its StatefulSet.
func Outdated(set *appsv1.StatefulSet, pod *corev1.Pod) bool {
	return gatewaypod.Outdated(set, pod)
}

// Changed reports whether the API server has other pods than an inspection. The cache may be behind, and an inspection takes
// some time.
func (i *Inspector) Changed(ctx context.Context, set *appsv1.StatefulSet, found *Inspection) (bool, error) {
	live, err := Pods(ctx, i.Live, set)
	if err != nil {
		return false, err
	}
	return !slices.EqualFunc(live, found.Pods, func(a, b *corev1.Pod) bool {
		return a.UID == b.UID && a.Status.PodIP == b.Status.PodIP && (a.DeletionTimestamp == nil) == (b.DeletionTimestamp == nil) &&
			gatewaypod.Run(a) == gatewaypod.Run(b) && stopped(a) == stopped(b)
	}), nil
}

// gatewayOf returns what the pod says about its gateway.
func gatewayOf(pod *corev1.Pod, set *appsv1.StatefulSet) *peering.Gateway {
	address, _ := peering.ParseAddress(pod.Status.PodIP)
	ready, _ := gatewaypod.Ready(pod)
	started := pod.CreationTimestamp.Time
	if running := gatewaypod.Container(pod).State.Running; running != nil && !running.StartedAt.IsZero() {
		started = running.StartedAt.Time
	}
	isScheduled := gatewaypod.Condition(pod, corev1.PodScheduled).Status == corev1.ConditionTrue
	facts := FactsOf(pod)
	return &peering.Gateway{
		Namespace: pod.Namespace, Service: set.Name, Marks: facts.Marks,
		Held: peeringstart.SignOf(pod).Word == peeringstart.Wait,
		Name: pod.Name, UID: pod.UID, Address: address, Created: pod.CreationTimestamp.Time, Ready: ready,
		Alive:   gatewaypod.Container(pod).State.Running != nil && !gatewaypod.Lost(pod),
		Running: pod.Status.Phase == corev1.PodRunning, Terminating: pod.DeletionTimestamp != nil,
		Outdated: Outdated(set, pod), Resets: facts.Resets, Started: started, Stopped: stopped(pod),
		Revision:    gatewaypod.Revision(pod),
		NeverReady:  neverReady(pod),
		Unscheduled: !address.IsValid() && !isScheduled,
	}
}

// neverReady extends [gatewaypod.NeverReady] to the restarted container of a pod that has never been ready at all. The
// kubelet's first report sets the condition Ready, and then the pod's start time.
func neverReady(pod *corev1.Pod) bool {
	ready := gatewaypod.Condition(pod, corev1.PodReady)
	started := pod.Status.StartTime
	isFirstReport := started != nil && !ready.LastTransitionTime.IsZero() && !started.Before(&ready.LastTransitionTime)
	isRunningUnready := ready.Status == corev1.ConditionFalse && gatewaypod.Container(pod).State.Running != nil
	return gatewaypod.NeverReady(pod) || (isFirstReport && isRunningUnready)
}

// stopped reports whether the node says that the gateway's container does not run.
func stopped(pod *corev1.Pod) bool {
	state := gatewaypod.Container(pod).State
	return state.Terminated != nil || state.Waiting != nil
}
