package monitor

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/text"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Results of a work.
const (
	resultClean        = "Clean"
	resultHealed       = "Healed"
	resultWaiting      = "Waiting"
	resultFailed       = "Failed"
	resultNotMonitored = datapower.ReasonNotMonitored
)

const messageNotInspected = "the gateways have not been inspected yet"

// maxMessage limits the message of a problem in the status.
const maxMessage = 512

// gatewaysOf returns an inspection as data.
func gatewaysOf(found *inspection.Inspection, plan peering.Plan) []v1beta2.MonitoredGateway {
	gateways := make([]v1beta2.MonitoredGateway, 0, len(found.Gateways))
	for at, gw := range found.Gateways {
		problem := found.Problems[gw.UID]
		out := v1beta2.MonitoredGateway{
			Name: gw.Name, Address: found.Pods[at].Status.PodIP, Reason: string(problem.Reason), Message: text.OneLine(problem.Message, maxMessage),
		}
		for _, key := range slices.SortedFunc(maps.Keys(gw.Peerings), peering.Key.Compare) {
			finding, enabled := plan.Findings[peering.Target{UID: gw.UID, Key: key}]
			if !enabled {
				continue
			}
			if finding.Problem = finding.Shown(); finding.Bystander {
				finding.Problem = peering.Problem{}
			}
			one := v1beta2.MonitoredPeering{
				Domain: key.Domain, Name: key.Name, Primary: finding.Primary, Reason: string(finding.Reason), Message: text.OneLine(finding.Message, maxMessage),
			}
			for _, address := range finding.Stale {
				one.StalePeers = append(one.StalePeers, address.String())
			}
			for _, address := range finding.Disconnected {
				one.DisconnectedPeers = append(one.DisconnectedPeers, address.String())
			}
			out.Peerings = append(out.Peerings, one)
		}
		gateways = append(gateways, out)
	}
	return gateways
}

// describe sets the conditions and the phase from the rest of the status.
func (s *subject) describe(now time.Time) {
	health := s.health()
	for _, condition := range []metav1.Condition{s.ready(), s.warning(), health} {
		condition.ObservedGeneration, condition.LastTransitionTime = s.monitor.Generation, seconds(now)
		meta.SetStatusCondition(&s.status.Conditions, condition)
	}
	s.progress(health, now).Apply(&s.status.Conditions, s.monitor.Generation, now)
	s.status.ObservedGeneration = s.monitor.Generation
	switch {
	case s.service == nil:
		s.status.Phase = datapower.PhasePending
	case health.Status == metav1.ConditionFalse:
		s.status.Phase = datapower.PhaseFailed
	default:
		s.status.Phase = datapower.PhaseRunning
	}
}

func (s *subject) ready() metav1.Condition {
	if s.service == nil {
		return metav1.Condition{
			Type: datapower.ConditionReady, Status: metav1.ConditionFalse, Reason: datapower.ReasonServiceNotFound,
			Message: fmt.Sprintf("there is no DataPowerService %q in this namespace: create it, or delete this monitor",
				s.monitor.Name),
		}
	}
	return metav1.Condition{Type: datapower.ConditionReady, Status: metav1.ConditionTrue,
		Reason:  datapower.ReasonWatching,
		Message: fmt.Sprintf("watching the pods of DataPowerService %q", s.monitor.Name)}
}

func (s *subject) warning() metav1.Condition {
	rest := ptr.Deref(s.monitor.Spec.RestManagement, v1beta2.RestManagement{})
	if s.monitoringEnabled() && rest.TLS != nil && ptr.Deref(rest.TLS.InsecureSkipVerify, false) {
		return metav1.Condition{Type: datapower.ConditionWarning, Status: metav1.ConditionTrue,
			Reason: datapower.ReasonInsecureSkipVerify,
			Message: "spec.restManagement.tls.insecureSkipVerify: the operator does not verify the gateways' " +
				"certificates. An attacker who redirects the connections learns the administrator's password. " +
				"Remove tls to trust each certificate on first use, " +
				"or name a Secret with ca.crt or tls.crt in secretName"}
	}
	return metav1.Condition{
		Type: datapower.ConditionWarning, Status: metav1.ConditionFalse, Reason: datapower.ReasonNoWarning,
	}
}

