// SPDX-License-Identifier: Apache-2.0

// Package requestsender sends spec.rolloutGate.requests to canaries. It stores each result as a [gate.RequestCheck],
// and leaves the verdict to the package sidecar/gate.
package requestsender

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/errorlog"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/evidencekeeper"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

const (
	// controllerName is the name of the [Sender] in metrics and logs.
	controllerName = "gaterequests"
	// roundTimeout limits a round, which waits for two gateways in each pass, and once more before a rejection.
	roundTimeout = (2*requiredPasses+1)*gaterequest.MaxTimeout + 30*time.Second
)

// Sender is a controller with its own workers, so a gateway that hangs delays no monitor, not even the failover of its
// own service.
type Sender struct {
	Client client.Client
	// Live reads from the API server.
	Live  client.Reader
	Clock clock.PassiveClock
	// Config has the chart values, and may be nil.
	Config   *config.Service
	Dial     gaterequest.Dial
	Evidence *evidencekeeper.Keeper
	// Logs learns of the errors that the requests cause, and may be nil.
	Logs     *errorlog.Reader
	Recorder events.EventRecorder

	turns turns
}

// job is a canary that has yet to pass its requests, or that soaks. The observation has the stored spec of the service.
type job struct {
	gate.Observation
	canary *corev1.Pod
	check  gate.RequestCheck
	soak   rolloutstate.Soak
}

// SetupWithManager adds the controller. The predicates select the updates of StatefulSets and DataPowerRollouts that
// concern the rollout gate.
func (s *Sender) SetupWithManager(mgr ctrl.Manager, sets, rollouts predicate.Predicate) error {
	ownerOf := func(owner client.Object) handler.EventHandler {
		return handler.EnqueueRequestForOwner(mgr.GetScheme(), mgr.GetRESTMapper(), owner)
	}
	// An annotation can end a soak.
	settings := predicate.Or(predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{})
	err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		Watches(&v1beta3.DataPowerService{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(settings)).
		Watches(&appsv1.StatefulSet{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(sets)).
		Watches(&v1beta1.DataPowerRollout{}, ownerOf(&v1beta3.DataPowerService{}), builder.WithPredicates(rollouts)).
		Watches(&corev1.Pod{}, ownerOf(&appsv1.StatefulSet{})).
		WithOptions(controller.Options{
			MaxConcurrentReconciles: MaxRounds, ReconciliationTimeout: roundTimeout,
			RateLimiter: repeated.RateLimiter(),
		}).
		Complete(s)
	if err != nil {
		return fmt.Errorf("add controller %s: %w", controllerName, err)
	}
	return nil
}

// Reconcile runs one round of requests for a service, if its canary needs one.
func (s *Sender) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	j, err := s.find(ctx, req.NamespacedName)
	if j == nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	wait := s.turns.begin(req.NamespacedName, j.Now)
	if wait > 0 {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	defer func() { s.turns.end(req.NamespacedName, s.Clock.Now()) }()
	check, err := s.round(ctx, *j)
	if err == nil && !reflect.DeepEqual(check, j.check) {
		err = s.store(ctx, *j, check)
	}
	if err != nil && !errors.Is(err, gatewaypod.ErrGone) {
		return ctrl.Result{}, err
	}
	if err == nil && j.soak.HasBegun() && check.State == gate.RequestsPassed {
		return ctrl.Result{RequeueAfter: j.UntilSoakCheck(j.soak)}, nil
	}
	return ctrl.Result{RequeueAfter: RoundPause}, nil
}

// store writes a check, and warns about each request that the soaking canary has failed for the first time. The write
// needs no lock, because a check names its pod and its policy, and counts for no others.
func (s *Sender) store(ctx context.Context, j job, check gate.RequestCheck) error {
	if _, err := owned.Annotate(ctx, s.Client, j.Rollout, gate.RequestsAnnotation, check); err != nil {
		return client.IgnoreNotFound(err)
	}
	var failures []string
	for _, name := range slices.Sorted(maps.Keys(check.Tallies)) {
		if _, isKnown := j.check.Tallies[name]; !isKnown {
			failures = append(failures, "request "+name+": "+check.Problems[name])
		}
	}
	if len(failures) > 0 {
		message := "the soaking canary " + j.canary.Name + " has a failure that the old gateway does not share: " +
			strings.Join(failures, "; ")
		s.Recorder.Eventf(j.Service, nil, corev1.EventTypeWarning, datapower.ReasonRequestFailed, "Rollout",
			"%s", text.OneLine(message, text.MaxNote))
	}
	return nil
}

// find returns the job of a service, or nil. It reads only from caches. It forgets the responses of a service that
// awaits no verdict.
func (s *Sender) find(ctx context.Context, key types.NamespacedName) (*job, error) {
	found, err := owned.Read(ctx, s.Client, nil, key)
	if err != nil || found.Set == nil {
		s.Evidence.Forget(key)
		return nil, err
	}
	plan := rolloutstate.PlanOf(found.Set)
	hasRequests := plan.Policy.Gate != nil && plan.Policy.Requests != ""
	if !hasRequests || !plan.AwaitsVerdict() {
		s.Evidence.Forget(key)
		return nil, nil
	}
	if !gatewaypod.IsObserved(found.Set) {
		return nil, nil
	}
	o := gate.Observation{Now: s.Clock.Now(), Service: found.Service, Set: found.Set, Plan: plan, Pods: found.Pods}
	o.Rollout, err = owned.CurrentRollout(ctx, s.Client, found.Service, found.Set)
	if err != nil {
		return nil, err
	}
	canary := o.Canary()
	if !o.IsOnTrial() || canary == nil || !gatewaypod.ContainersReady(canary) {
		return nil, nil
	}
	if !o.NeedsRequests(canary) {
		return nil, nil
	}
	return &job{Observation: o, canary: canary, check: o.RequestCheckOf(canary), soak: o.SoakOf(canary)}, nil
}
