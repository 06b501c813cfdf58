// SPDX-License-Identifier: Apache-2.0

package support

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

const (
	accountKind = "ServiceAccount"
	budgetKind  = "PodDisruptionBudget"
	serviceKind = "Service"
	// NoListener is a target that no pod has, so Kubernetes sends no client to a port with this target.
	NoListener = "no-listener"
)

// Render renders the chart again, with some fields of the spec changed.
type Render func(fields map[string]any) ([]*unstructured.Unstructured, error)

// Apply returns the chart's objects as the revisions in use need them. The service has the effective spec from which
// the objects were rendered. Apply does not change its arguments.
func Apply(
	a traffic.Arrangement, service *v1beta3.DataPowerService, rendered []*unstructured.Unstructured, render Render,
) ([]*unstructured.Unstructured, error) {
	wanted := renderedEntries(service.Name, rendered)
	fields, err := fieldsFor(a, &service.Spec)
	if err == nil && len(fields) > 0 {
		rendered, err = render(fields)
	}
	objects, errs := slices.Clone(rendered), []error{err}
	for i, object := range objects {
		switch kind := object.GetKind(); {
		case kind == serviceKind && object.GetName() == service.Name:
			objects[i] = object.DeepCopy()
			errs = append(errs, narrow(a, objects[i]), setPorts(a, objects[i], service.Spec.Expose, wanted))
		case kind == "NetworkPolicy":
			objects[i] = object.DeepCopy()
			errs = append(errs, admit(a, objects[i], renderedEntries(service.Name, rendered)))
		case kind == budgetKind && a.MayHaveExtraPod:
			objects[i] = object.DeepCopy()
			replicas := ptr.Deref(service.Spec.Replicas, v1beta3.DefaultReplicas)
			errs = append(errs, ignoreExtraPod(a, objects[i], int(replicas)))
		case kind == accountKind:
			objects[i] = object.DeepCopy()
			addPullSecrets(a, objects[i])
		}
	}
	return withNodePortsFirst(objects), errors.Join(errs...)
}

// fieldsFor returns the fields of the spec that must differ for the arrangement.
func fieldsFor(a traffic.Arrangement, spec *v1beta3.DataPowerServiceSpec) (fields map[string]any, err error) {
	fields = map[string]any{}
	if a.RunsAsRoot && !traffic.RunsAsRoot(spec) {
		fields["runAsRoot"], fields["serviceAccountName"] = true, nil
	}
	isHeldBack := len(a.Entries) > 0 && !equality.Semantic.DeepEqual(a.Entries, expose.Entries(spec.Expose))
	if spec.Expose != nil && isHeldBack {
		chosen := &v1beta3.Expose{Ports: expose.Ports(a.Entries, spec.Expose.Type)}
		fields["expose"], err = runtime.DefaultUnstructuredConverter.ToUnstructured(chosen)
	}
	return fields, err
}

func narrow(a traffic.Arrangement, service *unstructured.Unstructured) error {
	if a.Selected == "" {
		return nil
	}
	const label = appsv1.ControllerRevisionHashLabelKey
	return unstructured.SetNestedField(service.Object, a.Selected, "spec", "selector", label)
}

// setPorts gives the client Service what spec.expose cannot express: the ports of the deprecated chart value service,
// and the node ports of waiting entries. So the API server refuses a bad node port before a rollout begins, and no
// other Service can take the node port.
func setPorts(
	a traffic.Arrangement, u *unstructured.Unstructured, exposed *v1beta3.Expose, wanted []expose.Entry,
) error {
	entries := entriesOf(u)
	if exposed == nil && len(a.Entries) > 0 {
		entries = slices.Clone(a.Entries)
	}
	for _, e := range wanted {
		rulesOut := func(other expose.Entry) bool {
			mayHaveNodePort := other.NodePort == 0 && other.Overlaps(e)         // Kubernetes has chosen its node port.
			return other.SameNodePort(e) || mayHaveNodePort || other.Name == "" // An unnamed port must be the only one.
		}
		if e.NodePort != 0 && !slices.ContainsFunc(entries, rulesOut) {
			entries = append(entries, reservationOf(e, entries))
		}
	}
	if reflect.DeepEqual(entries, entriesOf(u)) {
		return nil
	}
	var spec corev1.ServiceSpec
	for _, e := range entries {
		spec.Ports = append(spec.Ports, e.ServicePort)
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec)
	return cmp.Or(err, unstructured.SetNestedField(u.Object, fields["ports"], "spec", "ports"))
}

