package rollout

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/expose"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

const (
	// readingTimeout limits one reading of all domains.
	readingTimeout = time.Minute
	// maxBaselines is the number of old gateways that a reading tries.
	maxBaselines = 2
	// The pause between the readings of a serving gateway whose objects are down doubles from the first to the last.
	firstRecheck, lastRecheck = 5 * time.Second, 10 * time.Minute
	// maxRemembered is the number of objects whose recovery is awaited.
	maxRemembered = 200
)

// reading is one comparison of an updated gateway with an old one.
type reading struct {
	down []objectstatus.Finding
	// closedPorts are the target ports of spec.expose on which only the old gateway listens.
	closedPorts []int32
	// problem is why the updated gateway could not be read. lost means that the old ones could.
	problem peering.Problem
	lost    bool
	// uncompared means that the old gateways have no REST management, so the objects may be down on them too.
	uncompared bool
	// unjoined is why the updated gateway is not in the running group of a peering.
	unjoined string
}

// countsAgainstRevision reports whether the rollout gate rejects the revision if the reading stays the same.
func (r reading) countsAgainstRevision() bool {
	return r.lost || len(r.closedPorts) > 0 || (len(r.down) > 0 && !r.uncompared)
}

// read returns the objects that are down on an updated gateway because of the change. only limits it to earlier
// findings. For a pod that waits for the rollout gate, read also returns the ports that the change closed.
func (r *Roller) read(ctx context.Context, g Gateways, pod *corev1.Pod, only []objectstatus.Finding) reading {
	ctx, cancel := context.WithTimeout(ctx, readingTimeout)
	defer cancel()
	old := oldGateways(g)
	updated, problem := g.Connect(ctx, pod)
	if problem.Reason != "" {
		return reading{problem: problem, lost: gatewaypod.GateClosed(pod) && manageable(ctx, g, old)}
	}
	defer updated.Close()
	check := objectstatus.Check{Updated: updated, Only: only, Declared: r.declared(ctx, g, pod)}
	for _, domain := range g.Service.Spec.Domains {
		check.Domains = append(check.Domains, domain.Name)
	}
	policy := rolloutstate.PlanOf(g.Set).Policy
	if gate := cmp.Or(policy.Gate, g.Service.Spec.RolloutGate); gate != nil {
		check.Ignore = gate.Ignore
	}
	for _, other := range old[:min(len(old), maxBaselines)] {
		baseline, problem := g.Connect(ctx, other)
		if problem.Passing && gatewaypod.GateClosed(pod) {
			return reading{problem: problem}
		}
		if problem.Reason != "" {
			continue
		}
		check.Old = baseline
		down, err := check.Run(ctx)
		if errors.Is(err, objectstatus.ErrOldGateway) {
			baseline.Close()
			continue
		}
		found := readingOf(ctx, g, down, err)
		if err == nil && gatewaypod.GateClosed(pod) {
			found.closedPorts = objectstatus.PortCheck{
				Updated: updated, Old: baseline, Ports: policy.Ports, Ignore: check.Ignore,
			}.Run(ctx)
		}
		baseline.Close()
		return found
	}
	check.Old = nil
	down, err := check.Run(ctx)
	found := readingOf(ctx, g, down, err)
	found.uncompared = len(down) > 0 && len(old) > 0 && gatewaypod.GateClosed(pod) && !manageable(ctx, g, old)
	return found
}

// declared returns a function that reports whether a pod's revision has an object. Only its first call sends requests.
func (r *Roller) declared(ctx context.Context, g Gateways, pod *corev1.Pod) func(objectstatus.Key) bool {
	load := sync.OnceValues(func() (map[objectstatus.Key]bool, error) {
		inputs, err := r.inputs(ctx, pod)
		if err != nil {
			return nil, err
		}
		return objectstatus.Declared(g.Service.Spec.Domains, inputs.ConfigMaps), nil
	})
	return func(key objectstatus.Key) bool {
		objects, err := load()
		// After a failed request the object counts as lost, until the next reading.
		return objects[key] || err != nil && !errors.Is(err, revision.ErrNotKept)
	}
}

// withReferences adds the misspelt or missing names to findings that only say that a dependency was not found.
func (r *Roller) withReferences(
	ctx context.Context, g Gateways, pod *corev1.Pod, down []objectstatus.Finding,
) []objectstatus.Finding {
	if !slices.ContainsFunc(down, objectstatus.Finding.LacksDependency) {
		return down
	}
	inputs, err := r.inputs(ctx, pod)
	if err != nil {
		return down // The gateway's own texts are enough for a verdict.
	}
	return objectstatus.WithReferences(down, g.Service.Spec.Domains, inputs.ConfigMaps)
}

// inputs reads the inputs of a pod's revision.
func (r *Roller) inputs(ctx context.Context, pod *corev1.Pod) (*revision.Snapshot, error) {
	// The cache keeps no pod specs, and the StatefulSet may have the stable template.
	live, err := gatewaypod.Reread(ctx, r.Inspector.Live, pod)
	if err != nil {
		return nil, err
	}
	return revision.Inputs(ctx, r.Inspector.Live, pod.Namespace, &live.Spec)
}

