// SPDX-License-Identifier: Apache-2.0

package oda

import (
	"slices"
	"strings"
)

// Policy is a field of a spec that asks for a check which an Istio route cannot make. CORS is not such a field.
type Policy struct {
	// Field is the path of the field, such as spec.quota.
	Field string
	// Obstacle says why the route cannot make the check.
	Obstacle string
	// ControlsAccess is true if the policy decides, or may decide, who can call the API.
	ControlsAccess bool
}

// String returns the field with the obstacle.
func (p Policy) String() string { return p.Field + " (" + p.Obstacle + ")" }

// PolicyMode says which policies close an API. A closed API keeps its path, and its route responds with 503.
type PolicyMode string

const (
	// RefuseAccessControl closes an API for the policies that control access. It is the default.
	RefuseAccessControl PolicyMode = "refuseAccessControl"
	// RefuseAll closes an API for each policy.
	RefuseAll PolicyMode = "refuse"
	// IgnorePolicies closes no API.
	IgnorePolicies PolicyMode = "ignore"
)

// switches has the policies, each with the path of the value that turns the policy on.
var switches = []struct {
	path string
	Policy
}{
	{"apiKeyVerification.enabled", Policy{"spec.apiKeyVerification", "Istio has no store of keys", true}},
	{"template", Policy{"spec.template", "Istio loads no plugins from a template", true}},
	{"basicAuth", Policy{"spec.basicAuth", "the field protects nothing, and is only for scraping a metrics API", true}},
	{"rateLimit.enabled", Policy{
		"spec.rateLimit", "each of Istio's gateways would count for itself, for all callers together", false,
	}},
	{"quota.limit", Policy{"spec.quota", "Istio counts no calls over time", false}},
	{"OASValidation.requestEnabled", Policy{"spec.OASValidation.requestEnabled", noSpecifications, false}},
	{"OASValidation.responseEnabled", Policy{"spec.OASValidation.responseEnabled", noSpecifications, false}},
}

const noSpecifications = "Istio reads no specifications"

// policiesOf returns the policies that a spec asks for.
func policiesOf(spec map[string]any, apiType string) []Policy {
	var asked []Policy
	for _, s := range switches {
		if s.path == "basicAuth" && Metrics(apiType) {
			continue
		}
		name, member, hasMember := strings.Cut(s.path, ".")
		value := spec[name]
		fields, isMap := value.(map[string]any)
		// A CRD without a schema also accepts "apiKeyVerification: true", which must not leave the API open.
		if hasMember && (isMap || !s.ControlsAccess) {
			value = fields[member]
		}
		if isSet(value) {
			asked = append(asked, s.Policy)
		}
	}
	return asked
}

func isSet(value any) bool {
	switch v := value.(type) {
	case map[string]any:
		return len(v) > 0
	case []any:
		return len(v) > 0
	}
	return value != nil && value != false && value != ""
}

// ClosedBy returns the policies for which these settings close an API. An API without a route is never closed.
func (s Settings) ClosedBy(a API) []Policy {
	if len(a.Policies) == 0 || s.UnsupportedPolicies == IgnorePolicies {
		return nil
	}
	if _, exposure := s.Route(a); exposure != Routed {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(a.Policies), func(p Policy) bool {
		return !p.ControlsAccess && s.UnsupportedPolicies != RefuseAll
	})
}

// Closes reports whether the route of an API responds with 503 under these settings.
func (s Settings) Closes(a API) bool { return len(s.ClosedBy(a)) > 0 }
