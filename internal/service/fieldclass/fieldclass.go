// SPDX-License-Identifier: Apache-2.0

// Package fieldclass says when each setting of a DataPowerService takes effect. Every field of the spec, every chart
// value and every annotation that users set belongs to one [Class].
package fieldclass

import (
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Class says when a setting takes effect.
type Class string

const (
	// Revision settings describe the gateways' pods. They take effect through a rollout.
	Revision Class = "revision"
	// Support settings describe the objects that the pods of a revision depend on. A change takes effect in such a way
	// that every revision which runs, or can still start, keeps what it needs.
	Support Class = "support"
	// Operation settings take effect at once, even while the rest of the spec or an input is invalid.
	Operation Class = "operation"
)

// Spec has the class of each field of the spec. The chart value of the same name has the same class.
var Spec = map[string]Class{
	// A VerticalPodAutoscaler also adds a variable to the pod template, and that part needs a rollout.
	"replicas": Operation, "podAutoScaling": Operation,

	// An admission policy that requires a label would otherwise refuse the repairs of a service with an invalid input.
	"commonMetadata": Operation,

	// Besides the pod template, the last three fields change the ServiceAccount or the RoleBinding.
	"expose": Support, "imagePullSecrets": Support, "runAsRoot": Support, "serviceAccountName": Support,

	// A lower partition is meant for the revision that comes with it, so it must not reach an earlier candidate.
	"updateStrategy": Revision,

	"affinity": Revision, "annotations": Revision, "createServiceBinding": Revision, "cryptoMode": Revision,
	"debug": Revision, "domains": Revision, "env": Revision, "extraExe": Revision, "healthCheck": Revision,
	"hostAliases": Revision, "image": Revision, "imagePullPolicy": Revision, "initCmds": Revision,
	"jaegerTracing": Revision, "labels": Revision, "license": Revision, "lifecycle": Revision,
	"livenessProbe": Revision, "nodeSelector": Revision, "odTracing": Revision, "peering": Revision,
	"podManagementPolicy": Revision, "rbm": Revision, "readinessProbe": Revision, "readinessTimeoutSeconds": Revision,
	"resources": Revision, "rolloutGate": Revision, "snmp": Revision, "storage": Revision,
	"terminationGracePeriodSeconds": Revision, "tolerations": Revision, "users": Revision, "version": Revision,
	"priorityClassName": Revision, "topologySpreadConstraints": Revision, "automountServiceAccountToken": Revision,
	"extraInitContainers": Revision, "extraVolumes": Revision, "extraVolumeMounts": Revision,
	"readOnlyRootFilesystem": Revision,
}

// ChartValues has the class of each chart value that is not a field of the spec.
var ChartValues = map[string]Class{
	"defaults.monitor": Operation, "defaults.podAutoScaling": Operation, "defaults.updateStrategy": Operation,
	"networkPolicy": Operation, "podDisruptionBudget": Operation, "verticalPodAutoscaler": Operation,
	"siteChanges": Operation,

	"defaults.imagePullSecret": Support, "service": Support,

	"catalogue": Revision, "containerPorts": Revision, "defaults.affinity": Revision, "defaults.annotations": Revision,
	"defaults.drainSeconds": Revision, "defaults.healthCheck": Revision, "defaults.livenessProbe": Revision,
	"defaults.readinessProbe": Revision, "defaults.resources": Revision, "defaults.snmp": Revision,
	"defaults.startupProbe": Revision, "defaults.terminationGracePeriodSeconds": Revision, "defaults.users": Revision,
	"healthCheckListener": Revision, "images": Revision, "metering": Revision, "registries": Revision,
	"securityContext": Revision, "snmpAgent": Revision, "snmpExporter": Revision, "startCommand": Revision,
}

// Annotations has the class of each annotation that users set on a DataPowerService.
var Annotations = map[string]Class{
	datapower.AcceptRevisionAnnotation: Operation, datapower.HibernateAnnotation: Operation,
	datapower.PauseAnnotation: Operation, datapower.PauseExpirationAnnotation: Operation,
	datapower.PauseRolloutAnnotation: Operation, datapower.StopAnnotation: Operation,
	"helm.sdk.operatorframework.io/ignore-drift":     Operation,
	"helm.sdk.operatorframework.io/reconcile-period": Operation,

	datapower.AllowPeeringLossAnnotation:  Operation,
	datapower.RegenerateSecretsAnnotation: Revision,
	datapower.RetryRolloutAnnotation:      Operation,
	datapower.AbortRevisionAnnotation:     Operation,
	datapower.PromoteRevisionAnnotation:   Operation,
}

// withoutPodEffect are the settings outside of the class [Operation] that never change the pod template.
var withoutPodEffect = []string{
	"createServiceBinding", "expose", "jaegerTracing", "odTracing", "podManagementPolicy", "readinessTimeoutSeconds",
	"readOnlyRootFilesystem", "rolloutGate", "service", "updateStrategy",
}

// PodFields returns the fields of a spec, or the chart values, that can change the pod template. The result lacks the
// rollout gate, whose presence adds a readiness gate to the pods.
func PodFields(settings map[string]any) map[string]any {
	fields := WithOperationsOf(settings, nil)
	maps.DeleteFunc(fields, func(name string, _ any) bool {
		return ChartValues[name] == Operation || slices.Contains(withoutPodEffect, name)
	})
	scaling, _ := settings["podAutoScaling"].(map[string]any)
	fields["podAutoScaling"] = scaling["method"] == "VPA"
	return fields
}

// WithOperationsOf returns a shallow copy of spec in which the [Operation] fields are those of other.
func WithOperationsOf(spec, other map[string]any) map[string]any {
	result := map[string]any{}
	maps.Copy(result, spec)
	for field, class := range Spec {
		if class != Operation {
			continue
		}
		if delete(result, field); other[field] != nil {
			result[field] = other[field]
		}
	}
	return result
}
