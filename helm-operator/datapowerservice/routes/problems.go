// SPDX-License-Identifier: Apache-2.0

package routes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Patience is how long a parent may take to answer a new or changed route.
const Patience = 30 * time.Second

// Problem is a reason why clients may not reach the gateways through a route.
type Problem struct {
	// Text says what is wrong, where, and what to do.
	Text string
	// From is the time from which the problem counts. It is the zero value for a refusal.
	From time.Time
}

// remedies are for the reasons that Gateway API defines.
var remedies = map[string]string{
	"NotAllowedByListeners":      "allow this namespace and this kind in allowedRoutes of the parent's listener",
	"NoMatchingListenerHostname": "make route.hostnames match the hostname of the parent's listener",
	"NoMatchingParent":           "make sectionName and port in route.parentRefs match a listener of the parent",
	"UnsupportedProtocol":        "give the port an appProtocol that the parent's controller supports",
	"BackendNotFound":            "check that the Service has the port, which a rollout may still hold back",
}

// Problems returns one problem for each parent that has refused a route or has not answered it. Only the parents in the
// route's spec count, and only answers to the route's present generation.
func Problems(u *unstructured.Unstructured) (problems []Problem) {
	r := decode(u)
	for _, ref := range r.Spec.ParentRefs {
		parent := r.withDefaults(ref)
		isAccepted, refusal := r.verdictOf(parent)
		subject := fmt.Sprintf("%s %q (spec.expose)", r.Kind, r.Name)
		switch {
		case isAccepted:
		case refusal != nil:
			cause := strings.TrimRight(refusal.Reason+": "+refusal.Message, ".: ")
			remedy := cmp.Or(remedies[refusal.Reason], "correct the port's route or the parent")
			problems = append(problems, Problem{Text: fmt.Sprintf("%s is refused by %s with %s=False (%s): %s",
				subject, describe(parent), refusal.Type, cause, remedy)})
		default:
			problems = append(problems, Problem{
				From: r.ManagedFields[0].Time.Add(Patience),
				Text: fmt.Sprintf("%s has no answer from %s: check that this parent exists, and that its controller "+
					"runs and supports this kind of route", subject, describe(parent)),
			})
		}
	}
	return problems
}

// verdictOf returns whether a parent has accepted the route, and otherwise the condition with a refusal, if any.
// Several controllers can answer for one parent, and one that accepts the route is enough.
func (r route) verdictOf(parent v1beta3.RouteParent) (isAccepted bool, refusal *metav1.Condition) {
	// The field observedGeneration is optional.
	isOutdated := func(c metav1.Condition) bool {
		return c.ObservedGeneration != 0 && c.ObservedGeneration < r.Generation
	}
	for _, a := range r.Status.Parents {
		if !isAbout(r.withDefaults(a.ParentRef), parent) {
			continue
		}
		current := slices.DeleteFunc(slices.Clone(a.Conditions), isOutdated)
		at := slices.IndexFunc(current, func(c metav1.Condition) bool { return c.Status == metav1.ConditionFalse })
		if at >= 0 {
			refusal = cmp.Or(refusal, &current[at])
		} else if meta.IsStatusConditionTrue(current, accepted) {
			return true, nil
		}
	}
	return false, refusal
}

func (r route) withDefaults(parent v1beta3.RouteParent) v1beta3.RouteParent {
	parent.Group, parent.Kind = cmp.Or(parent.Group, group), cmp.Or(parent.Kind, "Gateway")
	parent.Namespace = cmp.Or(parent.Namespace, r.Namespace)
	return parent
}

// isAbout reports whether an answer is about a parent. It ignores the ports, because the references of one route must
// differ in another field.
func isAbout(answered, parent v1beta3.RouteParent) bool {
	answered.Port, parent.Port = nil, nil
	return answered == parent
}

func describe(parent v1beta3.RouteParent) string {
	name := fmt.Sprintf("%s %q", parent.Kind, parent.Namespace+"/"+parent.Name)
	if parent.SectionName != "" {
		return fmt.Sprintf("listener %q of %s", parent.SectionName, name)
	}
	return name
}
