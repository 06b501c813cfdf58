// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"cmp"
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

const (
	// readingTimeout limits one reading of all domains.
	readingTimeout = time.Minute
	// maxBaselines is the number of old gateways that a reading tries.
	maxBaselines = 2
)

// reading is a [gate.Reading] with the details from which summary fills ObjectsDown and Failure.
type reading struct {
	gate.Reading
	down []objectstatus.Finding
	// problem and workedBefore become the [gate.Failure].
	problem      peering.Problem
	workedBefore bool
}

// summary returns the complete [gate.Reading].
func (r reading) summary() gate.Reading {
	r.ObjectsDown = objectstatus.Describe(r.down)
	if r.problem.Reason != "" {
		r.Failure = &gate.Failure{
			Message: r.problem.Message, IsTransient: r.problem.Passing, WorkedBefore: r.workedBefore,
			MayBeStarting: inspection.MayRespond(r.problem.Reason), IsClusterError: r.problem.IsClusterError,
		}
	}
	return r.Reading
}

// readCanary reads the objects, the ports and the peerings of the canary.
func (v Verifier) readCanary(ctx context.Context, g Gateways, canary *corev1.Pod) reading {
	found := v.read(ctx, g, canary, nil)
	if g.Unjoined != nil {
		found.Unjoined = g.Unjoined(ctx, canary)
	}
	return found
}

// read returns the objects that are down on an updated gateway because of the change, and the closed ports of a pod
// that waits for the rollout gate. If the argument only is not empty, read checks just those objects.
func (v Verifier) read(ctx context.Context, g Gateways, pod *corev1.Pod, only []objectstatus.Finding) reading {
	ctx, cancel := context.WithTimeout(ctx, readingTimeout)
	defer cancel()
	declared := &declaredObjects{domains: g.Service.Spec.Domains}
	declared.inputs = func() (*revision.Snapshot, error) { return v.inputs(ctx, pod) }
	found := readObjects(ctx, g, pod, objectstatus.Check{Only: only, Declared: declared.has})
	if isFailedRequest(declared.failure) && len(found.down) > 0 && gatewaypod.AwaitsAdmission(pod) {
		// The objects may count as down only because of that failure.
		found.problem = peering.Problem{
			Reason: datapower.ReasonClusterError, Message: declared.failure.Error(), IsClusterError: true,
		}
	}
	return found
}

// isFailedRequest reports whether the API server has refused a request, or has not responded.
func isFailedRequest(err error) bool {
	_, isRefusal := errors.AsType[*apierrors.StatusError](err)
	_, isUnanswered := errors.AsType[net.Error](err)
	return isRefusal || isUnanswered
}

// readObjects completes and runs a check of the gateway in a pod.
func readObjects(ctx context.Context, g Gateways, pod *corev1.Pod, check objectstatus.Check) reading {
	isHeld := gatewaypod.AwaitsAdmission(pod)
	updated, problem := g.Connect(ctx, pod)
	if problem.Reason != "" {
		return reading{problem: problem, workedBefore: isHeld && wasManageable(ctx, g)}
	}
	defer updated.Close()
	check.Updated = updated
	for _, domain := range g.Service.Spec.Domains {
		check.Domains = append(check.Domains, domain.Name)
	}
	plan := rolloutstate.PlanOf(g.Set)
	settings := cmp.Or(plan.Policy.Gate, g.Service.Spec.RolloutGate, &v1beta3.RolloutGate{})
	check.Ignore = settings.Ignore
	found := compareWithBaselines(ctx, g, check, updated, isHeld)
	// If no old gateway has a port, only an object that is down shows that the port's listener has failed.
	mayHideClosedPort := isHeld && plan.ToleratesObjectsDown && len(found.down) > 0
	if mayHideClosedPort {
		found.ClosedPorts = objectstatus.PortCheck{Updated: updated, Ports: plan.Policy.Ports}.Missing(ctx)
	}
	return found
}

