package status

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
	odav1 "github.com/datapower-operator/datapower-operator/api/oda/v1"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/scrape"
)

// ConditionTypes are the conditions of this package, in the order in which they are written.
var ConditionTypes = []string{oda.ConditionRouted, oda.ConditionMonitored, oda.ConditionReady, oda.ConditionPoliciesEnforced}

// Compute computes the status. It is pure and deterministic, and computing again from its own result changes nothing.
func Compute(in Input) Status {
	out := Status{Conditions: conditionsOf(in)}
	if in.API.External() {
		return out // the author of the resource writes the status of an external API
	}
	out.Ready = &in.ReadyEndpoint
	_, exposure := in.Settings.Route(in.API)
	if in.failure() == "" || in.Route == "" || exposure == oda.Internal {
		out.APIStatus = apiStatusOf(in)
	} // else requests are served as before
	return out
}

func apiStatusOf(in Input) *odav1.APIStatus {
	api := in.API
	s := &odav1.APIStatus{Name: api.Name, Path: api.Path, Port: int32(api.Port), Implementation: api.Implementation}
	if _, exposure := in.Settings.Route(api); exposure == oda.Internal {
		s.URL = urlOf(api.InternalURL(""), api.Path)
		if api.DeveloperUI != "" {
			s.DeveloperUI = urlOf(api.InternalURL(""), api.DeveloperUI)
		}
		return s
	}
	if in.Route == "" || in.Conflict != nil || in.isForbidden() {
		return s
	}
	s.UID = string(in.Route)
	base, ip := addressOf(in)
	if base == "" {
		return s
	}
	s.IP = ip
	s.URL = urlOf(base, api.Path)
	if api.DeveloperUI != "" {
		s.DeveloperUI = urlOf(base, api.DeveloperUI)
	}
	return s
}

// urlOf returns the URL for a path of the spec. If the user has written a whole URL instead, a web address stays as it
// is, and any other URL yields "". The user's text never becomes part of the host or the port of base.
func urlOf(base, path string) string {
	scheme, _, hasScheme := strings.Cut(strings.ToLower(path), "://")
	switch {
	case path == "" || strings.HasPrefix(path, "/"):
		return base + path
	case !hasScheme:
		return base + "/" + path
	case scheme == "http" || scheme == "https":
		return path
	}
	return ""
}

// addressOf returns the beginning of URLs, and the address that upstream calls ip. Both are empty while there is no
// address.
func addressOf(in Input) (base, ip string) {
	at := addressOfService(in.Entrypoint.Front)
	if public := in.Settings.PublicHostname; public != "" {
		at = entry{hostname: public}
	}
	if at.ip == "" {
		at.ip = at.hostname
	}
	if at.ip == "" {
		return "", ""
	}
	host := hostOf(in, at.ip)
	return wayOf(in, host).base(host), at.ip
}

func conditionsOf(in Input) []metav1.Condition {
	conditions := []metav1.Condition{routed(in)}
	if oda.Metrics(in.API.Type) {
		conditions = append(conditions, withPlainScrape(in, monitored(in)))
	}
	conditions = append(conditions, ready(in))
	if len(in.Unenforced) > 0 {
		conditions = append(conditions,
			condition(oda.ConditionPoliciesEnforced, metav1.ConditionFalse, oda.ReasonNotEnforced,
				"The gateway does not enforce what the API asks for: %s. Correct or remove these fields, or protect "+
					"the API in its implementation.",
				strings.Join(in.Unenforced, ", ")))
	}
	return conditions
}

func condition(conditionType string, status metav1.ConditionStatus, reason, message string, args ...any) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

func hasPort(s *corev1.Service, port int64) bool {
	found := scrape.ServicePort(s, port)
	return found != nil && int64(found.Port) == port
}

func portsText(s *corev1.Service) string {
	var ports []string
	for _, p := range s.Spec.Ports {
		text := strconv.Itoa(int(p.Port))
		if p.Protocol != "" && p.Protocol != corev1.ProtocolTCP {
			text += "/" + string(p.Protocol)
		}
		ports = append(ports, text)
	}
	return cmp.Or(strings.Join(ports, ", "), "none")
}

func selectorText(g *Gateway) string {
	if g == nil || len(g.Selector) == 0 {
		return "none"
	}
	return metav1.FormatLabelSelector(&metav1.LabelSelector{MatchLabels: g.Selector})
}

