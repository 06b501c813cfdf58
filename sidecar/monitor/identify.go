package monitor

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// maxAttempts is how often a gateway that does not answer is asked for its firmware and crypto mode.
const maxAttempts = 3

// attempts counts the requests that a gateway did not answer.
type attempts struct {
	failed int
	next   time.Time
}

// identities is what is known of the attempts to identify gateways.
type identities struct {
	// unanswered counts the attempts for each container and its settings.
	unanswered map[string]attempts
	// versions has the resource versions of pods just after their gateways were identified.
	versions map[types.UID]string
}

// identify asks each gateway once for its firmware and crypto mode, also without monitored peering.
func (q *request) identify(ctx context.Context) outcome {
	// A changed Secret changes the revision, too.
	asked := datapower.ShortHash(fmt.Sprint(settingsOf(q.monitor, q.service.UID), q.set.Status.UpdateRevision))
	now, unanswered := q.Clock.Now(), map[string]attempts{}
	var wait time.Duration
	var due []*corev1.Pod
	versions := map[types.UID]string{}
	for _, pod := range q.pods {
		if recorded := q.identities.versions[pod.UID]; isOlder(pod.ResourceVersion, recorded) {
			versions[pod.UID], wait = recorded, urgentPause // the cache lacks what was recorded
			continue
		}
		if !unidentified(pod, asked) {
			continue
		}
		if before := q.identities.unanswered[gatewaypod.Run(pod)+asked]; now.Before(before.next) {
			unanswered[gatewaypod.Run(pod)+asked] = before
		} else {
			due = append(due, pod)
		}
	}
	silent, err := q.Inspector.Identify(ctx, due, q.service, q.monitor, q.logins, asked)
	for _, pod := range due {
		if !slices.Contains(silent, pod) {
			versions[pod.UID] = pod.ResourceVersion
		}
	}
	q.identities.versions = versions
	if err != nil {
		return outcome{err: err}
	}
	for _, pod := range silent {
		failed := q.identities.unanswered[gatewaypod.Run(pod)+asked].failed + 1
		if failed < maxAttempts {
			unanswered[gatewaypod.Run(pod)+asked] = attempts{failed, now.Add(q.Policy.pause(failed))}
		} else if err := q.Inspector.RecordReport(ctx, pod, gatewaypod.Report{}, asked); err != nil {
			return outcome{err: err}
		}
	}
	q.identities.unanswered = unanswered
	for _, one := range unanswered {
		wait = delay.Soonest(wait, one.next.Sub(now))
	}
	return outcome{requeue: wait}
}

// unidentified reports whether a gateway has to be asked: it is ready, and something is not known that these settings may
// bring to light.
func unidentified(pod *corev1.Pod, asked string) bool {
	report := inspection.FactsOf(pod).Report
	return gatewaypod.Serves(pod) && report.Asked != asked && (report.Firmware == nil || report.CryptoMode == "")
}
