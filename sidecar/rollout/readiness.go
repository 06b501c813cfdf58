package rollout

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// Readiness measures how long the gateways of a service have not been ready.
//
// Nodes and the API server have clocks of their own. Their times count only for what this process finds when it begins to
// observe a service. Everything later counts from when it is observed. So a wrong clock, or one that is set, restarts no
// gateway too early or too late.
type Readiness struct {
	observed bool
	gateways map[types.UID]unreadiness
	// missing is since when there have been too few pods. It is zero while there are enough.
	missing time.Time
}

// unreadiness is the time that a gateway runs without being ready.
type unreadiness struct {
	// created is when the pod was created.
	created time.Time
	// reported is the beginning by the node's clock, and since by ours. reported is zero while the gateway is ready or does
	// not run.
	reported, since time.Time
	// permitted is true once a peering sign has permitted the start. Later signs add no time.
	permitted bool
}

// excludeWait moves since to the sign that permits the start. For a pod that still waits, it moves since to now. That
// keeps a timer running, which is necessary because a new sign causes no reconcile.
func (u *unreadiness) excludeWait(sign peeringstart.Sign, now time.Time) {
	start := time.Unix(sign.Issued, 0)
	if sign.Word == peeringstart.Wait {
		start = start.Add(peeringstart.Timeout) // The pod stops waiting if the sign is not renewed.
	}
	if !u.permitted && start.After(u.since) {
		u.since = now.Add(min(start.Sub(now), 0))
	}
	u.permitted = sign.Word == peeringstart.Join || sign.Word.IsTurn()
}

// Overdue returns the gateway that has to be restarted now. When there is none, it returns how long until there may be one,
// or 0 when a pod has to change first.
//
// Only one gateway restarts at a time. The next one waits until the pod has ended and its successor is ready, or had as much
// time for it.
func (r *Readiness) Overdue(set *appsv1.StatefulSet, pods []*corev1.Pod, timeout time.Duration, now time.Time) (*corev1.Pod, time.Duration) {
	r.observe(set, pods, now)
	var first *corev1.Pod
	var left, others time.Duration
	if !r.missing.IsZero() {
		others = timeout - now.Sub(r.missing)
	}
	for _, pod := range pods {
		if pod.DeletionTimestamp != nil {
			return nil, 0
		}
		if gatewaypod.Container(pod).Ready {
			continue
		}
		gw := r.gateways[pod.UID]
		others = max(others, timeout-now.Sub(gw.created))
		if own := timeout - now.Sub(gw.since); !gw.reported.IsZero() && (first == nil || own < left) {
			first, left = pod, own
		}
	}
	if wait := max(left, others); first != nil && wait > 0 {
		return nil, wait
	}
	return first, 0
}

// observe updates what is known of the pods.
func (r *Readiness) observe(set *appsv1.StatefulSet, pods []*corev1.Pod, now time.Time) {
	gateways := map[types.UID]unreadiness{}
	for _, pod := range pods {
		gw, known := r.gateways[pod.UID]
		if !known {
			gw.created = r.convert(pod.CreationTimestamp.Time, now)
		}
		if reported := unreadySince(pod); !known || !reported.Equal(gw.reported) {
			gw.reported, gw.since = reported, r.convert(reported, now)
		}
		gw.excludeWait(peeringstart.SignOf(pod), now)
		gateways[pod.UID] = gw
	}
	switch enough := len(pods) >= int(ptr.Deref(set.Spec.Replicas, 1)); {
	case enough:
		r.missing = time.Time{}
	case r.missing.IsZero():
		r.missing = now
	}
	r.observed, r.gateways = true, gateways
}

// convert returns the time by our clock. Add keeps the monotonic clock, so a clock that is set later changes nothing.
func (r *Readiness) convert(reported, now time.Time) time.Time {
	if r.observed || reported.After(now) {
		return now
	}
	return now.Add(-now.Sub(reported))
}

// unreadySince returns since when a gateway has been running without being ready, by the node's clock. It is zero when the
// gateway is ready or does not run. The pod itself may be not ready because of another container or a lost node.
func unreadySince(pod *corev1.Pod) time.Time {
	container := gatewaypod.Container(pod)
	_, since := gatewaypod.Ready(pod)
	running := container.State.Running
	if container.Ready || running == nil {
		return time.Time{}
	}
	if running.StartedAt.After(since) {
		return running.StartedAt.Time
	}
	return since
}

// keptTime is the time between two attempts to restart a gateway that its peers need.
const keptTime = 10 * time.Second

// Due is [Readiness.Overdue] with the timeout of a service, spec.readinessTimeoutSeconds.
func (r *Readiness) Due(
	service *v1beta3.DataPowerService, set *appsv1.StatefulSet, pods []*corev1.Pod, now time.Time,
) (*corev1.Pod, time.Duration) {
	if gatewaypod.ReadinessTimeout(service) == 0 || Held(service) || ptr.Deref(set.Spec.Replicas, 1) == 0 {
		*r = Readiness{}
		return nil, 0
	}
	return r.Overdue(set, pods, gatewaypod.ReadinessTimeout(service), now)
}

// RestartUnready restarts a gateway that has not been ready for spec.readinessTimeoutSeconds: it deletes the pod, and the
// StatefulSet creates another one. wait is how long until this has to be called again, 0 for until a pod changes.
func (r *Roller) RestartUnready(
	ctx context.Context, service *v1beta3.DataPowerService, set *appsv1.StatefulSet, found *inspection.Inspection,
	readiness *Readiness,
) (restarted bool, wait time.Duration, err error) {
	pod, wait := readiness.Due(service, set, found.Pods, r.Clock.Now())
	if pod == nil {
		return false, wait, nil
	}
	// The rollout gate rejects the revision of such a canary. A restart would begin its timeout again.
	isAdmitted := rolloutstate.PlanOf(set).Admits(gatewaypod.Revision(pod), rolloutstate.NextRevision(set))
	if (gatewaypod.GateClosed(pod) && !isAdmitted) || found.MayDelete(pod.UID) != "" {
		return false, keptTime, nil
	}
	why := fmt.Sprintf("the gateway was not ready for %s (spec.readinessTimeoutSeconds): "+
		"check the events and the log of the new pod", gatewaypod.ReadinessTimeout(service))
	// When the cache is behind, the events of the changed pods follow.
	restarted, err = r.deleter().Delete(ctx, set, found, deletion(service, pod, corev1.EventTypeWarning, why))
	return restarted, 0, err
}

// Held reports whether the user has paused the service, so that the operator must change nothing.
func Held(service *v1beta3.DataPowerService) bool {
	return operating.Of(service.Annotations).Pause.Active()
}
