package status

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
	odav1 "github.com/datapower-operator/datapower-operator/api/oda/v1"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/internal/scrape"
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
	if in.failure() == "" || in.Route == "" {
		out.APIStatus = apiStatusOf(in)
	} // else requests are served as before
	return out
}

func apiStatusOf(in Input) *odav1.APIStatus {
	api := in.API
	s := &odav1.APIStatus{Name: api.Name, Path: api.Path, Port: int32(api.Port), Implementation: api.Implementation}
	if _, exposure := in.Settings.Route(api); exposure == oda.Internal {
		s.URL = api.InternalURL(api.Path)
		if api.DeveloperUI != "" {
			s.DeveloperUI = api.InternalURL(api.DeveloperUI)
		}
		return s
	}
	if in.Route == "" || in.Conflict != nil {
		return s
	}
	s.UID = string(in.Route)
	base, ip := addressOf(in)
	if base == "" {
		return s
	}
	s.URL, s.IP = base+api.Path, ip
	if api.DeveloperUI != "" {
		s.DeveloperUI = base + api.DeveloperUI
	}
	return s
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
	return originOf(in.Entrypoint.Gateway.admitting(in.API.Namespace), in.Entrypoint.Front, host).base(host), at.ip
}

func conditionsOf(in Input) []metav1.Condition {
	conditions := []metav1.Condition{routed(in)}
	if oda.Metrics(in.API.Type) {
		conditions = append(conditions, monitored(in))
	}
	conditions = append(conditions, ready(in))
	if len(in.Unenforced) > 0 {
		conditions = append(conditions, condition(oda.ConditionPoliciesEnforced, metav1.ConditionFalse, ReasonNotEnforced,
			"The gateway does not enforce what the API asks for: %s. Protect the API in its implementation, or remove these fields.",
			strings.Join(in.Unenforced, ", ")))
	}
	return conditions
}

func condition(conditionType string, status metav1.ConditionStatus, reason, message string, args ...any) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

