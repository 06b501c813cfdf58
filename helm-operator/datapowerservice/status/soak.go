// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// promotionPatience is how long a soak may wait for a person without a warning.
const promotionPatience = 24 * time.Hour

// isSoaking reports whether the rollout gate lets clients reach the canary.
func isSoaking(in Input) bool {
	pods := make([]rolloutstate.Pod, len(in.Pods))
	for i := range in.Pods {
		pods[i] = rolloutstate.PodOf(&in.Pods[i])
	}
	return planOf(in).IsSoaking(pods)
}

// soakProblems names the Secrets that wait for the end of the soak, and a promotion that is overdue.
func soakProblems(in Input) (found problems) {
	if !isSoaking(in) {
		return nil
	}
	found = overduePromotion(in)
	if names := changedSecrets(in); names != "" {
		message := "the new content of Secret " + names + " reaches only the canary until the soak ends"
		found = append(found, warn(datapower.WarningRenewalWaits, message)...)
	}
	return found
}

func overduePromotion(in Input) problems {
	plan := planOf(in)
	rollout := unfinishedRollout(in, plan)
	soak := rolloutstate.SoakOf(rollout)
	if !soak.HasBegun() {
		return nil
	}
	reason, message := plan.DescribeSoak(soak, rolloutstate.Number(rollout), in.Service)
	if reason != datapower.ReasonAwaitingPromotion {
		return nil
	}
	return problems{{
		severity: severityWarning, kind: datapower.WarningPromotionOverdue,
		cause:   "the change has waited for more than a day: " + message,
		mayPass: true, waitUntil: soak.Since.Add(promotionPatience),
	}}
}

// outdatedGateways names the gateways that an earlier rollout has not reached, while the gate holds a newer change.
func outdatedGateways(in Input) problems {
	plan := planOf(in)
	holdsNewerChange := plan.Policy.Gate != nil && plan.HoldsChange() && plan.Desired != plan.Stable
	if !holdsNewerChange || plan.Stable == "" {
		return nil
	}
	var names []string
	for i := range in.Pods {
		pod := rolloutstate.PodOf(&in.Pods[i])
		isAdmitted := !pod.Soaks && !pod.GateClosed && !pod.Terminating
		if isAdmitted && pod.Revision != plan.Stable && pod.Revision != plan.Desired {
			names = append(names, pod.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return warn(datapower.WarningGatewaysOutdated, "these gateways are older than the stable revision, and stay so "+
		"until the newer change is promoted or taken back: "+strings.Join(text.First(names, maxNamed), ", "))
}

// withoutTraffic adds to the step of a soak that the client Service does not select the canary, if that is the case.
func withoutTraffic(in Input, message string) string {
	deployed := ptr.Deref(in.Record.Arranged, traffic.Arrangement{})
	selectsCanary := deployed.Selected == "" || deployed.Selected == planOf(in).Desired
	if selectsCanary || deployed.IsNarrowed {
		return message
	}
	return "the canary gets no traffic, because its ports differ; " + message
}
