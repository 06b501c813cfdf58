// SPDX-License-Identifier: Apache-2.0

package support

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// unnamed is the selected revision until Kubernetes has named that revision. No pod has this label.
const unnamed = "unnamed"

// Arrangement is what the revisions in use need beyond the needs of the desired revision. It is the zero value unless
// these revisions differ.
type Arrangement struct {
	// Ports, unless nil, replace the ports of the client Service.
	Ports []corev1.ServicePort
	// Selected is the only revision that the client Service selects. If it is empty, the Service selects all pods.
	Selected string
	// AwaitsSwitch is true if the Service will move from Selected to the desired revision once a desired pod is ready.
	AwaitsSwitch bool
	// Admitted are further ports whose targets the NetworkPolicy admits.
	Admitted []corev1.ServicePort
	// PullSecrets are further pull Secrets of the ServiceAccount.
	PullSecrets []string
	// Objects are kept although the chart no longer renders them.
	Objects []map[string]any
}

// revision is a revision in use.
type revision struct {
	rolloutstate.Use
	Needs
	// ports are the ports that the client Service has while it is arranged for this revision.
	ports []corev1.ServicePort
}

// Arrange returns the arrangement for the result of [rolloutstate.Record.InUse].
func Arrange(uses []rolloutstate.Use) (a Arrangement, err error) {
	if !slices.ContainsFunc(uses, func(u rolloutstate.Use) bool { return !slices.Equal(u.Support, uses[0].Support) }) {
		return a, nil
	}
	all := make([]revision, len(uses))
	for i, use := range uses {
		if all[i].Needs, err = Decode(use.Support); err != nil {
			return a, err
		}
		all[i].Needs = all[i].beside(all[0].Needs)
		all[i].Use, all[i].ports = use, portsFor(all[i].Needs, all[0].Needs)
	}
	desired, lead := all[0], leadOf(all)
	if !reflect.DeepEqual(lead.ports, desired.Ports) {
		a.Ports = lead.ports
	}
	if lead.excludesAny(all) {
		a.Selected, a.AwaitsSwitch = cmp.Or(lead.Name, unnamed), lead.yieldsToDesired(all)
	}
	for _, r := range all {
		a.Admitted = appendNew(a.Admitted, desired.Ports, r.ports, func(p corev1.ServicePort) any { return target(p) })
		a.PullSecrets = appendNew(a.PullSecrets, desired.PullSecrets, r.PullSecrets, func(s string) any { return s })
		isUnneeded := func(o map[string]any) bool { return !a.needs(o, desired.Needs) }
		needed := slices.DeleteFunc(slices.Clone(r.Objects), isUnneeded)
		a.Objects = appendNew(a.Objects, desired.Objects, needed, identity)
	}
	return a, nil
}

// Digest changes whenever the arrangement changes. It is empty for the zero value.
func (a Arrangement) Digest() (string, error) {
	if reflect.ValueOf(a).IsZero() {
		return "", nil
	}
	text, err := json.Marshal(a)
	return datapower.ShortHash(string(text)), err
}

// portsFor returns the desired ports as far as the gateways of r serve them, and the ports of r that the desired
// revision gives up. A port that the user has only stopped exposing is removed at once.
func portsFor(r, desired Needs) (ports []corev1.ServicePort) {
	for _, port := range desired.Ports {
		former, hasFormer := counterpart(r.Ports, port)
		switch {
		case r.serves(port):
		case hasFormer && r.serves(former):
			port = withListenerOf(port, former)
		case r.IsComplete && desired.serves(port), !r.maySpeak(port):
			continue // The listener comes with the desired revision.
		}
		ports = append(ports, port)
	}
	for _, port := range r.Ports {
		if _, isTaken := counterpart(ports, port); !isTaken && r.serves(port) && !desired.serves(port) {
			ports = append(ports, port)
		}
	}
	keepNodePorts(ports, r, desired)
	return ports
}

// leadOf returns the revision for which the client Service is arranged. The first criterion that differs decides.
func leadOf(all []revision) revision {
	rank := func(r revision) []int {
		isReady := r.Ready > 0
		servesAll := !slices.ContainsFunc(r.ports, func(p corev1.ServicePort) bool { return !r.serves(p) })
		return []int{
			oneIf(len(r.ports) > 0),               // A Service needs a port.
			oneIf(isReady && r.IsRecorded),        // The ports of an unrecorded revision are only a guess.
			oneIf(isReady && servesAll),           // A change may have closed a port that is still exposed.
			oneIf(isReady && !r.excludesAny(all)), // Then the pods of all revisions can get traffic.
			r.Ready,
			oneIf(!isReady && r.Draining > 0), // kube-proxy uses terminating pods if no other pod is ready.
			oneIf(r.IsNext),
		}
	}
	return slices.MaxFunc(all, func(a, b revision) int { return slices.Compare(rank(a), rank(b)) })
}

// yieldsToDesired reports whether the desired revision takes the lead when it has as many ready pods as r.
func (r revision) yieldsToDesired(all []revision) bool {
	later := slices.Clone(all)
	for i := range later {
		later[i].Ready, later[i].IsNext = oneIf(i == 0 || later[i].Name == r.Name), i == 0
	}
	return r.Name != all[0].Name && leadOf(later).Name == all[0].Name
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// excludesAny reports whether the gateways of another revision would refuse clients that r serves.
func (r revision) excludesAny(all []revision) bool {
	return slices.ContainsFunc(all, func(other revision) bool {
		return slices.ContainsFunc(r.ports, func(port corev1.ServicePort) bool {
			sendsThere := slices.ContainsFunc(other.ports, func(p corev1.ServicePort) bool {
				return target(p) == target(port)
			})
			mayServe := other.serves(port) || (sendsThere && !other.IsComplete && other.maySpeak(port))
			return r.serves(port) && !mayServe
		})
	})
}

// needs reports whether an object of an earlier revision must stay. It reads no field but a.Ports.
func (a Arrangement) needs(object map[string]any, desired Needs) bool {
	if isRoute(object) {
		return a.needsRoute(object, desired)
	}
	switch object["kind"] {
	case serviceKind:
		return a.Ports != nil
	case ingressKind:
		return slices.ContainsFunc(a.Ports, func(port corev1.ServicePort) bool { return routesTo(object, port.Port) })
	}
	return true
}

func routesTo(object map[string]any, port int32) bool {
	var ingress networkingv1.Ingress
	if runtime.DefaultUnstructuredConverter.FromUnstructured(object, &ingress) != nil {
		return false
	}
	return slices.ContainsFunc(ingress.Spec.Rules, func(rule networkingv1.IngressRule) bool {
		return rule.HTTP != nil && slices.ContainsFunc(rule.HTTP.Paths, func(path networkingv1.HTTPIngressPath) bool {
			return path.Backend.Service != nil && path.Backend.Service.Port.Number == port
		})
	})
}

func target(port corev1.ServicePort) string {
	return port.TargetPort.String() + "/" + string(port.Protocol)
}

func identity(object map[string]any) any {
	u := unstructured.Unstructured{Object: object}
	return u.GetKind() + "/" + u.GetName()
}

// appendNew appends the items whose keys are neither in list nor in present.
func appendNew[T any](list, present, items []T, key func(T) any) []T {
	for _, item := range items {
		isSame := func(other T) bool { return key(other) == key(item) }
		if !slices.ContainsFunc(list, isSame) && !slices.ContainsFunc(present, isSame) {
			list = append(list, item)
		}
	}
	return list
}