func routed(in Input) metav1.Condition {
	no := func(reason, message string, args ...any) metav1.Condition {
		return condition(oda.ConditionRouted, metav1.ConditionFalse, reason, message, args...)
	}
	route, exposure := in.Settings.Route(in.API)
	switch {
	case exposure == oda.External:
		return no(ReasonExternal, "spec.implementation is %s: nothing is routed, and you supply the URL. A CRD with the status "+
			"subresource drops the status of a manifest, so write it with: kubectl -n %s patch %s %s --subresource=status --type=merge "+
			`-p '{"status":{"apiStatus":{"url":"URL"},"implementation":{"ready":true}}}'`,
			oda.ImplementationExternal, in.API.Namespace, strings.ToLower(in.API.Kind), in.API.Name)
	case exposure == oda.Internal:
		return no(ReasonInternal, "APIs of the segment %s are kept inside the cluster by %s; the URL works there only.",
			in.API.Segment, oda.EnvInternalSegments)
	case in.Conflict != nil:
		return no(ReasonPathConflict, "Not routed: %s. Change spec.path, or delete the other API.", in.Conflict)
	case in.lacksKind(in.Route):
		return no(ReasonIstioMissing, "The cluster does not serve VirtualService (networking.istio.io). "+
			"Install Istio or its CRDs. The operator then creates the route.")
	case in.failure() != "" && in.Route != "":
		return no(ReasonNotDeployed, "Requests are routed as before the last change, which cannot be deployed: %s", in.failure())
	case in.failure() != "":
		return no(ReasonNotDeployed, "Not routed: %s", in.failure())
	case in.Route == "":
		return no(ReasonRouteMissing, "There is no VirtualService %s/%s. Check whether the resource is paused.",
			in.API.Namespace, in.API.Name)
	case in.Entrypoint.Gateway == nil && !in.Entrypoint.Hidden:
		return no(ReasonGatewayMissing, "The Gateway %s does not exist. Create it, or name another one in %s "+
			"(the form namespace/name names one of another namespace).", route.Gateway, oda.EnvGateway)
	}
	if in.Service != nil && !hasPort(in.Service, in.API.Port) {
		return no(ReasonPortMissing, "Service %s has no port %d, so requests fail. Its ports: %s. Correct spec.port, or add the port to the Service.",
			in.Service.Name, in.API.Port, portsText(in.Service))
	}
	if address := noAddress(in, route.Gateway); address != nil {
		return no(address.reason, "%s", address.message)
	}
	if problem := unserved(in, route); problem != nil {
		return no(problem.reason, "%s", problem.message)
	}
	if problem := unexposed(in, route.Gateway); problem != nil {
		return no(problem.reason, "%s", problem.message)
	}
	if in.Service == nil {
		return no(ReasonServiceMissing, "The Service %s/%s does not exist, so requests fail. Create it, or correct spec.implementation.",
			in.API.Namespace, in.API.Implementation)
	}
	crowded := ""
	if in.TooMany {
		crowded = " Requests for some APIs below this path may go there too, because one VirtualService " +
			"cannot hold all their rules."
	}
	return condition(oda.ConditionRouted, metav1.ConditionTrue, ReasonRouted, "Gateway %s sends requests for %s to Service %s, port %d.%s",
		route.Gateway, in.API.Path, in.API.Implementation, in.API.Port, crowded)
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

type finding struct{ reason, message string }

// noAddress returns the reason for a missing URL; nil when there is one.
func noAddress(in Input, gateway string) *finding {
	if base, _ := addressOf(in); base != "" {
		return nil
	}
	service := in.Entrypoint.Front
	if service == nil {
		return &finding{ReasonFrontMissing, fmt.Sprintf("The address is not known: no Service selects the pods of Gateway %s (selector %s), "+
			"and none is labelled %s=%s. Create one, or set %s.", gateway, selectorText(in.Entrypoint.Gateway), ingressLabel, ingressValue, oda.EnvPublicHostname)}
	}
	return &finding{ReasonAddressPending, fmt.Sprintf("The address is not known: Service %s/%s in front of Gateway %s has no load balancer "+
		"address yet (type %s). Wait for the address, or set %s.",
		service.Namespace, service.Name, gateway, service.Spec.Type, oda.EnvPublicHostname)}
}

// unexposed reports a load balancer that has no port for the Gateway's servers of the URL's host. With a public host name,
// or a target port that only the pods can resolve, requests may take another way.
func unexposed(in Input, name string) *finding {
	gateway, front := in.Entrypoint.Gateway.admitting(in.API.Namespace), in.Entrypoint.Front
	if gateway == nil || front == nil || in.Settings.PublicHostname != "" ||
		slices.ContainsFunc(front.Spec.Ports, func(p corev1.ServicePort) bool { return p.TargetPort.StrVal != "" }) {
		return nil
	}
	_, address := addressOf(in)
	var needed []string
	for _, s := range gateway.Servers {
		if !s.accepts(hostOf(in, address)) {
			continue
		}
		if _, exposed := exposedPort(front, s); exposed {
			return nil
		}
		needed = append(needed, strconv.Itoa(int(s.Port)))
	}
	return &finding{ReasonGatewayPortMissing, fmt.Sprintf("Gateway %s listens on port %s, but Service %s/%s in front of it has the ports %s. "+
		"Add the port to the Service, or correct the Gateway.", name, strings.Join(needed, ", "), front.Namespace, front.Name, portsText(front))}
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
		return say(metav1.ConditionFalse, ReasonExternal, "spec.implementation is %s: nothing is monitored.", oda.ImplementationExternal)
	case in.Settings.Metrics != oda.MetricsServiceMonitor && in.Service == nil:
		return say(metav1.ConditionFalse, ReasonServiceMissing, "The Service %s does not exist, so there are no pods to annotate. Create it.", service)
	case in.Settings.Metrics != oda.MetricsServiceMonitor && len(in.Service.Spec.Selector) == 0:
		return say(metav1.ConditionFalse, ReasonNoSelector, "The Service %s has no selector, so its pods are not known. "+
			"Give it one, or set %s to %s.", service, oda.EnvMetrics, oda.MetricsServiceMonitor)
	case in.Service != nil && scrape.ServicePort(in.Service, in.API.Port) == nil && in.failure() == "":
		return say(metav1.ConditionFalse, ReasonPortMissing, "Service %s has no TCP port %d. Its ports: %s. Correct spec.port, "+
			"or add the port to the Service.", service, in.API.Port, portsText(in.Service))
	case in.AnnotatedFor != nil:
		return say(metav1.ConditionFalse, ReasonAnnotationsTaken, "The annotations of a pod hold one port and path, and those of "+
			"Service %s are for %s. Serve all metrics there, or set %s to %s.", service, in.AnnotatedFor, oda.EnvMetrics, oda.MetricsServiceMonitor)
	case in.Settings.Metrics != oda.MetricsServiceMonitor:
		return say(metav1.ConditionTrue, ReasonPodsAnnotated, "The pods of Service %s carry the annotations of %s.", service, in.Settings.Metrics)
	case in.lacksKind(in.Monitor):
		return say(metav1.ConditionFalse, ReasonPrometheusMissing, "The cluster does not serve ServiceMonitor (monitoring.coreos.com). Install "+
			"prometheus-operator, or its CRDs, or set %s to another value.", oda.EnvMetrics)
	case in.Monitor == "" && in.failure() != "":
		return say(metav1.ConditionFalse, ReasonNotDeployed, "Not monitored: %s", in.failure())
	case in.Monitor == "":
		return say(metav1.ConditionFalse, ReasonMonitorMissing,
			"There is no ServiceMonitor %s/%s. Check whether the resource is paused.",
			in.API.Namespace, in.API.Name)
	case in.Service == nil:
		return say(metav1.ConditionFalse, ReasonServiceMissing, "The Service %s does not exist, so nothing is scraped. Create it.", service)
	case in.Service.Labels["name"] != in.API.Implementation:
		return say(metav1.ConditionFalse, ReasonLabelMissing, "The ServiceMonitor selects Services by the label name=%[2]s, which Service %[1]s "+
			"does not carry: kubectl label service -n %[3]s %[2]s name=%[2]s", service, in.API.Implementation, in.API.Namespace)
	}
	return say(metav1.ConditionTrue, ReasonMonitored, "The ServiceMonitor %s/%s is in place.", in.API.Namespace, in.API.Name)
}

func ready(in Input) metav1.Condition {
	say := func(status metav1.ConditionStatus, reason, message string, args ...any) metav1.Condition {
		return condition(oda.ConditionReady, status, reason, message, args...)
	}
	service := in.API.Namespace + "/" + in.API.Implementation
	switch {
	case in.API.External():
		return say(metav1.ConditionUnknown, ReasonExternal, "spec.implementation is %s: its endpoints are outside this cluster.", oda.ImplementationExternal)
	case in.ReadyEndpoint:
		return say(metav1.ConditionTrue, ReasonReady, "Service %s has a ready endpoint.", service)
	case in.Service == nil:
		return say(metav1.ConditionFalse, ReasonServiceMissing, "The Service %s that spec.implementation names does not exist. Create it, or correct the name.", service)
	}
	return say(metav1.ConditionFalse, ReasonNotReady,
		"Service %s has no ready endpoint. Check the pods that it selects (%s).",
		service, metav1.FormatLabelSelector(&metav1.LabelSelector{MatchLabels: in.Service.Spec.Selector}))
}
