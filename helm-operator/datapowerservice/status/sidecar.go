// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// These fields replace the status of a cached monitor. They hold the messages of the condition Error, and of the
// condition PeeringHealthy while that condition is False.
const errorField, peeringField = "cachedError", "cachedPeering"

// slimMonitor keeps only the problems from the status of a monitor. A second call changes nothing.
func slimMonitor(monitor *unstructured.Unstructured) {
	found, _, _ := unstructured.NestedFieldNoCopy(monitor.Object, "status", "conditions")
	conditions, _ := found.([]any)
	for _, condition := range conditions {
		fields, _ := condition.(map[string]any)
		if message, _ := fields["message"].(string); fields["type"] == datapower.ConditionError {
			monitor.Object[errorField] = text.OneLine(message, text.MaxNote)
		} else if fields["type"] == datapower.ConditionPeeringHealthy && fields["status"] == "False" {
			reason := fmt.Sprint(fields["reason"], ": ") // The reason moves to the front, where SUMMARY shows it.
			monitor.Object[peeringField] = text.OneLine(reason+strings.ReplaceAll(message, reason, ""), text.MaxNote)
		}
	}
	delete(monitor.Object, "status")
}

// MonitorError returns the error that the sidecar reports on a cached DataPowerMonitor, or "".
func MonitorError(monitor client.Object) string { return cachedField(monitor, errorField) }

// PeeringFault returns what the sidecar has found wrong with the peerings of a cached DataPowerMonitor, or "".
func PeeringFault(monitor client.Object) string { return cachedField(monitor, peeringField) }

func cachedField(monitor client.Object, field string) string {
	u, _ := monitor.(*unstructured.Unstructured)
	if u == nil {
		return ""
	}
	message, _ := u.Object[field].(string)
	return message
}

// monitor returns the cached monitor of a service. The monitor is nil or empty if it does not exist.
func (r *Reporter) monitor(ctx context.Context, service client.Object, objects kind.View) (client.Object, error) {
	kind, isListed := objects.Listed(v1beta2.GroupVersion.WithKind("DataPowerMonitor").GroupKind())
	if !isListed {
		return nil, nil
	}
	monitor := &unstructured.Unstructured{}
	monitor.SetGroupVersionKind(kind)
	if err := r.Cached.Get(ctx, client.ObjectKeyFromObject(service), monitor); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read the monitor: %w", err)
	}
	return monitor, nil
}

// sidecarError returns the error that the sidecar keeps getting for the service, if there is one. A rollout has the
// error even if the sidecar cannot write the status of the monitor.
func sidecarError(in Input) string {
	message := in.MonitorError
	for _, rollout := range in.Rollouts {
		if c := meta.FindStatusCondition(rollout.Status.Conditions, datapower.ConditionError); c != nil {
			message = c.Message
		}
	}
	if message == "" {
		return ""
	}
	return message + "; the sidecar container keeps trying"
}

// sidecarWarnings reports the sidecar's error, unless that error has stopped the rollout.
func sidecarWarnings(in Input, halts problems) problems {
	if len(halts) > 0 && halts[0].reason == datapower.ReasonClusterError {
		return nil
	}
	return warn(datapower.WarningClusterError, sidecarError(in))
}