// health returns the condition PeeringHealthy. Between two inspections it keeps the last one.
func (s *subject) health() metav1.Condition {
	condition := metav1.Condition{Type: datapower.ConditionPeeringHealthy, Status: metav1.ConditionUnknown}
	last := meta.FindStatusCondition(s.status.Conditions, datapower.ConditionPeeringHealthy)
	switch {
	case s.service == nil:
		condition.Reason = datapower.ReasonServiceNotFound
	case !s.monitoringEnabled():
		condition.Reason, condition.Message = datapower.ReasonNotMonitored, "spec.monitorGatewayPeering is false"
	case s.result != nil:
		return healthOf(s.result)
	case s.hasOrphans:
		condition.Reason = datapower.ReasonNotInspectedYet
		condition.Message = "the gateways are not inspected until the StatefulSet exists again"
	case s.set == nil:
		condition.Reason = datapower.ReasonNoPods
	case last != nil && s.stillHolds(last.Reason):
		return *last
	default:
		condition.Reason, condition.Message = datapower.ReasonNotInspectedYet, messageNotInspected
	}
	return condition
}

// stillHolds reports whether the last reason of PeeringHealthy may stay until the next inspection.
func (s *subject) stillHolds(reason string) bool {
	if reason == datapower.ReasonNoPods {
		return len(s.pods) == 0
	}
	return reason != datapower.ReasonServiceNotFound && reason != datapower.ReasonNotMonitored &&
		reason != datapower.ReasonNotInspectedYet
}

// result is what an inspection found.
type result struct {
	// interim means that the operator still works or waits.
	interim  bool
	gateways int
	troubles []trouble
	// clusters are the peerings in cluster mode; managed means that there are others.
	clusters []string
	managed  bool
}

// trouble is a problem of a gateway, or of one of its peerings.
type trouble struct {
	pod *corev1.Pod
	// key is the peering, zero for the whole gateway.
	key peering.Key
	peering.Problem
}

func (t trouble) String() string {
	if t.key != (peering.Key{}) {
		return fmt.Sprintf("%s: peering %s: %s: %s", t.pod.Name, t.key, t.Reason, t.Message)
	}
	return fmt.Sprintf("%s: %s: %s", t.pod.Name, t.Reason, t.Message)
}

// resultOf collects the problems, in the order of the gateways and peerings.
func resultOf(found *inspection.Inspection, plan peering.Plan) *result {
	all := &result{gateways: len(found.Gateways)}
	for at, gw := range found.Gateways {
		if problem := found.Problems[gw.UID]; problem.Reason != "" {
			all.troubles = append(all.troubles, trouble{found.Pods[at], peering.Key{}, problem})
		}
		for _, key := range slices.SortedFunc(maps.Keys(gw.Peerings), peering.Key.Compare) {
			finding, enabled := plan.Findings[peering.Target{UID: gw.UID, Key: key}]
			all.managed = all.managed || enabled && !finding.Unmanaged
			if finding.Unmanaged && !slices.Contains(all.clusters, key.String()) {
				all.clusters = append(all.clusters, key.String())
			}
			if finding.Reason != "" && !finding.Bystander {
				all.troubles = append(all.troubles, trouble{found.Pods[at], key, finding.Shown()})
			}
		}
	}
	return all
}

// lasting returns the first problem that does not pass by itself, nil when there is none.
func (r *result) lasting() *trouble {
	if at := slices.IndexFunc(r.troubles, func(t trouble) bool { return !t.Passing }); at >= 0 {
		return &r.troubles[at]
	}
	return nil
}

// word returns the result of a work that did so many resets.
func (r *result) word(resets int32) string {
	switch {
	case r.lasting() != nil:
		return resultFailed
	case len(r.troubles) > 0:
		return resultWaiting
	case resets > 0:
		return resultHealed
	}
	return resultClean
}

