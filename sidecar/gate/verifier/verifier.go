// SPDX-License-Identifier: Apache-2.0

// Package verifier observes the canary for the rollout gate, and carries out the gate's decision. The package
// sidecar/gate makes that decision, and its comment has an example.
//
// The verifier also opens the readiness gates of admitted pods, and warns about a gateway that serves although a change
// has taken its objects down.
package verifier

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/errorlog"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/evidencekeeper"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Verifier runs the rollout gate.
type Verifier struct {
	Client client.Client
	// Inspector has the reader that bypasses the cache.
	Inspector *inspection.Inspector
	Clock     clock.PassiveClock
	Recorder  events.EventRecorder
	// StartTimeout is [gate.Observation.StartTimeout].
	StartTimeout time.Duration
	// Evidence and Logs may be nil.
	Evidence *evidencekeeper.Keeper
	Logs     *errorlog.Reader
}

// Gateways are the pods of a service, and the way to their REST management interface.
type Gateways struct {
	Service *v1beta3.DataPowerService
	Set     *appsv1.StatefulSet
	Pods    []*corev1.Pod
	// Connect returns a client for the gateway of a pod, or why there is none.
	Connect func(context.Context, *corev1.Pod) (*gateway.Client, peering.Problem)
	// Unjoined returns why a started gateway is not in the running group of a peering, or "". It may be nil.
	Unjoined func(context.Context, *corev1.Pod) string
}

// Memory is what the verifier keeps between the reconciles of a service.
type Memory struct {
	// revision is the update revision that the other fields are about.
	revision string
	gate     gate.Memory
	// isChanged is true if the revision is new, so that [Verifier.warn] has to read its objects.
	isChanged bool
	// unusableRun identifies a container whose REST management is unavailable.
	unusableRun string
	// down are the objects that the revision has taken down, and readings is how often they were read.
	down     []objectstatus.Finding
	readings int
}

// Verify observes, decides and acts. It returns when to be called again, or 0 for after the next change of an object.
// current may be nil. Call [Verifier.OpenGates] first, because that method resets the memory for a new revision.
func (v Verifier) Verify(
	ctx context.Context, g Gateways, current *v1beta1.DataPowerRollout, memory *Memory,
) (wait time.Duration, err error) {
	o := v.Observe(g, current)
	var found reading
	if gate.NeedsReading(o, memory.gate) {
		found = v.readCanary(ctx, g, o.Canary())
		o.Reading = new(found.summary())
		o.Now = v.Clock.Now() // A reading can take a minute.
	}

	before := memory.gate
	var decision gate.Decision
	memory.gate, decision = gate.Decide(o, before)
	if count := gate.DueErrorCount(o, decision); count != nil {
		o.Rollout, err = v.countErrors(ctx, o, *count)
		if err != nil {
			return 0, err
		}
		memory.gate, decision = gate.Decide(o, before)
	}
	if decision.Result == gate.Rejected {
		o.Details, err = v.details(ctx, g, decision, found)
		if err != nil {
			return 0, err
		}
		_, decision = gate.Decide(o, before)
	}

	isIdle := decision.Result == gate.Waiting && !decision.HoldsAllPods && !o.Plan.AwaitsVerdict()
	if isIdle {
		return v.warn(ctx, g, memory)
	}
	_, err = v.act(ctx, o, decision)
	return decision.Wait, err
}

// Rest is [gate.Rest]. It costs no request.
func (v Verifier) Rest(g Gateways, current *v1beta1.DataPowerRollout, memory *Memory) time.Duration {
	return gate.Rest(v.Observe(g, current), memory.gate)
}

// RejectLostCanary stores a rejection if a failing canary has disappeared. Call it before replacing a pod, and go on
// with the rollout that it returns.
func (v Verifier) RejectLostCanary(
	ctx context.Context, g Gateways, current *v1beta1.DataPowerRollout,
) (*v1beta1.DataPowerRollout, error) {
	o := v.Observe(g, current)
	o.IsBeforeReplacement = true
	_, decision := gate.Decide(o, gate.Memory{})
	return v.act(ctx, o, decision)
}

// Observe returns the part of an observation that costs no request.
func (v Verifier) Observe(g Gateways, current *v1beta1.DataPowerRollout) gate.Observation {
	return gate.Observation{
		Now: v.Clock.Now(), Service: g.Service, Set: g.Set, Plan: rolloutstate.PlanOf(g.Set), Pods: g.Pods,
		Rollout: current, StartTimeout: v.StartTimeout,
	}
}
