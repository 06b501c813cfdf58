package monitor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Bounds of a reset by the administrative state.
const (
	dropTime   = 2 * time.Second
	enableTime = 5 * time.Second
)

// completedResets has the recorded resets whose requests have all succeeded in this process.
type completedResets map[peering.Target]bool

func (c completedResets) remember(target peering.Target, result error) { c[target] = result == nil }

// apply hides the record of a completed reset from the plan if its peering is disabled. A person has disabled that
// peering, so the operator must not enable it. apply also forgets the resets that are no longer recorded.
func (c completedResets) apply(gateways []*peering.Gateway) {
	before := maps.Clone(c)
	clear(c)
	for _, gw := range gateways {
		gw.Resets = slices.DeleteFunc(gw.Resets, func(reset peering.Reset) bool {
			target := peering.Target{UID: gw.UID, Key: reset.Key()}
			c[target] = before[target]
			return c[target] && gw.Peerings[target.Key].Disabled
		})
	}
}

// awaitPeerings asks for the next inspection while a peering recovers or is being repaired.
func (q *request) awaitPeerings(context.Context) outcome {
	return outcome{requeue: q.recoveryPause(), isUnfinished: true}
}

// recoveryPause returns the time until unfinished work goes on.
func (q *request) recoveryPause() time.Duration {
	if q.plan.Leaderless || !q.isMonitored {
		return urgentPause
	}
	return milliseconds(q.monitor.Spec.PeeringRecoveryCheckIntervalMs, v1beta2.DefaultPeeringRecoveryCheckIntervalMs)
}

// beginResets resets the peerings of one gateway, or lets the stray members of one peering rejoin together. Each reset
// is recorded on the pod first. No primary is moved.
func (q *request) beginResets(ctx context.Context) outcome {
	if begun := q.beginWork(ctx); begun.err != nil { // A regular inspection has found stale peers without a pod event.
		return begun
	}
	if len(q.plan.Rejoin) > 0 {
		return outcome{err: q.rejoin(ctx, q.plan.Rejoin)}
	}
	for _, reset := range q.plan.Begin {
		stale := len(q.plan.Findings[peering.Target{UID: q.plan.Next, Key: reset.Key()}].Stale)
		q.work.stale, q.work.resets = q.work.stale+int32(stale), q.work.resets+1
		q.Metrics.stalePeers.Add(float64(stale))
	}
	return outcome{err: q.reset(ctx, podOf(q.found, q.plan.Next), q.plan.Begin)}
}

// finishResets goes on with the resets that the pods have recorded.
func (q *request) finishResets(ctx context.Context) (done outcome) {
	for _, pod := range q.pods {
		done.err = errors.Join(done.err, q.finish(ctx, pod, q.plan.Ended[pod.UID], q.plan.Enable[pod.UID]))
	}
	return done
}

// finish removes the records of resets that need nothing more, and enables peerings that a reset left disabled. The record
// of those stays until an inspection shows that they are enabled.
func (q *request) finish(ctx context.Context, pod *corev1.Pod, ended, disabled []peering.Reset) error {
	for _, reset := range disabled {
		if err := q.found.Client(pod.UID).SetAdminState(ctx, reset.Domain, reset.Peering, gateway.Enabled); err != nil {
			q.logOf(q.monitor, pod).Info("Failed to re-enable peering",
				"Peering", reset.Key().String(), "error", err.Error())
		}
	}
	if len(ended) == 0 {
		return nil
	}
	facts := inspection.FactsOf(pod)
	facts.Resets = slices.DeleteFunc(facts.Resets, func(reset peering.Reset) bool { return slices.Contains(ended, reset) })
	if err := q.Inspector.Record(ctx, pod, facts); err != nil {
		return err
	}
	for _, reset := range ended {
		q.Metrics.reset(reset.Strategy, resetHealed)
	}
	q.recordEvent(q.monitor, pod, corev1.EventTypeNormal, datapower.ReasonPeeringReset, "ResetPeering",
		fmt.Sprintf("pod %s: removed the stale peers by a reset of %s", pod.Name, names(ended)))
	return nil
}

// names lists peerings.
func names(resets []peering.Reset) string {
	var all []string
	for _, reset := range resets {
		all = append(all, reset.Key().String())
	}
	return strings.Join(all, ", ")
}

// rejoin disables the peering on all targets, then enables it, so that each asks its peers for the primary again.
// Without a primary, one member must start before the others, so [request.finishResets] enables the peering later.
func (q *request) rejoin(ctx context.Context, targets []peering.Target) error {
	key := targets[0].Key
	reset := peering.Reset{Domain: key.Domain, Peering: key.Name, Strategy: peering.StrategyAdminState}
	var pods []string
	for _, target := range targets {
		pod := podOf(q.found, target.UID)
		if err := q.recordResets(ctx, pod, reset); err != nil {
			return err
		}
		delete(q.completed, target)
		pods = append(pods, pod.Name)
		q.work.resets++
	}
	disabled, err := q.disable(ctx, reset, targets...)
	if slices.Contains(q.plan.WithoutPrimary, key) {
		q.reportEmptyGroup(targets[0], err)
		return nil
	}
	err = errors.Join(err, enable(ctx, reset, disabled))
	for _, target := range targets {
		q.completed.remember(target, err)
	}
	q.Log.Info("Restarted the peering of disconnected gateways",
		"Monitor.Name", q.monitor.Name, "Pod.Namespace", q.monitor.Namespace, "Pods", pods,
		"Peering", key.String(), "error", errorText(err))
	return nil
}