func readingOf(ctx context.Context, g Gateways, down []objectstatus.Finding, err error) reading {
	if err != nil {
		// A gateway that is too slow for a whole reading must not pass as one without REST management.
		return reading{problem: inspection.ProblemOf(true, err), lost: ctx.Err() != nil || manageable(ctx, g, oldGateways(g))}
	}
	return reading{down: down}
}

// manageable reports whether REST management worked before the change: an old gateway responded earlier, or does now.
func manageable(ctx context.Context, g Gateways, old []*corev1.Pod) bool {
	if slices.ContainsFunc(old, responded) {
		return true
	}
	return slices.ContainsFunc(old[:min(len(old), maxBaselines)], func(pod *corev1.Pod) bool {
		connection, problem := g.Connect(ctx, pod)
		if problem.Reason != "" {
			return problem.Passing
		}
		defer connection.Close()
		_, err := connection.Domains(ctx)
		return err == nil
	})
}

// responded reports whether a gateway has ever responded to the operator.
func responded(pod *corev1.Pod) bool { return inspection.FactsOf(pod).Firmware != nil }

// Readable reports whether the update of a pod changes whether [Roller.Gate] can read its objects. Behind the gate the
// containers become ready, and the pod does not.
func Readable(before, after *corev1.Pod) bool {
	return gatewaypod.ContainersReady(before) != gatewaypod.ContainersReady(after) ||
		responded(before) != responded(after)
}

// warn checks one gateway of a revision that gets traffic although the rollout gate has not found it healthy. The result is a
// condition of its pod, which the service shows as a Warning. Objects that are down are read again until they recover.
func (r *Roller) warn(ctx context.Context, g Gateways, memory *GateMemory) (time.Duration, error) {
	pod, marked := witness(g)
	if pod == nil || !marked && (memory.verified || !memory.changed) || memory.unusable == gatewaypod.Run(pod) && !responded(pod) {
		return 0, nil
	}
	if wait := memory.next.Sub(r.Clock.Now()); wait > 0 {
		return wait, nil
	}
	found := r.read(ctx, g, pod, memory.down)
	condition := corev1.PodCondition{Type: datapower.PodConditionObjectsUp}
	wait := min(firstRecheck<<min(memory.readings, 10), lastRecheck)
	switch {
	case found.problem.Passing:
		return readingPause, nil
	case len(found.down) > 0:
		if len(memory.down) > 0 || marked { // after the first reading they may still be coming up
			condition.Status = corev1.ConditionFalse
			condition.Reason, condition.Message = describeDown(ctx, g, pod, found.down)
		}
		memory.changed, memory.down = true, slices.Clone(found.down[:min(len(found.down), maxRemembered)])
	case found.problem.Reason == "":
		if memory.verified, memory.down, wait = true, nil, 0; marked {
			condition.Status, condition.Reason = corev1.ConditionTrue, datapower.ReasonObjectsUp
		}
	case len(memory.down) > 0:
	case rolloutstate.PlanOf(g.Set).Policy.Gate == nil:
	case memory.grace.covers(pod, found, r.Clock.Now()):
		memory.next = r.Clock.Now().Add(readingPause)
		return readingPause, nil
	default:
		condition.Status, condition.Reason = corev1.ConditionUnknown, string(found.problem.Reason)
		condition.Message = "spec.rolloutGate cannot check objects: " + found.problem.Message
	}
	if condition.Status != "" {
		if err := r.setCondition(ctx, pod, condition); err != nil {
			return 0, err
		}
	}
	if found.problem.Reason != "" && !responded(pod) { // the monitor's request for the firmware finds out when that changes
		memory.unusable, wait = gatewaypod.Run(pod), 0
	}
	memory.readings, memory.next = memory.readings+1, r.Clock.Now().Add(wait)
	return wait, nil
}

// describeDown returns the reason and the message for a gateway that serves although objects are down. If exposed
// ports have no listener, the last sentence names these ports.
func describeDown(ctx context.Context, g Gateways, pod *corev1.Pod, down []objectstatus.Finding) (string, string) {
	message := objectstatus.Describe(down)
	connection, problem := g.Connect(ctx, pod)
	if problem.Reason != "" {
		return ReasonObjectsDown, message
	}
	defer connection.Close()
	ports := objectstatus.PortCheck{Updated: connection, Ports: expose.TargetPorts(&g.Service.Spec)}.Missing(ctx)
	if len(ports) == 0 {
		return ReasonObjectsDown, message
	}
	return ReasonPortClosed, message + "; nothing listens on exposed " + namePorts(ports)
}

// witness returns the ready pod that stands for the newest revision, or nil, and whether it carries a warning.
func witness(g Gateways) (found *corev1.Pod, marked bool) {
	for _, pod := range g.Pods {
		if !gatewaypod.Serves(pod) || inspection.Outdated(g.Set, pod) {
			continue
		}
		if status := gatewaypod.Condition(pod, datapower.PodConditionObjectsUp).Status; status != "" && status != corev1.ConditionTrue {
			return pod, true
		}
		found = pod
	}
	return found, false
}
