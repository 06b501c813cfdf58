// SPDX-License-Identifier: Apache-2.0

// Package support makes the objects around the pods fit every revision that runs or can still start. The chart renders
// these objects only for the desired revision. [NeedsOf] extracts what that revision depends on, and the rollout record
// keeps the result. [Arrange] combines the needs of all revisions in use, and [Arrangement.Apply] changes the rendered
// objects. All functions are pure.
//
// A Service has one target and one appProtocol for each port. So while revisions differ in these, the Service selects
// the pods of one revision, and changes its selector and its ports in one write. All other settings of the Service,
// such as its source ranges, are always the newest ones.
package support

import (
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
)

// These are the kinds of the objects that a revision can depend on.
const (
	accountKind = "ServiceAccount"
	bindingKind = "RoleBinding"
	ingressKind = "Ingress"
	policyKind  = "NetworkPolicy"
	serviceKind = "Service"
)

// Needs is what the pods of one revision depend on. The rollout record stores it as JSON.
type Needs struct {
	// Ports are the ports of the client Service.
	Ports []corev1.ServicePort `json:"ports,omitempty"`
	// Former are the earlier forms of ports whose new targets only the spec vouches for. See [Needs.beside].
	Former []corev1.ServicePort `json:"former,omitempty"`
	// Open are the ports on which the gateways listen. Unless IsComplete is true, the gateways may listen on more.
	Open       []int32 `json:"open,omitempty"`
	IsComplete bool    `json:"isComplete,omitempty"`
	// PullSecrets are those of the ServiceAccount. Kubernetes copies the list whenever it creates a pod.
	PullSecrets []string `json:"pullSecrets,omitempty"`
	// Objects are the client Service, the Ingresses, the routes and the RoleBinding as they were rendered.
	Objects []map[string]any `json:"objects,omitempty"`
	// LastService is the client Service as it was last rendered, if the chart no longer renders one. The copy of an
	// older revision could admit clients that the user has since locked out.
	LastService map[string]any `json:"lastService,omitempty"`
}

// Decode returns the stored needs of a revision. A revision of an earlier release has none.
func Decode(stored json.RawMessage) (n Needs, err error) {
	if len(stored) == 0 {
		return n, nil
	}
	if err := json.Unmarshal(stored, &n); err != nil {
		return n, fmt.Errorf("decode what a revision in the rollout record needs: %w", err)
	}
	return n, nil
}

// NeedsOf returns the needs of a rendered revision. service is the name of the client Service. earlier has the
// newest needs first.
//
// If the revision is known not to listen on a new target port, the port keeps the target that it had in earlier. So a
// typo does no harm, and the spec may arrive before the ConfigMap that moves the listener.
func NeedsOf(rendered []*unstructured.Unstructured, service string, known lint.Ports, earlier ...Needs) Needs {
	n := Needs{Open: slices.Clone(known.Open), IsComplete: known.IsComplete}
	for _, object := range rendered {
		switch kind := object.GetKind(); {
		case kind == accountKind:
			n.PullSecrets = pullSecretsOf(object)
		case isClientService(object, service):
			n.Ports, n.Objects = portsOf(object), append(n.Objects, object.Object)
		case kind == ingressKind, kind == bindingKind, isRoute(object.Object):
			n.Objects = append(n.Objects, object.Object)
		}
	}
	if n.service() == nil && len(earlier) > 0 {
		n.LastService = earlier[0].service()
	}
	proven := Needs{Open: known.Open}
	for i, port := range n.Ports {
		former, hasFormer := proven.formerOf(port, earlier)
		isUnserved := slices.Contains(known.Unserved, port.TargetPort.IntVal)
		switch {
		case proven.serves(port):
		case isUnserved && hasFormer:
			n.Ports[i] = withListenerOf(port, former)
		case !isUnserved: // The user knows best where the inputs prove nothing.
			if n.Open = append(n.Open, port.TargetPort.IntVal); hasFormer {
				n.Former = append(n.Former, former)
			}
		}
	}
	slices.Sort(n.Open)
	n.Open = slices.Compact(n.Open)
	return n
}

// service returns the newest client Service, or nil.
func (n Needs) service() map[string]any {
	for _, object := range n.Objects {
		if object["kind"] == serviceKind {
			return object
		}
	}
	return n.LastService
}

// formerOf returns the newest earlier form of a port that the gateways serve.
func (n Needs) formerOf(port corev1.ServicePort, earlier []Needs) (corev1.ServicePort, bool) {
	for _, other := range earlier {
		for _, ports := range [][]corev1.ServicePort{other.Ports, other.Former} {
			if former, found := counterpart(ports, port); found && n.serves(former) {
				return former, true
			}
		}
	}
	return corev1.ServicePort{}, false
}

