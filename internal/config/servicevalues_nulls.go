// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

// neededDefault is a default of the service's chart whose removal by null harms services.
type neededDefault struct {
	// at is the path of the default. A null for one of its parents removes the default too.
	at string
	// harm follows the word "because" in a message.
	harm string
	// unless reports whether the administrator's other values make the default unnecessary. It may be nil.
	unless func(given map[string]any) bool
}

const (
	noHandler    = "a probe needs a handler"
	shortStartup = "Kubernetes restarts a gateway that needs more than some seconds to start"
)

// neededDefaults lacks the defaults that [validateValues] demands. Any other default can be removed.
var neededDefaults = append([]neededDefault{
	{"defaults/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms",
		"a required node affinity needs terms",
		removes("defaults/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution")},
	{"defaults/drainSeconds", "gateways stop while they still get requests, as with 0", setsAny("lifecycle/preStop")},
	{"defaults/healthCheck/hardTimeoutSeconds", "a watchdog restarts a busy gateway too early",
		setsAny("healthCheck/watchdog/hardTimeoutSeconds")},
	{"defaults/healthCheck/logLevel", "the health check needs a log level", setsAny("healthCheck/logLevel")},
	{"defaults/livenessProbe/httpGet", noHandler, setsHandler("defaults/livenessProbe")},
	{"defaults/podAutoScaling/targetCPUUtilizationPercentage", "an autoscaler needs a target", nil},
	{"defaults/readinessProbe/httpGet", noHandler, setsHandler("defaults/readinessProbe")},
	{"defaults/startupProbe/failureThreshold", shortStartup, setsAny(
		"defaults/livenessProbe/initialDelaySeconds", "defaults/livenessProbe/failureThreshold",
		"livenessProbe/initialDelaySeconds", "livenessProbe/failureThreshold")},
	{"defaults/startupProbe/periodSeconds", "the startup probe needs a period", removes("defaults/startupProbe")},
	{"defaults/terminationGracePeriodSeconds", "gateways are killed at once, without a drain",
		setsAny("terminationGracePeriodSeconds")},
	{"defaults/users", "a gateway needs a user", setsAny("users")},
	{"healthCheckListener", "nothing answers the default probes, as with false", nil},
	{"networkPolicy/mode", "the NetworkPolicy needs a mode", disables("networkPolicy")},
	{"podDisruptionBudget/maxUnavailable", "a budget without a limit blocks each drain of a node", needsNoMaximum},
	{"snmpAgent/community", "the SNMP agent needs a community", nil},
	{"snmpExporter/generatorImage", "the SNMP generator needs an image", nil},
	{"snmpExporter/image", "the SNMP exporter needs an image", nil},
	{"verticalPodAutoscaler/updateMode", "the API server refuses an autoscaler whose mode is null", nil},
}, neededRequests()...)

func neededRequests() (needed []neededDefault) {
	for _, use := range []string{"production", "nonproduction", "developers", "developers-limited"} {
		for _, resource := range []string{"cpu", "memory"} {
			needed = append(needed, neededDefault{
				at:     path.Join("defaults/resources", use, "requests", resource),
				harm:   "a gateway needs requests for CPU and memory",
				unless: setsAny("resources/requests/" + resource),
			})
		}
	}
	return needed
}

func setsAny(paths ...string) func(map[string]any) bool {
	return func(given map[string]any) bool {
		return slices.ContainsFunc(paths, func(at string) bool { return parentOf(given, at)[path.Base(at)] != nil })
	}
}

func setsHandler(probe string) func(map[string]any) bool {
	return setsAny(probe+"/exec", probe+"/grpc", probe+"/tcpSocket")
}

func removes(at string) func(map[string]any) bool {
	return func(given map[string]any) bool { return nullOn(given, at) != "" }
}

func disables(section string) func(map[string]any) bool {
	return func(given map[string]any) bool {
		enabled, isGiven := mapAt(given, section)["enabled"]
		return isGiven && enabled != true
	}
}

func needsNoMaximum(given map[string]any) bool {
	return setsAny("podDisruptionBudget/minAvailable")(given) || disables("podDisruptionBudget")(given)
}

// nullOn returns the path of the null that removes the value at a path, or "" if there is no such null.
func nullOn(given map[string]any, at string) string {
	for ; at != "."; at = path.Dir(at) {
		value, isGiven := parentOf(given, at)[path.Base(at)]
		if isGiven && value == nil {
			return at
		}
	}
	return ""
}

// harmfulNulls returns a message for each harmful null, by the null's path.
func harmfulNulls(given map[string]any) map[string]string {
	problems := map[string]string{}
	for _, needed := range neededDefaults {
		at := nullOn(given, needed.at)
		isUnnecessary := needed.unless != nil && needed.unless(given)
		if at != "" && !isUnnecessary {
			problems[at] = fmt.Sprintf("at '/%s': must not be null, because %s; set a value, or remove the key to "+
				"keep the default", at, needed.harm)
		}
	}
	return problems
}

func (v ChartValues) harmfulNulls() map[string]string {
	given, _ := parseValues(v[ServiceValuesKey]) // The function that loads the values reports this error.
	return harmfulNulls(given)
}

// NullProblems describes each harmful null among the values of the service's chart.
func NullProblems(values map[string]any) []string {
	return slices.Sorted(maps.Values(harmfulNulls(values)))
}

// NullWarnings returns a warning for each null that removes a default which services need.
func (v ChartValues) NullWarnings() (warnings []string) {
	for _, problem := range slices.Sorted(maps.Values(v.harmfulNulls())) {
		warnings = append(warnings, "chart value "+problem)
	}
	return warnings
}

func joinProblems(problems map[string]string) string {
	return strings.Join(slices.Sorted(maps.Values(problems)), "; ")
}