func monitored(in Input) metav1.Condition {
	say := func(status metav1.ConditionStatus, reason, message string, args ...any) metav1.Condition {
		return condition(oda.ConditionMonitored, status, reason, message, args...)
	}
	service := in.API.Namespace + "/" + in.API.Implementation
	switch {
	case in.API.External():
		return say(metav1.ConditionFalse, oda.ReasonExternal, "spec.implementation is %s: nothing is monitored.",
			oda.ImplementationExternal)
	case in.Settings.Metrics != oda.MetricsServiceMonitor && in.Service == nil:
		return say(metav1.ConditionFalse, oda.ReasonServiceMissing,
			"The Service %s does not exist, so there are no pods to annotate. Create it.", service)
	case in.Settings.Metrics != oda.MetricsServiceMonitor && len(in.Service.Spec.Selector) == 0:
		return say(metav1.ConditionFalse, oda.ReasonNoSelector,
			"The Service %s has no selector, so its pods are not known. "+
				"Give it one, or set %s to %s.", service, oda.EnvMetrics, oda.MetricsServiceMonitor)
	case in.Service != nil && scrape.ServicePort(in.Service, in.API.Port) == nil && in.failure() == "":
		return say(metav1.ConditionFalse, oda.ReasonPortMissing,
			"Service %s has no TCP port %d. Its ports: %s. Correct spec.port, "+
				"or add the port to the Service.", service, in.API.Port, portsText(in.Service))
	case in.Settings.Metrics != oda.MetricsServiceMonitor && in.AnnotationError != "":
		return say(metav1.ConditionFalse, datapower.ReasonClusterError,
			"The operator cannot annotate the pods of Service %s: %s", service, in.AnnotationError)
	case in.AnnotatedFor != nil:
		return say(metav1.ConditionFalse, oda.ReasonAnnotationsTaken,
			"The annotations of a pod hold one port and path, and those of "+
				"Service %s are for %s. Serve all metrics there, or set %s to %s.", service, in.AnnotatedFor,
			oda.EnvMetrics, oda.MetricsServiceMonitor)
	case in.Settings.Metrics != oda.MetricsServiceMonitor && in.BasicAuth != NoBasicAuth:
		return say(metav1.ConditionTrue, oda.ReasonPodsAnnotated,
			"The pods of Service %s carry the annotations of %s. "+
				"spec.basicAuth has no effect, because annotations hold no credentials.", service, in.Settings.Metrics)
	case in.Settings.Metrics != oda.MetricsServiceMonitor:
		return say(metav1.ConditionTrue, oda.ReasonPodsAnnotated, "The pods of Service %s carry the annotations of %s.",
			service, in.Settings.Metrics)
	case in.lacksKind(in.Monitor):
		return say(metav1.ConditionFalse, oda.ReasonPrometheusMissing,
			"The cluster does not serve ServiceMonitor (monitoring.coreos.com). Install "+
				"prometheus-operator, or its CRDs, or set %s to another value.", oda.EnvMetrics)
	case in.Monitor == "" && in.failure() != "":
		return say(metav1.ConditionFalse, oda.ReasonNotDeployed, "Not monitored: %s", in.failure())
	case in.Monitor == "":
		return say(metav1.ConditionFalse, oda.ReasonMonitorMissing,
			"There is no ServiceMonitor %s/%s. %s", in.API.Namespace, in.API.Name, checkPause)
	case in.BasicAuth == IncompleteBasicAuth:
		return say(metav1.ConditionFalse, oda.ReasonBasicAuthIncomplete, "prometheus-operator skips the "+
			"ServiceMonitor. Give both username and password of spec.basicAuth a name and a key.")
	case in.Service == nil:
		return say(metav1.ConditionFalse, oda.ReasonServiceMissing,
			"The Service %s does not exist, so nothing is scraped. Create it.", service)
	case in.Service.Labels["name"] != in.API.Implementation:
		return say(metav1.ConditionFalse, oda.ReasonLabelMissing,
			"The ServiceMonitor selects Services by the label name=%[2]s, which Service %[1]s "+
				"does not carry: kubectl label service -n %[3]s %[2]s name=%[2]s", service, in.API.Implementation,
			in.API.Namespace)
	}
	return say(metav1.ConditionTrue, oda.ReasonMonitored, "The ServiceMonitor %s/%s is in place.", in.API.Namespace,
		in.API.Name)
}

func ready(in Input) metav1.Condition {
	say := func(status metav1.ConditionStatus, reason, message string, args ...any) metav1.Condition {
		return condition(oda.ConditionReady, status, reason, message, args...)
	}
	service := in.API.Namespace + "/" + in.API.Implementation
	switch {
	case in.API.External():
		return say(metav1.ConditionUnknown, oda.ReasonExternal,
			"spec.implementation is %s: its endpoints are outside this cluster.", oda.ImplementationExternal)
	case in.ReadyEndpoint:
		return say(metav1.ConditionTrue, oda.ReasonReady, "Service %s has a ready endpoint.", service)
	case in.Service == nil:
		return say(metav1.ConditionFalse, oda.ReasonServiceMissing,
			"The Service %s that spec.implementation names does not exist. Create it, or correct the name.", service)
	}
	return say(metav1.ConditionFalse, oda.ReasonNotReady,
		"Service %s has no ready endpoint. Check the pods that it selects (%s).",
		service, metav1.FormatLabelSelector(&metav1.LabelSelector{MatchLabels: in.Service.Spec.Selector}))
}