// compareWithBaselines runs a check against the first usable old gateway, or else without an old gateway.
func compareWithBaselines(
	ctx context.Context, g Gateways, check objectstatus.Check, updated *gateway.Client, isHeld bool,
) reading {
	old := baselines(g)
	for _, other := range old {
		found, isUsable := compare(ctx, g, check, updated, other, isHeld)
		if isUsable {
			return found
		}
	}
	down, err := check.Run(ctx)
	found := readingOf(ctx, g, down, err)
	mayBeUncompared := isHeld && len(down) > 0 && len(old) > 0
	found.IsUncompared = mayBeUncompared && !wasManageable(ctx, g)
	return found
}

// compare runs a check against one old gateway. isUsable is false if the caller should try another old gateway. isHeld
// is true if the updated gateway waits for its admission.
func compare(
	ctx context.Context, g Gateways, check objectstatus.Check, updated *gateway.Client, old *corev1.Pod, isHeld bool,
) (found reading, isUsable bool) {
	baseline, problem := g.Connect(ctx, old)
	if problem.Reason != "" {
		return reading{problem: problem}, (problem.Passing || problem.IsClusterError) && isHeld
	}
	defer baseline.Close()
	check.Old = baseline
	down, err := check.Run(ctx)
	if errors.Is(err, objectstatus.ErrOldGateway) {
		return reading{}, false
	}
	found = readingOf(ctx, g, down, err)
	if err == nil && isHeld {
		found.ClosedPorts = objectstatus.PortCheck{
			Updated: updated, Old: baseline, Ports: rolloutstate.PlanOf(g.Set).Policy.Ports, Ignore: check.Ignore,
		}.Run(ctx)
	}
	return found, true
}

// baselines returns the old gateways that a reading tries.
func baselines(g Gateways) []*corev1.Pod {
	old := gate.OldGateways(g.Set, g.Pods)
	return old[:min(len(old), maxBaselines)]
}

// declaredObjects are the objects of a pod's revision.
type declaredObjects struct {
	domains []v1beta3.Domain
	inputs  func() (*revision.Snapshot, error)

	once    sync.Once
	objects map[objectstatus.Key]bool
	// failure is why the inputs could not be read.
	failure error
}

// has reports whether the revision has an object. Only the first call sends requests. After a failed request, the
// object counts as lost until the next reading.
func (d *declaredObjects) has(key objectstatus.Key) bool {
	d.once.Do(func() {
		inputs, err := d.inputs()
		switch {
		case err == nil:
			d.objects = objectstatus.Declared(d.domains, inputs.ConfigMaps)
		case !errors.Is(err, revision.ErrNotKept):
			d.failure = err
		}
	})
	return d.objects[key] || d.failure != nil
}

// inputs reads the inputs of a pod's revision.
func (v Verifier) inputs(ctx context.Context, pod *corev1.Pod) (*revision.Snapshot, error) {
	// The cache keeps no pod specs, and the StatefulSet may have the stable template.
	live, err := gatewaypod.Reread(ctx, v.Inspector.Live, pod)
	if err != nil {
		return nil, err
	}
	return revision.Inputs(ctx, v.Inspector.Live, pod.Namespace, &live.Spec)
}

func readingOf(ctx context.Context, g Gateways, down []objectstatus.Finding, err error) reading {
	if err != nil {
		// A gateway that is too slow for a whole reading must not pass as one without REST management.
		workedBefore := ctx.Err() != nil || wasManageable(ctx, g)
		return reading{problem: inspection.ProblemOf(true, err), workedBefore: workedBefore}
	}
	return reading{down: down}
}

// wasManageable reports whether REST management worked before the change: an old gateway has responded, or does so now.
func wasManageable(ctx context.Context, g Gateways) bool {
	if slices.ContainsFunc(gate.OldGateways(g.Set, g.Pods), HasResponded) {
		return true
	}
	return slices.ContainsFunc(baselines(g), func(pod *corev1.Pod) bool {
		connection, problem := g.Connect(ctx, pod)
		if problem.Reason != "" {
			return problem.Passing
		}
		defer connection.Close()
		_, err := connection.Domains(ctx)
		return err == nil
	})
}

// HasResponded reports whether a gateway has ever responded to the operator.
func HasResponded(pod *corev1.Pod) bool { return inspection.FactsOf(pod).Firmware != nil }
