package status

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
)

// ExportAnnotation lists the namespaces whose Istio proxies see a Service.
const ExportAnnotation = "networking.istio.io/exportTo"

// checkPause is the advice for an object that is missing without a known cause.
const checkPause = "Check whether the annotation " + datapower.PauseAnnotation + " pauses the API."

// finding is the reason why Routed is not True.
type finding struct {
	status          metav1.ConditionStatus
	reason, message string
}

// refusal returns a finding that requests do not arrive.
func refusal(reason, message string, args ...any) *finding {
	return &finding{metav1.ConditionFalse, reason, fmt.Sprintf(message, args...)}
}

// uncertainty returns a finding that the operator cannot determine whether requests arrive.
func uncertainty(message string, args ...any) *finding {
	return &finding{metav1.ConditionUnknown, oda.ReasonRouteNotVerified, fmt.Sprintf(message, args...)}
}

// routed is True only if a request for the API's URL reaches the API's own Service with the API's own policies.
func routed(in Input) metav1.Condition {
	route, exposure := in.Settings.Route(in.API)
	if problem := cmp.Or(unrouted(in, exposure), closed(in), undeployedRoute(in, route)); problem != nil {
		return condition(oda.ConditionRouted, problem.status, problem.reason, "%s%s", problem.message, sharedPort(in))
	}
	problem := gravest(wildcardPath(in), wrongPort(in), unreachable(in, route), unusableService(in))
	if problem != nil {
		return condition(oda.ConditionRouted, problem.status, problem.reason, "%s%s", problem.message, plainRoute(in))
	}
	return condition(oda.ConditionRouted, metav1.ConditionTrue, oda.ReasonRouted,
		"Gateway %s sends requests for %s to Service %s, port %d.%s",
		route.Gateway, in.API.Path, in.API.Implementation, in.API.Port, plainRoute(in))
}

// sharedPort returns the sentences for a closed or internal API whose Service a shorter route reaches, or "".
func sharedPort(in Input) string {
	if in.Shorter == nil {
		return ""
	}
	shorter := fmt.Sprintf(" The shorter route for %s of %s leads to the same Service and port, so another "+
		"spelling of this API's path may reach the Service.", in.Shorter.Path, in.Shorter.Owner)
	if in.Shorter.IsMasked {
		shorter += fmt.Sprintf(" In that route, this API's path is masked, because another route overlaps "+
			"with the path. The Service gets the masked requests with the path %s.", paths.MaskedPath)
	}
	return shorter + " Only a Service or port of its own protects this API fully."
}

// closed reports an API whose deployed rule responds with 503.
func closed(in Input) *finding {
	why := WhyClosed(in.API, in.Settings)
	isDeployed := in.Route != "" && in.failure() == "" && !in.HeldBack
	switch {
	case isDeployed && why != "":
		return refusal(oda.ReasonNotEnforced, "%s", why)
	case in.Barrier != nil:
		return refusal(oda.ReasonPathConflict, "%s During a pause or under an ignore-drift rule, the route protects a "+
			"path even if its API is deleted or has another port. After such a change, also remove the rules for %s "+
			"from VirtualService %s/%s.", WhyUnmasked(*in.Barrier), in.Barrier.Path, in.API.Namespace, in.API.Name)
	case isDeployed && in.Obstacle != nil:
		return refusal(oda.ReasonPathConflict, "%s", WhyUnmasked(*in.Obstacle))
	case isDeployed && in.KeptClosedBy != "":
		return refusal(oda.ReasonNotDeployed, "The path stays closed, because the operator may not open "+
			"VirtualService %s/%s under the ignore-drift rule %s. Remove that rule, or correct the route yourself.",
			in.API.Namespace, in.API.Name, in.KeptClosedBy)
	}
	return nil
}

// WhyUnmasked returns the message of an API for "/" that is closed because it cannot mask a private path.
func WhyUnmasked(o paths.Obstacle) string {
	cause := "the expression for all such paths would exceed Istio's limit of 1,024 bytes"
	otherRemedy := "change the other route"
	if o.IsRewritten {
		cause = "its rule already rewrites the path"
		otherRemedy = "remove that rewrite"
	}
	return fmt.Sprintf("The API is closed and responds with 503. A closed or internal API has the path %s and the "+
		"same Service and port, and %s overlaps with that path. The route for / must therefore mask the path, but %s. "+
		"Give the closed or internal API a port of its own, or %s.", o.Path, o.Rival, cause, otherRemedy)
}