// healthOf makes the condition PeeringHealthy of an inspection.
func healthOf(r *result) metav1.Condition {
	condition := metav1.Condition{
		Type: datapower.ConditionPeeringHealthy, Status: metav1.ConditionTrue, Reason: datapower.ReasonNoStalePeers,
	}
	affected := map[string]bool{}
	var messages []string
	for _, trouble := range r.troubles {
		affected[trouble.pod.Name] = true
		messages = append(messages, trouble.String())
	}
	if len(r.clusters) > 0 {
		messages = append(messages, "not managed because of cluster mode: peerings "+strings.Join(r.clusters, ", "))
		if !r.managed {
			condition.Status, condition.Reason = metav1.ConditionUnknown, datapower.ReasonNotManaged
		}
	}
	if r.gateways == 0 {
		condition.Status, condition.Reason = metav1.ConditionUnknown, datapower.ReasonNoPods
	}
	if len(r.troubles) > 0 {
		condition.Status, condition.Reason = metav1.ConditionUnknown, string(r.troubles[0].Reason)
	}
	if lasting := r.lasting(); lasting != nil {
		condition.Status, condition.Reason = metav1.ConditionFalse, string(lasting.Reason)
	}
	summary := fmt.Sprintf("%d of %d gateways healthy", r.gateways-len(affected), r.gateways)
	condition.Message = text.Join(append([]string{summary}, messages...), 8, maxMessage)
	return condition
}

// reportChanges records an event for each problem that the former status did not have, and one when all is healthy again.
// What passes by itself is no news.
func (r *Reconciler) reportChanges(s *subject, before v1beta2.DataPowerMonitorStatus) {
	known := map[string]bool{}
	for _, gw := range before.Gateways {
		known[gw.Name+" / "+gw.Reason] = gw.Reason != ""
		for _, p := range gw.Peerings {
			known[gw.Name+" "+p.Domain+"/"+p.Name+" "+p.Reason] = p.Reason != ""
		}
	}
	if !meta.IsStatusConditionFalse(before.Conditions, datapower.ConditionPeeringHealthy) {
		clear(known) // All these problems were transient, so no event has reported them.
	}
	for _, trouble := range s.result.troubles {
		if trouble.Passing || known[fmt.Sprintf("%s %s %s", trouble.pod.Name, trouble.key, trouble.Reason)] {
			continue
		}
		r.Log.Info("Warning: Gateway peering is not healthy", "Monitor.Name", s.monitor.Name, "Pod.Name", trouble.pod.Name,
			"Pod.Namespace", s.monitor.Namespace, "Peering", trouble.key.String(), "Reason", trouble.Reason, "Message", trouble.Message)
		r.event(s.monitor, trouble.pod, corev1.EventTypeWarning, string(trouble.Reason), "InspectGateways", "pod "+trouble.String())
	}
	was := meta.FindStatusCondition(before.Conditions, datapower.ConditionPeeringHealthy)
	if was != nil && was.Status == metav1.ConditionFalse && len(s.result.troubles) == 0 {
		r.event(s.monitor, nil, corev1.EventTypeNormal, datapower.ReasonNoStalePeers, "InspectGateways",
			"the peerings are healthy again")
	}
}

// write persists the status if it has changed. It fails with a conflict when the monitor has changed since it was read.
func (r *Reconciler) write(ctx context.Context, s *subject) error {
	if equality.Semantic.DeepEqual(s.monitor.Status, *s.status) {
		return nil
	}
	wanted := s.monitor.DeepCopy()
	wanted.Status = *s.status.DeepCopy()
	patch := client.MergeFromWithOptions(s.monitor, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Status().Patch(ctx, wanted, patch, client.FieldOwner(datapower.SidecarStatusFieldManager)); err != nil {
		return fmt.Errorf("write the status: %w", err)
	}
	s.monitor, s.latest = wanted, wanted
	return nil
}
