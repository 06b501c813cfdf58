package status

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/hold"
)

// Hold returns the chart value operator.hold: whether pods must keep their previous revision. It reads only caches.
func (r *Reporter) Hold(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	service, err := r.decode(cr)
	if err != nil {
		return false, fmt.Errorf("decode the service: %w", err)
	}
	set := &appsv1.StatefulSet{}
	if err := r.Cached.Get(ctx, client.ObjectKeyFromObject(service), set); client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read the StatefulSet: %w", err)
	}
	var current *v1beta1.DataPowerRollout
	if hold.Gated(service) {
		rollouts, err := r.rollouts(ctx, service)
		if err != nil && !meta.IsNoMatchError(err) {
			return false, err
		}
		if rollouts = newestFirst(rollouts); len(rollouts) > 0 && rollouts[0].Name == set.Status.UpdateRevision {
			current = &rollouts[0]
		}
	}
	return hold.Needed(service, set, current), nil
}

// lostHold reports a rejected revision that pods start from all the same. Without pods, Kubernetes makes the newest revision
// the current one.
func lostHold(in Input) []string {
	for _, rollout := range in.Rollouts {
		set, verdict := in.StatefulSet, hold.VerdictOf(in.Service, &rollout)
		if verdict.Rejected() && set != nil && rollout.Name == set.Status.CurrentRevision && rollout.Name == set.Status.UpdateRevision {
			return []string{"pods start from a rejected revision, because no pod of the previous one was left: " +
				"correct, undo or accept the change: " + verdict.Message}
		}
	}
	return nil
}

// onHold reports whether the operator, and not the user, has set the StatefulSet's partition.
func onHold(in Input) bool {
	return in.StatefulSet != nil && hold.Active(in.StatefulSet) && !hold.Manual(in.Service)
}