// WhyUnrouted returns the message of an internal or external API, and "" for any other API.
func WhyUnrouted(api oda.API, settings oda.Settings) string {
	_, exposure := settings.Route(api)
	if exposure == oda.Routed {
		return ""
	}
	return unrouted(Input{API: api, Settings: settings}, exposure).message
}

// WhyClosed returns the message of an API that the settings close, and "" for any other API.
func WhyClosed(api oda.API, settings oda.Settings) string {
	var fields []string
	for _, p := range settings.ClosedBy(api) {
		fields = append(fields, p.String())
	}
	if len(fields) == 0 {
		return ""
	}
	return fmt.Sprintf("The API is closed and responds with 503, because the gateway cannot enforce %s. Protect the "+
		"API in its implementation and remove these fields. An administrator can instead set %s=%s, but that opens "+
		"the closed APIs of all namespaces.",
		strings.Join(fields, ", "), oda.EnvPolicies, oda.IgnorePolicies)
}

// gravest returns the first refusal, or else the first uncertainty, or else nil.
func gravest(findings ...*finding) *finding {
	for _, f := range findings {
		if f != nil && f.status == metav1.ConditionFalse {
			return f
		}
	}
	return cmp.Or(findings...)
}

// unrouted returns the reason why the API is to have no route.
func unrouted(in Input, exposure oda.Exposure) *finding {
	switch {
	case exposure == oda.External:
		return refusal(oda.ReasonExternal,
			"spec.implementation is %s: nothing is routed, and you supply the URL. A CRD with the status "+
				"subresource drops the status of a manifest, so write it with: kubectl -n %s patch %s %s "+
				"--subresource=status --type=merge "+
				`-p '{"status":{"apiStatus":{"url":"URL"},"implementation":{"ready":true}}}'`,
			oda.ImplementationExternal, in.API.Namespace, strings.ToLower(in.API.Kind), in.API.Name)
	case exposure == oda.Internal && in.API.Segment == "":
		return refusal(oda.ReasonInternal, "A metrics API without a segment counts as %s, and is kept inside the "+
			"cluster; the URL works there only. To publish the API, set spec.segment to %s.",
			in.API.EffectiveSegment(), oda.SegmentCore)
	case exposure == oda.Internal:
		return refusal(oda.ReasonInternal, "APIs of the segment %s are kept inside the cluster; the URL works there "+
			"only. To publish the API, change spec.segment, or ask an administrator to change %s or the chart value "+
			"settings.internalSegments.", in.API.Segment, oda.EnvInternalSegments)
	case in.isForbidden():
		return refusal(oda.ReasonExternalName, "Service %s/%s has the type ExternalName, which can publish a Service "+
			"of another namespace. Use a Service that selects pods, or ask an administrator to set %s=true.",
			in.API.Namespace, in.API.Implementation, oda.EnvAllowExternalName)
	case in.Conflict != nil && in.Conflict.IsFull:
		return refusal(oda.ReasonPathConflict, "Not routed: %s. Change spec.path, or remove an API below %s.",
			in.Conflict, in.Conflict.Path)
	case in.Conflict != nil:
		return refusal(oda.ReasonPathConflict, "Not routed: %s. Change spec.path, or delete the other API.",
			in.Conflict)
	}
	return nil
}

// undeployedRoute returns the reason why the VirtualService or its Gateway is missing or outdated.
func undeployedRoute(in Input, route oda.Route) *finding {
	switch {
	case in.lacksKind(in.Route):
		return refusal(oda.ReasonIstioMissing, "The cluster does not serve VirtualService (networking.istio.io). "+
			"Install Istio or its CRDs. The operator then creates the route.")
	case in.failure() != "" && in.Route != "":
		return refusal(oda.ReasonNotDeployed, "VirtualService %s/%s still exists, but the current spec cannot be "+
			"deployed: %s", in.API.Namespace, in.API.Name, in.failure())
	case in.failure() != "":
		return refusal(oda.ReasonNotDeployed, "Not routed: %s", in.failure())
	case in.Route == "":
		return refusal(oda.ReasonRouteMissing, "There is no VirtualService %s/%s. %s",
			in.API.Namespace, in.API.Name, checkPause)
	case in.HeldBack:
		return refusal(oda.ReasonNotDeployed,
			"The API is paused, and VirtualService %s/%s differs from the spec, or has "+
				"an outdated rule of an API below its path. To end the pause, remove the annotation %s.",
			in.API.Namespace, in.API.Name, datapower.PauseAnnotation)
	case in.Entrypoint.Gateway == nil && !in.Entrypoint.Hidden:
		return refusal(oda.ReasonGatewayMissing, "The Gateway %s does not exist. Create it, or name another one in %s "+
			"(the form namespace/name names one of another namespace).", route.Gateway, oda.EnvGateway)
	}
	return nil
}

