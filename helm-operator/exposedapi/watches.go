package exposedapi

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// CachedKinds are the kinds of which the manager's cache must have all objects, not only rendered ones.
var CachedKinds = []schema.GroupVersionKind{
	corev1.SchemeGroupVersion.WithKind("Service"), virtualServiceKind.WithVersion("v1"),
}

// Watches implements [kind.Kind].
func (s *Source) Watches() []kind.Watch {
	of := func(kind schema.GroupKind) client.Object {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(kind.WithVersion("v1"))
		return u
	}
	return []kind.Watch{
		{Object: of(virtualServiceKind), Requests: s.routeChanged, Required: true},
		{Object: of(gatewayKind), Requests: s.gatewayChanged},
		{Object: of(componentKind), Requests: s.componentChanged},
		{Object: &corev1.Service{}, Requests: s.serviceChanged},
		{Object: &discoveryv1.EndpointSlice{}, Requests: s.endpointsChanged},
	}
}

// requests returns the source's APIs for which concerned returns true.
func (s *Source) requests(concerned func(oda.API) bool) []reconcile.Request {
	var out []reconcile.Request
	for _, api := range s.cluster.paths.Find(func(a oda.API) bool { return a.Kind == s.kind && concerned(a) }) {
		out = append(out, reconcile.Request{NamespacedName: types.NamespacedName{Namespace: api.Namespace, Name: api.Name}})
	}
	return out
}

// either returns the latest state of an object that was created, changed or deleted.
func either(before, after client.Object) client.Object {
	if after != nil {
		return after
	}
	return before
}

// routeChanged updates the directory, which reconciles the APIs whose path changed. It returns the APIs whose
// requests the VirtualService may have taken or given back.
func (s *Source) routeChanged(before, after client.Object) []reconcile.Request {
	if vs, ok := after.(*unstructured.Unstructured); ok {
		s.cluster.routeKind.Store(new(vs.GroupVersionKind()))
		s.cluster.paths.SetVirtualService(vs)
	} else {
		s.cluster.paths.ForgetVirtualService(client.ObjectKeyFromObject(before))
	}
	s.cluster.corrector.schedule(either(before, after).GetNamespace(), s.settings.Settings)
	var bindings []paths.Binding
	contested := map[string]bool{}
	for _, state := range []client.Object{before, after} {
		if vs, ok := state.(*unstructured.Unstructured); ok {
			binding := paths.BindingOf(vs)
			bindings = append(bindings, binding)
			maps.Copy(contested, s.cluster.contested(binding))
		}
	}
	for _, namespace := range s.cluster.paths.ShieldedNamespaces(bindings...) {
		s.cluster.corrector.schedule(namespace, s.settings.Settings)
	}
	return s.requests(func(api oda.API) bool {
		route, _ := s.settings.Route(api)
		return contested[route.Gateway] ||
			slices.ContainsFunc(bindings, func(b paths.Binding) bool { return b.Rivals(route) })
	})
}

func (s *Source) gatewayChanged(before, after client.Object) []reconcile.Request {
	if before != nil && after != nil && before.GetGeneration() == after.GetGeneration() && before.GetUID() == after.GetUID() {
		return nil
	}
	name := client.ObjectKeyFromObject(either(before, after)).String()
	var states []*status.Gateway
	for _, state := range []client.Object{before, after} {
		if u, ok := state.(*unstructured.Unstructured); ok {
			states = append(states, status.ReadGateway(u))
		}
	}
	gateways := s.cluster.invalidate(func(gateway string, d status.Entrypoint) bool {
		return gateway == name || slices.ContainsFunc(states, d.Shares)
	})
	gateways[name] = true
	return s.requests(func(api oda.API) bool { return gateways[s.gatewayOf(api)] })
}

func (s *Source) componentChanged(before, after client.Object) []reconcile.Request {
	if after == nil {
		return nil
	}
	return s.requests(func(api oda.API) bool {
		return api.Component == after.GetName() && api.Namespace == after.GetNamespace()
	})
}

func (s *Source) serviceChanged(before, after client.Object) []reconcile.Request {
	was, _ := before.(*corev1.Service)
	is, _ := after.(*corev1.Service)
	if was != nil && is != nil && equality.Semantic.DeepEqual(was.Labels, is.Labels) && equality.Semantic.DeepEqual(was.Spec, is.Spec) &&
		equality.Semantic.DeepEqual(was.Status.LoadBalancer, is.Status.LoadBalancer) &&
		was.Annotations[status.ExportAnnotation] == is.Annotations[status.ExportAnnotation] {
		return nil
	}
	if isAlias(is) {
		s.cluster.corrector.schedule(is.Namespace, s.settings.Settings)
	}
	gateways := s.cluster.invalidate(func(_ string, d status.Entrypoint) bool { return d.Concerns(was) || d.Concerns(is) })
	changed := client.ObjectKeyFromObject(either(before, after))
	aliases := s.aliases.update(changed, is)
	return s.requests(func(api oda.API) bool {
		implementation := client.ObjectKey{Namespace: api.Namespace, Name: api.Implementation}
		return implementation == changed || slices.Contains(aliases, implementation) || gateways[s.gatewayOf(api)]
	})
}

func (s *Source) endpointsChanged(before, after client.Object) []reconcile.Request {
	was, _ := before.(*discoveryv1.EndpointSlice)
	is, _ := after.(*discoveryv1.EndpointSlice)
	if anyReady(was) == anyReady(is) {
		return nil
	}
	slice := either(before, after)
	return s.requests(func(api oda.API) bool {
		return api.Implementation == slice.GetLabels()[discoveryv1.LabelServiceName] && api.Namespace == slice.GetNamespace()
	})
}

// anyReady reports whether a slice, which may be nil, has a ready endpoint. In this API nil means ready.
func anyReady(s *discoveryv1.EndpointSlice) bool {
	return s != nil && slices.ContainsFunc(s.Endpoints, func(e discoveryv1.Endpoint) bool { return ptr.Deref(e.Conditions.Ready, true) })
}

// maxExportTo bounds the memory for the one annotation of a Service that the cache keeps.
const maxExportTo = 4096

// Slim removes unused fields from Services, EndpointSlices and Components, so that the cache stays small. A second call
// changes nothing.
func Slim(object any) {
	switch o := object.(type) {
	case *corev1.Service:
		exportTo := o.Annotations[status.ExportAnnotation]
		if o.Annotations, o.ManagedFields, o.Status.Conditions = nil, nil, nil; exportTo != "" {
			kept := strings.Clone(exportTo[:min(len(exportTo), maxExportTo)])
			o.Annotations = map[string]string{status.ExportAnnotation: kept}
		}
		o.Spec = corev1.ServiceSpec{
			Selector: o.Spec.Selector, Ports: o.Spec.Ports, Type: o.Spec.Type, ExternalName: o.Spec.ExternalName,
		}
	case *discoveryv1.EndpointSlice:
		ready := anyReady(o)
		o.ObjectMeta = metav1.ObjectMeta{
			Namespace: o.Namespace, Name: o.Name, UID: o.UID, ResourceVersion: o.ResourceVersion,
			Labels: map[string]string{discoveryv1.LabelServiceName: o.Labels[discoveryv1.LabelServiceName]},
		}
		if o.Endpoints, o.Ports = nil, nil; ready {
			o.Endpoints = []discoveryv1.Endpoint{{}}
		}
	case *unstructured.Unstructured:
		if o.GroupVersionKind().GroupKind() == componentKind {
			delete(o.Object, "spec") // users can make it as large as they like
		}
	}
}
