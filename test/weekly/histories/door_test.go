// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const terminationAnnotation = "route.openshift.io/termination"

// exposeOf returns the field of the spec for some entries.
func (r *run) exposeOf(entries []histories.Entry) *v1beta3.Expose {
	expose := &v1beta3.Expose{}
	if r.history.Shape.NodePorts {
		expose.Type = corev1.ServiceTypeNodePort
	}
	for _, entry := range entries {
		port := v1beta3.ExposedPort{Name: entry.Name, Port: int32(entry.Number), AppProtocol: entry.AppProtocol}
		if entry.Target != entry.Number {
			port.TargetPort = new(int32(entry.Target))
		}
		if entry.NodePort != 0 {
			port.NodePort = new(int32(r.nodePortBase + entry.NodePort))
		}
		switch entry.Kind {
		case histories.Ingress:
			port.Ingress = &v1beta3.ExposedIngress{Host: entry.Host}
			if entry.Termination != "" {
				port.Ingress.Annotations = map[string]string{terminationAnnotation: entry.Termination}
			}
		case histories.HTTPRoute, histories.TLSRoute:
			port.Route = &v1beta3.ExposedRoute{
				ParentRefs: []v1beta3.RouteParent{{Name: "public"}}, Hostnames: []string{entry.Host},
				Passthrough: entry.Kind == histories.TLSRoute,
			}
		}
		expose.Ports = append(expose.Ports, port)
	}
	return expose
}

// ownNodePort returns the [histories.Port.NodePort] of a real node port. It is 0 if Kubernetes has chosen the port.
func (r *run) ownNodePort(nodePort int32) int {
	number := int(nodePort) - r.nodePortBase
	if number < 0 || number > histories.MaxNodePort {
		return 0
	}
	return number
}

// entriesIn is the inverse of [run.exposeOf].
func (r *run) entriesIn(service *v1beta3.DataPowerService) (entries []histories.Entry) {
	for _, port := range ptr.Deref(service.Spec.Expose, v1beta3.Expose{}).Ports {
		entry := histories.Entry{Port: histories.Port{
			Name: port.Name, Number: int(port.Port), Target: int(ptr.Deref(port.TargetPort, port.Port)),
			AppProtocol: port.AppProtocol, NodePort: r.ownNodePort(ptr.Deref(port.NodePort, 0)),
		}}
		switch {
		case port.Ingress != nil:
			entry.Host, entry.Kind = port.Ingress.Host, histories.Ingress
			entry.Termination = port.Ingress.Annotations[terminationAnnotation]
		case port.Route != nil && port.Route.Passthrough:
			entry.Host, entry.Kind = port.Route.Hostnames[0], histories.TLSRoute
		case port.Route != nil:
			entry.Host, entry.Kind = port.Route.Hostnames[0], histories.HTTPRoute
		}
		entries = append(entries, entry)
	}
	return entries
}

// observeDoor adds the client Service, the Ingresses and the routes to a view.
func (r *run) observeDoor(view *histories.View) {
	service := &corev1.Service{}
	r.cached("gw", service)
	view.Selected = r.membersOf(service)
	for _, port := range service.Spec.Ports {
		target := port.TargetPort.IntValue()
		if target == 0 {
			continue // The port only reserves a node port, and leads to no pod.
		}
		view.Ports = append(view.Ports, histories.Port{
			Name: port.Name, Number: int(port.Port), Target: target, AppProtocol: ptr.Deref(port.AppProtocol, ""),
			NodePort: r.ownNodePort(port.NodePort),
		})
		if r.blocks(target) {
			view.Blocked = append(view.Blocked, target)
		}
	}
	view.Hosts = slices.Concat(r.ingressHosts(), r.routeHosts(histories.HTTPRoute), r.routeHosts(histories.TLSRoute))
	slices.SortFunc(view.Hosts, func(a, b histories.Host) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	door := fmt.Sprintf("the hosts %v, the ports %v and the pods %v", view.Hosts, view.Ports, view.Selected)
	if door != r.lastDoor {
		r.lastDoor = door
		r.note("the front door has %s", door)
	}
}

// membersOf returns the ordinals of the pods that Kubernetes puts into the EndpointSlices of a Service.
func (r *run) membersOf(service *corev1.Service) (members []int) {
	selector := labels.SelectorFromSet(service.Spec.Selector)
	for ordinal, pod := range r.pods.running {
		if !selector.Empty() && selector.Matches(labels.Set(pod.Labels)) && pod.Status.PodIP != "" {
			members = append(members, ordinal)
		}
	}
	slices.Sort(members)
	return members
}

func (r *run) ingressHosts() (hosts []histories.Host) {
	list := &networkingv1.IngressList{}
	require.NoError(r, r.world.cache.List(r.Context(), list, client.InNamespace(r.Namespace)))
	for _, ingress := range list.Items {
		for _, rule := range ingress.Spec.Rules {
			backend := rule.HTTP.Paths[0].Backend.Service
			require.Equal(r, "gw", backend.Name, "the backend of the Ingress %s", ingress.Name)
			hosts = append(hosts, histories.Host{Backend: int(backend.Port.Number), Publication: histories.Publication{
				Host: rule.Host, Kind: histories.Ingress, Termination: ingress.Annotations[terminationAnnotation],
			}})
		}
	}
	return hosts
}

func (r *run) routeHosts(kind string) (hosts []histories.Host) {
	list := &unstructured.UnstructuredList{}
	list.SetAPIVersion("gateway.networking.k8s.io/v1")
	list.SetKind(kind + "List")
	require.NoError(r, r.world.cache.List(r.Context(), list, client.InNamespace(r.Namespace)))
	for _, route := range list.Items {
		const backend = ".spec.rules[0].backendRefs[0]"
		require.Equal(r, "gw", env.Field(&route, backend+".name"), "the backend of the route %s", route.GetName())
		port, err := strconv.Atoi(env.Field(&route, backend+".port"))
		require.NoError(r, err)
		publication := histories.Publication{Host: env.Field(&route, ".spec.hostnames[0]"), Kind: kind}
		hosts = append(hosts, histories.Host{Publication: publication, Backend: port})
		r.acceptRoute(&route)
	}
	return hosts
}

// acceptRoute accepts a route, as a Gateway's controller does. Otherwise the service would get a Warning, which the
// checker would take for the explanation of a stuck rollout.
func (r *run) acceptRoute(route *unstructured.Unstructured) {
	const status = `{"status": {"parents": [{"parentRef": {"name": "public"}, "controllerName": "example.com/test",
		"conditions": [{"type": "Accepted", "status": "True", "reason": "Accepted", "message": "",
		"observedGeneration": %s, "lastTransitionTime": "2026-01-01T00:00:00Z"}]}]}}`
	generation := fmt.Sprint(route.GetGeneration())
	if env.Field(route, ".status.parents[*].conditions[*].observedGeneration") != generation {
		patch := client.RawPatch(client.Merge.Type(), fmt.Appendf(nil, status, generation))
		require.NoError(r, client.IgnoreNotFound(r.Kube.Status().Patch(r.Context(), route, patch)))
	}
}