// reportEmptyGroup logs that a peering was disabled on all gateways. After a success, it also records an event.
func (q *request) reportEmptyGroup(first peering.Target, result error) {
	pod := podOf(q.found, first.UID)
	q.logOf(q.monitor, pod).Info("Reset the peering of all gateways",
		"Peering", first.Key.String(), "error", errorText(result))
	if result != nil {
		return
	}
	note := "starting peering %s again with an empty group, because all members are empty and follow a dead primary"
	q.recordEvent(q.monitor, pod, corev1.EventTypeNormal, datapower.ReasonPeeringReset, "ResetPeering",
		fmt.Sprintf(note, first.Key))
}

// recordResets appends resets to the facts of a pod, in place of earlier ones of the same peerings. A member that is
// about to be disabled loses its mark.
func (q *request) recordResets(ctx context.Context, pod *corev1.Pod, resets ...peering.Reset) error {
	facts := inspection.FactsOf(pod)
	for _, reset := range resets {
		facts.Resets = slices.DeleteFunc(facts.Resets, func(other peering.Reset) bool {
			if other.Key() == reset.Key() {
				q.Metrics.ineffective(other)
			}
			return other.Key() == reset.Key()
		})
		if reset.Strategy == peering.StrategyAdminState {
			delete(facts.Marks, reset.Key().String())
		}
	}
	facts.Resets = append(facts.Resets, resets...)
	return q.Inspector.Record(ctx, pod, facts)
}

// reset records resets of one gateway and does them.
func (q *request) reset(ctx context.Context, pod *corev1.Pod, resets []peering.Reset) error {
	if err := q.recordResets(ctx, pod, resets...); err != nil {
		return err
	}
	facts, anyRefused := inspection.FactsOf(pod), false
	for _, reset := range resets {
		err := q.execute(ctx, pod, reset)
		q.completed.remember(peering.Target{UID: pod.UID, Key: reset.Key()}, err)
		q.logOf(q.monitor, pod).Info("Reset the peering of a gateway",
			"Peering", reset.Key().String(), "Strategy", reset.Strategy, "error", errorText(err))
		if at := slices.Index(facts.Resets, reset); at >= 0 && refused(err) {
			anyRefused, facts.Resets[at].Refused = true, true
			q.Metrics.reset(reset.Strategy, resetFailed)
		}
	}
	if !anyRefused {
		return nil
	}
	return q.Inspector.Record(ctx, pod, facts)
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// execute does one reset. After an error it may have been done all the same, unless the gateway refused it.
func (q *request) execute(ctx context.Context, pod *corev1.Pod, reset peering.Reset) error {
	if reset.Strategy == peering.StrategyAdminState {
		disabled, err := q.disable(ctx, reset, peering.Target{UID: pod.UID, Key: reset.Key()})
		return errors.Join(err, enable(ctx, reset, disabled))
	}
	return q.found.Client(pod.UID).RemoveStalePeers(ctx, reset.Domain, reset.Peering)
}

var errNoProof = errors.New("a member may hold the last copy of the data")

// disable disables a peering on gateways, if there is a proof for each. No other code of the operator does that. It
// returns the gateways that have not refused.
func (q *request) disable(
	ctx context.Context, reset peering.Reset, targets ...peering.Target,
) (disabled []*gateway.Client, failures error) {
	if q.found.Basis != inspection.Recorded || !peering.MayDisable(q.found.Gateways, targets...) {
		return nil, errNoProof
	}
	for _, target := range targets {
		connection := q.found.Client(target.UID)
		err := connection.SetAdminState(ctx, reset.Domain, reset.Peering, gateway.Disabled)
		if failures = errors.Join(failures, err); !refused(err) {
			disabled = append(disabled, connection)
			awaitDrop(ctx, connection, reset)
		}
	}
	return disabled, failures
}

// enable enables a peering on gateways.
func enable(ctx context.Context, reset peering.Reset, connections []*gateway.Client) (failures error) {
	for _, connection := range connections {
		enabling, cancel := context.WithTimeout(context.WithoutCancel(ctx), enableTime) // also when the operator stops
		failures = errors.Join(failures, connection.SetAdminState(enabling, reset.Domain, reset.Peering, gateway.Enabled))
		cancel()
	}
	return failures
}

// awaitDrop waits until a disabled peering has no connections. A timeout is no error.
func awaitDrop(ctx context.Context, connection *gateway.Client, reset peering.Reset) {
	_ = wait.PollUntilContextTimeout(ctx, dropTime/20, dropTime, true, func(ctx context.Context) (bool, error) {
		rows, err := connection.PeeringStatus(ctx, reset.Domain)
		return !slices.ContainsFunc(rows, func(row gateway.PeeringStatus) bool { return row.Name == reset.Peering && row.Up() }), err
	})
}

// refused reports whether a gateway surely did not do what it was asked for.
func refused(err error) bool {
	var answered *gateway.APIError
	if errors.Is(err, gateway.ErrUnsupported) || errors.Is(err, gateway.ErrActionFailed) || errors.Is(err, gateway.ErrCertificate) {
		return true
	}
	return errors.As(err, &answered) && answered.Status < http.StatusInternalServerError
}