// reservationOf returns a port that takes the node port of a waiting entry, and leads to no pod. It gets another name
// and number if one of the entries in effect still has those of the waiting entry.
func reservationOf(waiting expose.Entry, inEffect []expose.Entry) expose.Entry {
	e := expose.Entry{ServicePort: waiting.ServicePort}
	e.TargetPort = intstr.FromString(NoListener)
	for port := e.NodePort; e.Name == "" || slices.ContainsFunc(inEffect, e.Overlaps); port++ {
		e.Name, e.Port = fmt.Sprint("reserved-", port), port
	}
	return e
}

// ignoreExtraPod gives a PodDisruptionBudget a fixed number of pods that must stay. Kubernetes would derive that number
// from the StatefulSet's replicas, so an extra pod that is missing or not ready would use up the budget.
//
// An extra pod that serves raises the number by one. The rollout deletes one ready pod without asking the budget, so
// evictions must not take that pod's share too.
func ignoreExtraPod(a traffic.Arrangement, u *unstructured.Unstructured, replicas int) error {
	spec := decodeAs[policyv1.PodDisruptionBudget](u, budgetKind).Spec
	pods, err := intstr.GetScaledValueFromIntOrPercent(cmp.Or(spec.MinAvailable, spec.MaxUnavailable), replicas, true)
	if spec.MinAvailable == nil {
		pods = max(replicas-pods, 0)
	}
	if a.ExtraPodServes && pods > 0 {
		pods++
	}
	unstructured.RemoveNestedField(u.Object, "spec", "maxUnavailable")
	return cmp.Or(err, unstructured.SetNestedField(u.Object, int64(pods), "spec", "minAvailable"))
}

// admit adds the targets that the chart has not rendered. It leaves out named targets, because OVN-Kubernetes takes a
// named port as all ports.
func admit(a traffic.Arrangement, policy *unstructured.Unstructured, rendered []expose.Entry) error {
	var ports []any
	for _, port := range a.Admitted {
		if port.TargetPort.Type == intstr.Int && !slices.ContainsFunc(rendered, port.SameTarget) {
			number := int64(port.TargetPort.IntVal)
			ports = append(ports, map[string]any{"port": number, "protocol": string(port.Protocol)})
		}
	}
	rules, _, err := unstructured.NestedSlice(policy.Object, "spec", "ingress")
	admitsAll := slices.ContainsFunc(rules, func(rule any) bool { return reflect.DeepEqual(rule, map[string]any{}) })
	if err != nil || admitsAll || len(ports) == 0 {
		return err
	}
	return unstructured.SetNestedSlice(policy.Object, append(rules, map[string]any{"ports": ports}), "spec", "ingress")
}

func addPullSecrets(a traffic.Arrangement, account *unstructured.Unstructured) {
	rendered := pullSecretsOf(account)
	for _, name := range a.PullSecrets {
		if secrets, _ := account.Object["imagePullSecrets"].([]any); !slices.Contains(rendered, name) {
			account.Object["imagePullSecrets"] = append(secrets, map[string]any{"name": name})
		}
	}
}

// withNodePortsFirst moves a Service that names a node port to the front. A dry run does not check the cluster's range
// of node ports, so the real write must fail before other objects have changed.
func withNodePortsFirst(objects []*unstructured.Unstructured) []*unstructured.Unstructured {
	namesNodePort := func(u *unstructured.Unstructured) bool {
		return slices.ContainsFunc(entriesOf(u), func(e expose.Entry) bool { return e.NodePort != 0 })
	}
	var first, others []*unstructured.Unstructured
	for _, object := range objects {
		if namesNodePort(object) {
			first = append(first, object)
		} else {
			others = append(others, object)
		}
	}
	return append(first, others...)
}

// renderedEntries returns the ports of the client Service.
func renderedEntries(service string, rendered []*unstructured.Unstructured) (entries []expose.Entry) {
	for _, object := range rendered {
		if object.GetName() == service {
			entries = append(entries, entriesOf(object)...)
		}
	}
	return entries
}

// entriesOf returns the ports of a Service with Kubernetes' defaults. It returns none for any other object.
func entriesOf(object *unstructured.Unstructured) (entries []expose.Entry) {
	for _, port := range decodeAs[corev1.Service](object, serviceKind).Spec.Ports {
		port.TargetPort = cmp.Or(port.TargetPort, intstr.FromInt32(port.Port))
		port.Protocol = cmp.Or(port.Protocol, corev1.ProtocolTCP)
		entries = append(entries, expose.Entry{ServicePort: port})
	}
	return entries
}

func pullSecretsOf(object *unstructured.Unstructured) (names []string) {
	for _, secret := range decodeAs[corev1.ServiceAccount](object, accountKind).ImagePullSecrets {
		names = append(names, secret.Name)
	}
	return names
}

// decodeAs returns the zero value for an object of another kind.
func decodeAs[T any](object *unstructured.Unstructured, kind string) (typed T) {
	if object.GetKind() == kind {
		// The API server refuses an object that cannot be decoded.
		_ = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &typed)
	}
	return typed
}