// beside returns the needs of an older revision in the light of the desired one. A custom image may open any port, so
// the older revision took a new target on trust. If the listener has moved only in the desired revision, the older
// revision gets its former target back.
//
// For example, the files open 8080, and targetPort becomes 8081. Ports then has 8081, and Former has 8080. If the next
// revision's files open 8081, the older gateways get clients on 8080 again.
func (n Needs) beside(desired Needs) Needs {
	n.Ports, n.Open = slices.Clone(n.Ports), slices.Clone(n.Open)
	for i, port := range n.Ports {
		former, wasTrusted := counterpart(n.Former, port)
		_, isStillTrusted := counterpart(desired.Former, port)
		if wasTrusted && !isStillTrusted && desired.serves(port) {
			n.Open = slices.DeleteFunc(n.Open, func(open int32) bool { return open == port.TargetPort.IntVal })
			n.Ports[i] = withListenerOf(port, former)
		}
	}
	return n
}

// Warnings names the ports that [NeedsOf] has kept on their earlier targets.
func (n Needs) Warnings() (warnings []string) {
	for _, object := range n.Objects {
		service := &unstructured.Unstructured{Object: object}
		for _, rendered := range portsOf(service) {
			if kept, found := counterpart(n.Ports, rendered); found && kept.TargetPort != rendered.TargetPort {
				warnings = append(warnings, fmt.Sprintf(
					"port %d of Service %s keeps the target %s until the gateways listen on %s",
					kept.Port, service.GetName(), kept.TargetPort.String(), rendered.TargetPort.String()))
			}
		}
	}
	return warnings
}

// serves reports whether the gateways listen on the target of a port, with the port's protocol. Kubernetes resolves a
// named target for each pod.
func (n Needs) serves(port corev1.ServicePort) bool {
	isOpen := port.TargetPort.Type == intstr.String || slices.Contains(n.Open, port.TargetPort.IntVal)
	return isOpen && n.maySpeak(port)
}

// maySpeak is false if the revision exposes the target of a port only with other application protocols.
func (n Needs) maySpeak(port corev1.ServicePort) bool {
	const unset = "http" // Proxies send plain HTTP to a port without appProtocol.
	isExposed := false
	for _, own := range n.Ports {
		if target(own) != target(port) {
			continue
		}
		if ptr.Deref(own.AppProtocol, unset) == ptr.Deref(port.AppProtocol, unset) {
			return true
		}
		isExposed = true
	}
	return !isExposed
}

// withListenerOf returns a port with the fields of former that describe the gateway's listener.
func withListenerOf(port, former corev1.ServicePort) corev1.ServicePort {
	port.TargetPort, port.AppProtocol = former.TargetPort, former.AppProtocol
	return port
}

// counterpart finds the port that has the same number or the same name.
func counterpart(ports []corev1.ServicePort, port corev1.ServicePort) (corev1.ServicePort, bool) {
	at := slices.IndexFunc(ports, func(p corev1.ServicePort) bool {
		return p.Port == port.Port && p.Protocol == port.Protocol
	})
	if at < 0 {
		at = slices.IndexFunc(ports, func(p corev1.ServicePort) bool { return p.Name == port.Name })
	}
	if at < 0 {
		return corev1.ServicePort{}, false
	}
	return ports[at], true
}

func isClientService(object *unstructured.Unstructured, name string) bool {
	return object.GetKind() == serviceKind && object.GetName() == name
}

// portsOf returns the ports of a Service with Kubernetes' defaults. It returns none for any other object.
func portsOf(object *unstructured.Unstructured) []corev1.ServicePort {
	var service corev1.Service
	decode := runtime.DefaultUnstructuredConverter.FromUnstructured
	if object.GetKind() != serviceKind || decode(object.Object, &service) != nil {
		return nil // The API server refuses a Service that cannot be decoded.
	}
	for i := range service.Spec.Ports {
		port := &service.Spec.Ports[i]
		if port.TargetPort == (intstr.IntOrString{}) {
			port.TargetPort = intstr.FromInt32(port.Port)
		}
		if port.Protocol == "" {
			port.Protocol = corev1.ProtocolTCP
		}
	}
	return service.Spec.Ports
}

func pullSecretsOf(object *unstructured.Unstructured) (names []string) {
	var account corev1.ServiceAccount
	if runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &account) != nil {
		return nil
	}
	for _, secret := range account.ImagePullSecrets {
		names = append(names, secret.Name)
	}
	return names
}
