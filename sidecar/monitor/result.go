// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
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

// maxMessage limits the message of a problem in the status. Two commands with long names must fit.
const maxMessage = 1024

// result is what an inspection found.
type result struct {
	// interim means that the operator still works or waits.
	interim bool
	// word is the result of the work.
	word     string
	gateways []v1beta2.MonitoredGateway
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
	all := &result{gateways: gatewaysOf(found, plan)}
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

// healthOf makes the condition PeeringHealthy of an inspection.
func healthOf(r *result) metav1.Condition {
	condition := metav1.Condition{
		Type: datapower.ConditionPeeringHealthy, Status: metav1.ConditionTrue, Reason: datapower.ReasonNoStalePeers,
	}
	affected := map[string]bool{}
	lasting := r.lasting()
	var faults, others []string
	for _, trouble := range r.troubles {
		affected[trouble.pod.Name] = true
		if lasting != nil && trouble.Reason == lasting.Reason {
			faults = append(faults, trouble.String())
		} else {
			others = append(others, trouble.String())
		}
	}
	messages := slices.Concat(faults, others) // The column SUMMARY shows only the start of the message.
	if len(r.clusters) > 0 {
		messages = append(messages, "not managed because of cluster mode: peerings "+strings.Join(r.clusters, ", "))
		if !r.managed {
			condition.Status, condition.Reason = metav1.ConditionUnknown, datapower.ReasonNotManaged
		}
	}
	if len(r.gateways) == 0 {
		condition.Status, condition.Reason = metav1.ConditionUnknown, datapower.ReasonNoPods
	}
	if len(r.troubles) > 0 {
		condition.Status, condition.Reason = metav1.ConditionUnknown, string(r.troubles[0].Reason)
	}
	if lasting != nil {
		condition.Status, condition.Reason = metav1.ConditionFalse, string(lasting.Reason)
	}
	summary := fmt.Sprintf("%d of %d gateways healthy", len(r.gateways)-len(affected), len(r.gateways))
	condition.Message = text.Join(append([]string{summary}, messages...), 8, maxMessage)
	return condition
}

// interimResult returns an inspection that is not concluded, because the operator still works or waits. Such a result
// raises no alarm: PeeringHealthy is Unknown for a new problem, and stays False for a known fault.
func (q *request) interimResult() *result {
	var fault peering.Reason
	last := meta.FindStatusCondition(q.status.Conditions, datapower.ConditionPeeringHealthy)
	if last != nil && last.Status == metav1.ConditionFalse {
		fault = peering.Reason(last.Reason)
	}
	plan := peering.Plan{Findings: maps.Clone(q.plan.Findings)}
	for target, finding := range plan.Findings { // A new process waits once more, but the advice for a fault stays.
		finding.Passing = finding.Passing && finding.Reason != fault
		plan.Findings[target] = finding
	}
	found := q.resultWith(plan)
	found.interim = true
	for at, trouble := range found.troubles {
		found.troubles[at].Passing = trouble.Reason != fault
	}
	return found
}

// resultWith returns the inspection as users see it.
func (q *request) resultWith(plan peering.Plan) *result {
	shown := *q.found
	shown.Problems = maps.Clone(shown.Problems) // A missing peering must not delay the rollout that brings it.
	addMissing(&shown, plan, q.service)
	q.addKept(&shown)
	found := resultOf(&shown, plan)
	switch {
	case found.lasting() != nil:
		found.word = resultFailed
	case len(found.troubles) > 0:
		found.word = resultWaiting
	case q.work.resets > 0:
		found.word = resultHealed
	default:
		found.word = resultClean
	}
	return found
}

// gatewaysOf returns an inspection as data.
func gatewaysOf(found *inspection.Inspection, plan peering.Plan) []v1beta2.MonitoredGateway {
	gateways := make([]v1beta2.MonitoredGateway, 0, len(found.Gateways))
	for at, gw := range found.Gateways {
		problem := found.Problems[gw.UID]
		out := v1beta2.MonitoredGateway{
			Name: gw.Name, Address: found.Pods[at].Status.PodIP,
			Reason: string(problem.Reason), Message: text.OneLine(problem.Message, maxMessage),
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
				Domain: key.Domain, Name: key.Name, Primary: finding.Primary,
				Reason: string(finding.Reason), Message: text.OneLine(finding.Message, maxMessage),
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
