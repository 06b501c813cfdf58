// SPDX-License-Identifier: Apache-2.0

package quiesce

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// isLastGateway reports whether clients have no other gateway than that of a terminating pod. kube-proxy sends new
// connections to a terminating pod that is still ready, if its Service has no other ready pod.
func (c *Controller) isLastGateway(ctx context.Context, pod *corev1.Pod, t *termination) (bool, error) {
	if ready, _ := gatewaypod.Ready(pod); !ready {
		return false, nil
	}
	service := client.ObjectKey{Namespace: pod.Namespace, Name: pod.Labels[datapower.ServiceLabel]}
	pods, err := gatewaypod.List(ctx, c.Client, service.Namespace, service.Name)
	if err != nil {
		return false, err
	}
	others := slices.DeleteFunc(pods, func(other *corev1.Pod) bool {
		return other.Name == pod.Name || !gatewaypod.Serves(other)
	})
	hasSameRevision := func(other *corev1.Pod) bool { return gatewaypod.Revision(other) == gatewaypod.Revision(pod) }
	switch {
	case len(others) == 0:
		return true, nil
	case slices.ContainsFunc(others, hasSameRevision), t.isSuperseded:
		return false, nil
	}
	// Services are not cached. A failed read must not prevent the quiescing.
	live := &corev1.Service{}
	if err := c.Inspector.Live.Get(ctx, service, live); client.IgnoreNotFound(err) != nil {
		c.Log.Info("Failed to read the client Service", "Service", service.String(), "error", err.Error())
		return false, nil
	}
	// While a port moves, the Service selects only the pods of one revision.
	selected, isRestricted := live.Spec.Selector[appsv1.ControllerRevisionHashLabelKey]
	t.isSuperseded = !isRestricted || selected != gatewaypod.Revision(pod)
	return !t.isSuperseded, nil
}