// wildcardPath reports a path with a wildcard or a placeholder of other gateways. The route stays, because a client may
// really send these characters.
func wildcardPath(in Input) *finding {
	at := strings.IndexAny(in.API.Path, "*{")
	if at < 0 {
		return nil
	}
	literal := strings.TrimRight(in.API.Path[:at], "(.") // The wildcard of a regular expression is .* or (.*).
	above := literal[:strings.LastIndex(literal, "/")+1]
	if above == "/" { // For /orders*, that path would publish the whole Service.
		above = literal
	}
	return uncertainty("Istio has no wildcards in a path, so only requests that literally begin with %s arrive. To "+
		"route all paths below %[2]s, set spec.path to %[2]s.", in.API.Path, above)
}

// wrongPort reports a Service that lacks the API's port.
func wrongPort(in Input) *finding {
	service := in.destination()
	if service == nil || hasPort(service, in.API.Port) {
		return nil
	}
	return refusal(oda.ReasonPortMissing,
		"Service %s has no port %d, so requests fail. Its ports: %s. Correct spec.port, "+
			"or add the port to the Service.", service.Name, in.API.Port, portsText(service))
}

// unusableService returns the reason why the gateway cannot send requests to the API's Service.
func unusableService(in Input) *finding {
	if in.Service == nil {
		return refusal(oda.ReasonServiceMissing, "The Service %s/%s does not exist, so requests fail. Create it, or "+
			"correct spec.implementation.", in.API.Namespace, in.API.Implementation)
	}
	service := in.destination()
	if service == nil {
		return uncertainty("Service %s/%s is an alias of %s, which is no Service that the operator can read. Requests "+
			"arrive only if Istio knows that name, for example from a ServiceEntry. Test the API.",
			in.API.Namespace, in.API.Implementation, in.Service.Spec.ExternalName)
	}
	exportTo := strings.Fields(strings.ReplaceAll(service.Annotations[ExportAnnotation], ",", " "))
	if exportOf(exportTo, service.Namespace, in.Entrypoint) == notExported {
		return refusal(oda.ReasonServiceNotExported, "Istio hides Service %s/%s from the gateway. Add the namespace "+
			"%s to the Service's annotation %s.",
			service.Namespace, service.Name, in.Entrypoint.Front.Namespace, ExportAnnotation)
	}
	return nil
}

// unreachable follows the API's URL from the load balancer to the API's rule, and returns the first obstacle.
func unreachable(in Input, route oda.Route) *finding {
	_, address := addressOf(in)
	if address == "" {
		return noAddress(in, route.Gateway)
	}
	host := hostOf(in, address)
	w := wayOf(in, host)
	if problem := unserved(in, route, host); problem != nil {
		return problem
	}
	if len(w.servers) == 0 {
		return gravest(wrongPods(in, route.Gateway), unexposed(in, route.Gateway, host))
	}
	return gravest(wrongPods(in, route.Gateway), taken(in, w, host), redirectLoop(w, route.Gateway),
		unknownPort(in, host))
}

// redirectLoop reports a server that gets the requests for an HTTPS URL as plain HTTP, and redirects them to HTTPS.
func redirectLoop(w way, gateway string) *finding {
	if !w.redirects || w.servers[0].TLS {
		return nil
	}
	return uncertainty("Gateway %s gets the requests as plain HTTP, and redirects them to HTTPS. That is a redirect "+
		"loop unless Istio trusts the load balancer's header X-Forwarded-Proto (see Istio's numTrustedProxies). Test "+
		"the API, or remove httpsRedirect from the Gateway.", gateway)
}

// unknownPort reports a port in spec.hostname that neither the settings nor the Gateway's Service have.
func unknownPort(in Input, host string) *finding {
	_, port := splitHost(host)
	if port == 0 || port == portOfSettings(in.Settings) || in.Entrypoint.hasPort(port) {
		return nil
	}
	return uncertainty("The Gateway's Service has no port %d, so requests arrive only if another load balancer "+
		"forwards that port. Correct the port in spec.hostname, or ask an administrator to set %s.",
		port, oda.EnvPublicPort)
}

