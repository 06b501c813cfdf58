// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Quiesce makes the gateway of a pod finish its requests and accept no new connections. The problem is empty if the
// gateway has accepted the action. The metrics count the request only if peering is monitored, because REST
// management is optional otherwise.
func (i *Inspector) Quiesce(
	ctx context.Context, pod *corev1.Pod, service *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor,
) peering.Problem {
	to, problem := i.accessOfPods(ctx, service, monitor, nil)(pod)
	if problem.Reason != "" {
		return problem
	}
	if !config.IsPeeringMonitored(service, monitor.Spec.MonitorGatewayPeering) {
		to.options.Observe = nil
	}
	connection, err := i.Connect(ctx, pod, to)
	if err != nil {
		return ProblemOf(true, err)
	}
	defer connection.Close()
	// A pending action means that the gateway still waits for open requests.
	if err := connection.Quiesce(ctx); err != nil && !errors.Is(err, gateway.ErrActionPending) {
		return ProblemOf(true, i.recordRefusal(ctx, pod, to, err))
	}
	return peering.Problem{}
}
