package defaults

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// alwaysFilled are the fields that [fillService] sets even without a chart value of their name.
var alwaysFilled = []string{"users", "affinity", "resources", "readinessProbe", "livenessProbe"}

// fillService sets the defaults of a version in a spec.
func fillService(version string, spec map[string]any, d Defaults, hidden hiddenFields) {
	coalesce(spec, config.WithoutReplacedHandlers(d.plain[version], spec))
	if users, _ := spec["users"].([]any); len(users) == 0 && len(d.typed.Users) > 0 {
		spec["users"] = runtime.DeepCopyJSONValue(d.raw["users"])
	}
	setDefault(spec, "affinity", d.raw["affinity"])
	fillHealthCheck(spec, d.typed)
	if !hidden.hasResources {
		fillResources(version, spec, d)
	}
	if hidden.healthCheck != nil && spec["healthCheck"] == nil {
		spec["healthCheck"] = hidden.healthCheck // The probes read it, but this version must not store it.
		defer delete(spec, "healthCheck")
	}
	fillProbe(spec, "readinessProbe", d)
	fillLivenessProbe(spec, d)
	fillSNMP(spec, d.typed)
	fillScaling(spec, d.typed)
	if version == "v1beta1" {
		fillMonitorSettings(spec)
	}
}

// coalesce sets absent fields of object from from, recursively, like Helm.
func coalesce(object, from map[string]any) {
	for name, value := range from {
		existing, isMap := object[name].(map[string]any)
		if defaults, both := value.(map[string]any); isMap && both {
			coalesce(existing, defaults)
			continue
		}
		setDefault(object, name, value)
	}
}

// setDefault sets a field that is not set. It ignores a nil value.
func setDefault(object map[string]any, name string, value any) {
	if object[name] == nil && value != nil {
		object[name] = runtime.DeepCopyJSONValue(value)
	}
}

// setDefaultPointer is setDefault for an optional default.
func setDefaultPointer[T any](object map[string]any, name string, value *T) {
	if value != nil {
		setDefault(object, name, *value)
	}
}

// child returns an object field, and creates it if it is not set. It returns nil if the field has another type.
func child(object map[string]any, name string) map[string]any {
	if object[name] == nil {
		object[name] = map[string]any{}
	}
	out, _ := object[name].(map[string]any)
	return out
}

// at returns the value at a path, nil if there is none.
func at(object map[string]any, path ...string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(object, path...)
	return value
}

// number returns a number and whether it is set. Templates treat 0 as "not set".
func number(value any) (float64, bool) {
	switch n := value.(type) {
	case int64:
		return float64(n), n != 0
	case float64:
		return n, n != 0
	default:
		return 0, false
	}
}

// fillHealthCheck sets the defaults of a health check that the user configured.
func fillHealthCheck(spec map[string]any, d typedDefaults) {
	check, isSet := spec["healthCheck"].(map[string]any)
	if !isSet {
		return
	}
	setDefaultPointer(check, "logLevel", d.HealthCheck.LogLevel)
	if d.HealthCheck.Port != nil {
		if probe := child(check, "probe"); probe != nil {
			setDefault(probe, "port", *d.HealthCheck.Port)
		}
	}
	if watchdog, _ := check["watchdog"].(map[string]any); watchdog["enabled"] == true {
		fillWatchdog(watchdog, d.HealthCheck.SoftTimeoutSeconds, d.HealthCheck.HardTimeoutSeconds)
	}
}

// fillWatchdog sets the timeouts. It skips a default that contradicts the user's other timeout: the schema requires
// soft < hard, and the chart handles the absent value.
func fillWatchdog(watchdog map[string]any, soft, hard *int64) {
	if given, isSet := number(watchdog["softTimeoutSeconds"]); hard != nil && (!isSet || given < float64(*hard)) {
		setDefault(watchdog, "hardTimeoutSeconds", *hard)
	}
	if limit, isSet := number(watchdog["hardTimeoutSeconds"]); soft != nil && isSet && float64(*soft) < limit {
		setDefault(watchdog, "softTimeoutSeconds", *soft)
	}
}

// fillSNMP sets the ports of a configured agent; an empty snmp configures none.
func fillSNMP(spec map[string]any, d typedDefaults) {
	snmp, _ := spec["snmp"].(map[string]any)
	if len(snmp) == 0 {
		return
	}
	if d.SNMP.Port != nil {
		if config := child(snmp, "config"); config != nil {
			setDefault(config, "port", *d.SNMP.Port)
		}
	}
	if exporter, _ := snmp["exporter"].(map[string]any); exporter["enabled"] == true {
		setDefaultPointer(exporter, "port", d.SNMP.ExporterPort)
	}
}

// fillScaling sets the target of an autoscaler without one, and the history limit of automatic updates.
func fillScaling(spec map[string]any, d typedDefaults) {
	if hpa, isSet := at(spec, "podAutoScaling", "hpa").(map[string]any); isSet && at(spec, "podAutoScaling", "method") == "HPA" {
		if hpa["targetMemoryUtilizationPercentage"] == nil {
			setDefaultPointer(hpa, "targetCPUUtilizationPercentage", d.PodAutoScaling.TargetCPU)
		}
	}
	if strategy, _ := spec["updateStrategy"].(map[string]any); strategy["mode"] == "automatic" {
		setDefaultPointer(strategy, "rolloutHistoryLimit", d.UpdateStrategy.RolloutHistoryLimit)
	}
}

// fillMonitorSettings sets the documented defaults of v1beta1's datapowerMonitor. Only those that a DataPowerMonitor
// has still take effect, and their values are the same.
func fillMonitorSettings(spec map[string]any) {
	settings, isSet := spec["datapowerMonitor"].(map[string]any)
	if !isSet {
		return
	}
	fillMonitor(settings)
	setDefault(settings, "image", "docker.io/ibmcom/datapower-monitor:latest")
	setDefault(settings, "livenessProbePort", int64(8080))
	setDefault(settings, "xmlMgmtPort", int64(5550))
	setDefault(settings, "resources", map[string]any{
		"requests": map[string]any{"cpu": "250m", "memory": "256Mi"},
		"limits":   map[string]any{"cpu": "500m", "memory": "1Gi"},
	})
}