// noAddress returns the reason for a missing URL.
func noAddress(in Input, gateway string) *finding {
	service := in.Entrypoint.Front
	if service == nil {
		return refusal(oda.ReasonFrontMissing, "The address is not known: no Service selects the pods of Gateway %s "+
			"(selector %s), and none is labelled %s=%s. Create one, or set %s.",
			gateway, selectorText(in.Entrypoint.Gateway), ingressLabel, ingressValue, oda.EnvPublicHostname)
	}
	return refusal(oda.ReasonAddressPending,
		"The address is not known: Service %s/%s in front of Gateway %s has no load "+
			"balancer address yet (type %s). Wait for the address, or set %s.",
		service.Namespace, service.Name, gateway, service.Spec.Type, oda.EnvPublicHostname)
}

// wrongPods reports that no Service is known to lead to the pods that the Gateway selects.
func wrongPods(in Input, name string) *finding {
	gateway, front := in.Entrypoint.Gateway, in.Entrypoint.Front
	mayBeElsewhere := in.Settings.PublicHostname != "" && in.Entrypoint.Partial
	if gateway == nil || len(gateway.Selector) == 0 || mayBeElsewhere {
		return nil
	}
	if front != nil && inFront(gateway, front) == selectsPods {
		return nil
	}
	if front != nil && inFront(gateway, front) == selectsOtherPods {
		return refusal(oda.ReasonFrontMissing,
			"No Service selects the pods of Gateway %s (selector %s). Service %s/%s "+
				"selects other pods. Correct the Gateway's selector.",
			name, selectorText(gateway), front.Namespace, front.Name)
	}
	return uncertainty("No Service has the selector of Gateway %s (%s), so the operator cannot verify that requests "+
		"reach the Gateway's pods. Use only labels from the Service's selector in the Gateway's selector.",
		name, selectorText(gateway))
}

// unexposed returns the reason why no port leads to a server of the Gateway for the URL.
func unexposed(in Input, name, host string) *finding {
	ports := in.Entrypoint.ports()
	var needed []string
	isExposed := false
	for _, s := range in.Entrypoint.Gateway.Servers {
		if specificity(s.hostsFor(in), host) > 0 && !s.Redirect {
			needed = append(needed, strconv.Itoa(int(s.Port)))
			isExposed = isExposed || exposes(ports, s)
		}
	}
	ways, port := waysOf(in, host), publicPort(in, host)
	hasWays := len(ways) > 0
	switch {
	case in.Entrypoint.isUnresolved(cmp.Or(port, customaryOrigin(in, host).port)):
		return namedTargets(name)
	case slices.ContainsFunc(ways, func(w way) bool { return w.isBehindTerminator(in, port) }):
		return uncertainty("Gateway %s serves the host %s only with plain HTTP, and port %d of its Service leads to "+
			"other servers. Requests arrive only if another load balancer terminates TLS. Test the API.",
			name, host, port)
	case hasWays && port != 0:
		return refusal(oda.ReasonGatewayPortMissing,
			"No server of Gateway %s handles requests for %s. Correct %s, %s or "+
				"the port in spec.hostname. If another load balancer forwards that port, set %s, and remove the port "+
				"from the Gateway's Service.",
			name, wayOf(in, host).base(host), oda.EnvPublicScheme, oda.EnvPublicPort, oda.EnvPublicHostname)
	case hasWays && len(needed) == 0 && hasName(in):
		return uncertainty("Gateway %s only redirects to HTTPS. If a load balancer in front of the Gateway terminates "+
			"TLS, set %s=https.", name, oda.EnvPublicScheme)
	case isExposed:
		return refusal(oda.ReasonHostTaken,
			"Istio does not use the server of Gateway %s for the host %s. Another server or Gateway has that "+
				"host on the same port, or the server needs a TLS server name and the host is an IP "+
				"address. Use one Gateway for each host and port.", name, host)
	case slices.ContainsFunc(ports, func(p corev1.ServicePort) bool { return p.TargetPort.StrVal != "" }):
		return namedTargets(name)
	}
	exposed := "no Service is in front of it"
	if front := in.Entrypoint.service(); front != nil {
		exposed = fmt.Sprintf("Service %s/%s in front of it has the ports %s",
			front.Namespace, front.Name, portsText(front))
	}
	return refusal(oda.ReasonGatewayPortMissing, "Gateway %s needs port %s, but %s. Add the port to the Service, or "+
		"correct the Gateway.", name, cmp.Or(strings.Join(needed, ", "), "443"), exposed)
}

func namedTargets(gateway string) *finding {
	return uncertainty("The Service in front of Gateway %s has named target ports, which the operator cannot "+
		"resolve. Give the Gateway's servers the numbers of the Service's ports.", gateway)
}
