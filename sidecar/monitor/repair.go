package monitor

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Bounds of a reset by the administrative state.
const (
	dropTime   = 2 * time.Second
	enableTime = 5 * time.Second
)

// repair finishes resets. Once the pods are quiet it begins those of one gateway, or lets stray members rejoin. Each is recorded
// on the pod first. It records the event PeeringReset, and never moves a primary.
func (r *Reconciler) repair(ctx context.Context, s *subject, found *inspection.Inspection, plan peering.Plan) error {
	for at, gw := range found.Gateways {
		if err := r.finish(ctx, s, found, found.Pods[at], plan.Ended[gw.UID], plan.Enable[gw.UID]); err != nil {
			return err
		}
	}
	if len(plan.Begin)+len(plan.Rejoin) == 0 || s.debouncing > 0 {
		return nil
	}
	if changed, err := r.Inspector.Changed(ctx, s.set, found); err != nil || changed {
		return err
	}
	if !s.status.WorkInProgress { // a regular inspection found stale peers
		s.status.WorkInProgress = true
		s.begin(r.Clock.Now())
		if err := r.write(ctx, s); err != nil {
			return err
		}
	}
	if len(plan.Rejoin) > 0 {
		return r.rejoin(ctx, s, found, plan.Rejoin)
	}
	for _, reset := range plan.Begin {
		stale := len(plan.Findings[peering.Target{UID: plan.Next, Key: reset.Key()}].Stale)
		s.work.stale, s.work.resets = s.work.stale+int32(stale), s.work.resets+1
		r.Metrics.found(stale)
	}
	return r.reset(ctx, s, found, podOf(found, plan.Next), plan.Begin)
}

// finish removes the records of resets that need nothing more, and enables peerings that a reset left disabled. The record
// of those stays until an inspection shows that they are enabled.
func (r *Reconciler) finish(
	ctx context.Context, s *subject, found *inspection.Inspection, pod *corev1.Pod, ended, disabled []peering.Reset,
) error {
	for _, reset := range disabled {
		if err := found.Client(pod.UID).SetAdminState(ctx, reset.Domain, reset.Peering, gateway.Enabled); err != nil {
			r.Log.Info("Failed to re-enable peering", "Pod.Name", pod.Name, "Pod.Namespace", pod.Namespace,
				"Peering", reset.Key().String(), "error", err.Error())
		}
	}
	if len(ended) == 0 {
		return nil
	}
	facts := inspection.FactsOf(pod)
	facts.Resets = slices.DeleteFunc(facts.Resets, func(reset peering.Reset) bool { return slices.Contains(ended, reset) })
	if err := r.Inspector.Record(ctx, pod, facts); err != nil {
		return err
	}
	for _, reset := range ended {
		r.Metrics.reset(reset.Strategy, resetHealed)
	}
	r.event(s.monitor, pod, corev1.EventTypeNormal, datapower.ReasonPeeringReset, "ResetPeering",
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
func (r *Reconciler) rejoin(ctx context.Context, s *subject, found *inspection.Inspection, targets []peering.Target) error {
	key := targets[0].Key
	reset := peering.Reset{Domain: key.Domain, Peering: key.Name, Strategy: peering.StrategyAdminState}
	var connections []*gateway.Client
	var pods []string
	for _, target := range targets {
		pod := podOf(found, target.UID)
		if err := r.recordResets(ctx, pod, reset); err != nil {
			return err
		}
		connections, pods = append(connections, found.Client(pod.UID)), append(pods, pod.Name)
		s.work.resets++
	}
	err := toggle(ctx, reset, connections...)
	r.Log.Info("Restarted the peering of disconnected gateways",
		"Monitor.Name", s.monitor.Name, "Pod.Namespace", s.monitor.Namespace, "Pods", pods,
		"Peering", key.String(), "error", errorText(err))
	return nil
}

// recordResets appends resets to the facts of a pod, in place of earlier ones of the same peerings.
func (r *Reconciler) recordResets(ctx context.Context, pod *corev1.Pod, resets ...peering.Reset) error {
	facts := inspection.FactsOf(pod)
	for _, reset := range resets {
		facts.Resets = slices.DeleteFunc(facts.Resets, func(other peering.Reset) bool {
			if other.Key() == reset.Key() {
				r.Metrics.ineffective(other)
			}
			return other.Key() == reset.Key()
		})
	}
	facts.Resets = append(facts.Resets, resets...)
	return r.Inspector.Record(ctx, pod, facts)
}

// reset records resets of one gateway and does them.
func (r *Reconciler) reset(ctx context.Context, s *subject, found *inspection.Inspection, pod *corev1.Pod, resets []peering.Reset) error {
	if err := r.recordResets(ctx, pod, resets...); err != nil {
		return err
	}
	facts, anyRefused := inspection.FactsOf(pod), false
	for _, reset := range resets {
		err := execute(ctx, found.Client(pod.UID), reset)
		r.Log.Info("Reset the peering of a gateway", "Monitor.Name", s.monitor.Name, "Pod.Name", pod.Name, "Pod.Namespace", pod.Namespace, "Pod.UID", pod.UID,
			"Peering", reset.Key().String(), "Strategy", reset.Strategy, "error", errorText(err))
		if at := slices.Index(facts.Resets, reset); at >= 0 && refused(err) {
			anyRefused, facts.Resets[at].Refused = true, true
			r.Metrics.reset(reset.Strategy, resetFailed)
		}
	}
	if !anyRefused {
		return nil
	}
	return r.Inspector.Record(ctx, pod, facts)
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// execute does one reset. After an error it may have been done all the same, unless the gateway refused it.
func execute(ctx context.Context, connection *gateway.Client, reset peering.Reset) error {
	if reset.Strategy == peering.StrategyAdminState {
		return toggle(ctx, reset, connection)
	}
	return connection.RemoveStalePeers(ctx, reset.Domain, reset.Peering)
}

// toggle disables a peering on gateways, then enables it.
func toggle(ctx context.Context, reset peering.Reset, connections ...*gateway.Client) (failures error) {
	var disabled []*gateway.Client
	for _, connection := range connections {
		err := connection.SetAdminState(ctx, reset.Domain, reset.Peering, gateway.Disabled)
		if failures = errors.Join(failures, err); !refused(err) {
			disabled = append(disabled, connection)
			awaitDrop(ctx, connection, reset)
		}
	}
	for _, connection := range disabled {
		enabling, cancel := context.WithTimeout(context.WithoutCancel(ctx), enableTime) // also when the operator stops
		failures = errors.Join(failures, connection.SetAdminState(enabling, reset.Domain, reset.Peering, gateway.Enabled))
		cancel()
	}
	return failures
}

// awaitDrop waits until a disabled peering has no connections. It is enabled again in any case.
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

// dropFailedResets removes the records of resets without effect, so that the next work tries again.
func (r *Reconciler) dropFailedResets(ctx context.Context, found *inspection.Inspection, plan peering.Plan) error {
	for at, gw := range found.Gateways {
		facts := inspection.FactsOf(found.Pods[at])
		begun, unfinished := facts.Resets, gw.Unfinished()
		if len(unfinished) == len(begun) {
			continue
		}
		facts.Resets = unfinished
		if err := r.Inspector.Record(ctx, found.Pods[at], facts); err != nil {
			return err
		}
		for _, reset := range begun {
			stale := plan.Findings[peering.Target{UID: gw.UID, Key: reset.Key()}].Stale
			if len(stale) > 0 && !slices.Contains(unfinished, reset) {
				r.Metrics.ineffective(reset)
			}
		}
	}
	return nil
}
