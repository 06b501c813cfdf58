// SPDX-License-Identifier: Apache-2.0

package expose

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Entry is an entry of spec.expose.ports with its defaults, and has the same form in JSON. It can also hold a port of
// the deprecated chart value service.ports, which may have a named target or another protocol than TCP.
type Entry struct {
	corev1.ServicePort `json:",inline"`
	Route              *v1beta3.ExposedRoute   `json:"route,omitempty"`
	Ingress            *v1beta3.ExposedIngress `json:"ingress,omitempty"`
}

// Entries returns the entries of spec.expose, which may be nil.
func Entries(expose *v1beta3.Expose) (entries []Entry) {
	for _, port := range ptr.Deref(expose, v1beta3.Expose{}).Ports {
		entry := Entry{Route: port.Route, Ingress: port.Ingress, ServicePort: corev1.ServicePort{
			Name: port.Name, Port: port.Port, Protocol: corev1.ProtocolTCP, NodePort: ptr.Deref(port.NodePort, 0),
			TargetPort: intstr.FromInt32(ptr.Deref(port.TargetPort, port.Port)),
		}}
		if port.AppProtocol != "" {
			entry.AppProtocol = &port.AppProtocol
		}
		entries = append(entries, entry)
	}
	return entries
}

// Ports is the inverse of [Entries]. It leaves out the node ports if the Service's type allows none.
func Ports(entries []Entry, serviceType corev1.ServiceType) (ports []v1beta3.ExposedPort) {
	allowsNodePorts := serviceType == corev1.ServiceTypeNodePort || serviceType == corev1.ServiceTypeLoadBalancer
	for _, e := range entries {
		port := v1beta3.ExposedPort{
			Name: e.Name, Port: e.Port, TargetPort: &e.TargetPort.IntVal, AppProtocol: ptr.Deref(e.AppProtocol, ""),
			Route: e.Route, Ingress: e.Ingress,
		}
		if e.NodePort != 0 && allowsNodePorts {
			port.NodePort = &e.NodePort
		}
		ports = append(ports, port)
	}
	return ports
}

// SameTarget reports whether two entries lead to the same listener.
func (e Entry) SameTarget(other Entry) bool {
	return e.TargetPort == other.TargetPort && e.Protocol == other.Protocol
}

// SameNodePort reports whether two entries name the same node port.
func (e Entry) SameNodePort(other Entry) bool { return e.NodePort != 0 && e.NodePort == other.NodePort }

// Overlaps reports whether two entries share something that clients or other objects use to address them.
func (e Entry) Overlaps(other Entry) bool {
	sharesPort := e.Port == other.Port && e.Protocol == other.Protocol
	hosts := other.hosts()
	sharesHost := slices.ContainsFunc(e.hosts(), func(host string) bool { return slices.Contains(hosts, host) })
	return e.Name == other.Name || sharesPort || e.SameNodePort(other) || sharesHost
}

func (e Entry) hosts() []string {
	hosts := ptr.Deref(e.Route, v1beta3.ExposedRoute{}).Hostnames
	if e.Ingress != nil {
		return append([]string{e.Ingress.Host}, hosts...)
	}
	return hosts
}

// tlsAnnotations make an ingress controller send TLS to the gateways. They lack their prefixes, because several
// controllers use the same names.
var tlsAnnotations = []string{
	"termination=passthrough", "termination=reencrypt", "backend-protocol=https", "backend-protocol=grpcs",
	"ssl-passthrough=true", "server-ssl=true", "secure-backends=true",
}

// sendsTLS reports whether the entry is known to send TLS to the gateways.
func (e Entry) sendsTLS() bool {
	for key, value := range ptr.Deref(e.Ingress, v1beta3.ExposedIngress{}).Annotations {
		if _, name, _ := strings.Cut(key, "/"); slices.Contains(tlsAnnotations, name+"="+strings.ToLower(value)) {
			return true
		}
	}
	return ptr.Deref(e.AppProtocol, "") == "https" || (e.Route != nil && e.Route.Passthrough)
}

// speaksLike reports whether one listener can serve both entries.
func (e Entry) speaksLike(other Entry) bool {
	const unset = "http" // Proxies send plain HTTP to a port without appProtocol.
	arePublished := (e.Ingress != nil || e.Route != nil) && (other.Ingress != nil || other.Route != nil)
	differInTLS := arePublished && e.sendsTLS() != other.sendsTLS()
	return ptr.Deref(e.AppProtocol, unset) == ptr.Deref(other.AppProtocol, unset) && !differInTLS
}

// Listeners is what the rollout record knows about the listeners of one revision.
type Listeners struct {
	// Entries are those with which the revision serves its clients. They can differ from those of its spec.
	Entries []Entry `json:"entries,omitempty"`
	// Open are the ports on which the gateways listen. Unless IsComplete is true, the gateways may listen on more.
	Open       []int32 `json:"open,omitempty"`
	IsComplete bool    `json:"isComplete,omitempty"`
}

// Serves reports whether the gateways listen on the target of an entry, with the entry's protocol. Kubernetes resolves
// a named target for each pod.
func (l Listeners) Serves(e Entry) bool {
	isOpen := e.TargetPort.Type == intstr.String || slices.Contains(l.Open, e.TargetPort.IntVal)
	return isOpen && l.MaySpeak(e)
}

// MaySpeak is false if the revision exposes the target of an entry only with other protocols.
func (l Listeners) MaySpeak(e Entry) bool {
	isAlike := func(own Entry) bool { return own.SameTarget(e) && own.speaksLike(e) }
	return !slices.ContainsFunc(l.Entries, e.SameTarget) || slices.ContainsFunc(l.Entries, isAlike)
}
