// SPDX-License-Identifier: Apache-2.0

package support

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Apply returns the rendered objects as the revisions in use need them. The StatefulSet keeps its index, and kept
// objects come last. service is the name of the client Service. Apply does not change its arguments.
func (a Arrangement) Apply(
	rendered []*unstructured.Unstructured, service string, desired Needs,
) ([]*unstructured.Unstructured, error) {
	objects := slices.Clone(rendered)
	for _, kept := range a.Objects {
		if kept["kind"] == serviceKind && desired.LastService != nil {
			kept = desired.LastService
		}
		isRendered := func(u *unstructured.Unstructured) bool { return identity(u.Object) == identity(kept) }
		if !slices.ContainsFunc(objects, isRendered) {
			objects = append(objects, &unstructured.Unstructured{Object: kept})
		}
	}
	var renderedPorts []corev1.ServicePort
	for _, object := range rendered {
		if isClientService(object, service) {
			renderedPorts = portsOf(object)
		}
	}
	if a.Ports == nil {
		a.Ports = desired.Ports
	}
	a.Admitted = appendNew(nil, renderedPorts, slices.Concat(desired.Ports, a.Admitted),
		func(p corev1.ServicePort) any { return target(p) })
	a.PullSecrets = slices.Concat(desired.PullSecrets, a.PullSecrets)

	var errs []error
	for i, object := range objects {
		var change func(*unstructured.Unstructured) error
		switch {
		case isClientService(object, service):
			change = func(u *unstructured.Unstructured) error { return a.route(u, renderedPorts) }
		case object.GetKind() == policyKind:
			change = a.admit
		case object.GetKind() == accountKind:
			change = a.addPullSecrets
		default:
			continue
		}
		objects[i] = object.DeepCopy()
		if err := change(objects[i]); err != nil {
			errs = append(errs, fmt.Errorf("arrange %s for the revisions in use: %w", identity(object.Object), err))
		}
	}
	return withNodePortsFirst(objects), errors.Join(errs...)
}

func (a Arrangement) route(service *unstructured.Unstructured, rendered []corev1.ServicePort) error {
	if a.Selected != "" {
		selector := []string{"spec", "selector", appsv1.ControllerRevisionHashLabelKey}
		if err := unstructured.SetNestedField(service.Object, a.Selected, selector...); err != nil {
			return err
		}
	}
	if a.Ports == nil || reflect.DeepEqual(a.Ports, portsOf(service)) {
		return nil
	}
	ports := withoutNodePorts(a.Ports)
	if allowsNodePorts(service) {
		ports = withReserved(a.Ports, rendered)
	}
	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&corev1.ServiceSpec{Ports: ports})
	if err != nil {
		return err
	}
	return unstructured.SetNestedField(service.Object, spec["ports"], "spec", "ports")
}

// admit leaves out named targets, because OVN-Kubernetes takes a named port as all ports.
func (a Arrangement) admit(policy *unstructured.Unstructured) error {
	var ports []any
	for _, port := range a.Admitted {
		if port.TargetPort.Type == intstr.Int {
			number := int64(port.TargetPort.IntVal)
			ports = append(ports, map[string]any{"port": number, "protocol": string(port.Protocol)})
		}
	}
	if len(ports) == 0 {
		return nil
	}
	rules, _, err := unstructured.NestedSlice(policy.Object, "spec", "ingress")
	admitsAll := slices.ContainsFunc(rules, func(rule any) bool { return reflect.DeepEqual(rule, map[string]any{}) })
	if err != nil || admitsAll {
		return err
	}
	return unstructured.SetNestedSlice(policy.Object, append(rules, map[string]any{"ports": ports}), "spec", "ingress")
}

func (a Arrangement) addPullSecrets(account *unstructured.Unstructured) error {
	missing := appendNew(nil, pullSecretsOf(account), a.PullSecrets, func(name string) any { return name })
	if len(missing) == 0 {
		return nil
	}
	secrets, _, err := unstructured.NestedSlice(account.Object, "imagePullSecrets")
	for _, name := range missing {
		secrets = append(secrets, map[string]any{"name": name})
	}
	account.Object["imagePullSecrets"] = secrets
	return err
}
