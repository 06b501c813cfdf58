// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

var (
	// originForm matches the values of a browser's Origin header, and the chart's wildcards.
	originForm = regexp.MustCompile(`^(\*|null|[a-z][-+.a-z0-9]*://([-_.*a-z0-9]+|\[[0-9a-f:]+\])(:[0-9]+)?)$`)
	// standardPort matches an origin with a port that browsers omit.
	standardPort = regexp.MustCompile(`^(http://.*:80|https://.*:443)$`)
	// wildcardForm matches the only wildcard that the chart renders.
	wildcardForm = regexp.MustCompile(`^https?://\*(\.[-a-zA-Z0-9]+){2,}(:[0-9]+)?$`)
	// headerForm matches the name of an HTTP header.
	headerForm = regexp.MustCompile("^[-!#$%&'*+.^_`|~0-9a-zA-Z]+$")
	// methods are those that Istio accepts in a CORS policy.
	methods = []any{
		http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete,
		http.MethodConnect, http.MethodOptions, http.MethodTrace, "*",
	}
)

const preflightField = "spec.CORS.handlePreflightRequests"

// problems lists where the route differs from what the policy asks for or probably means, each with the reason. CORS
// never closes an API, because a route without a CORS policy lets browsers do less.
func (c cors) problems(s config.APISettings) []string {
	switch {
	case !c.isAsked():
		return nil
	case !s.CORS:
		return []string{"spec.CORS (turn it on with APIOPERATORISTIO_CORS=true)"}
	}
	if field, fault := c.fault(); field != "" {
		return []string{fmt.Sprintf("%s (%s, so the route has no CORS policy)", field, fault)}
	}
	var out []string
	if c.preflight["enabled"] == false {
		out = append(out,
			preflightField+".enabled=false (Istio responds to preflight requests wherever it handles CORS)")
	}
	if c.maxAge() == 0 {
		out = append(out, preflightField+".maxAge=0 (the route has Istio's minimum of 1 second)")
	}
	origins := c.origins()
	if i := slices.IndexFunc(origins, isNeverSent); i >= 0 {
		out = append(out, fmt.Sprintf("spec.CORS.allowOrigins (no browser sends the origin %.100q; write origins like "+
			"https://shop.example.com, in lower case, without a path or a standard port, and separated by commas)",
			origins[i]))
	}
	return out
}

// fault returns the first field that makes the policy unusable, and the reason. Both are empty for a usable policy.
// Without this check, the chart or Istio would refuse the whole route.
func (c cors) fault() (field, reason string) {
	switch {
	case c.fields["enabled"] != true:
		return "spec.CORS.enabled", "the value is not true or false"
	case !isNilOr[bool](c.fields["allowCredentials"]):
		return "spec.CORS.allowCredentials", "the value is not true or false"
	case !isNilOr[map[string]any](c.fields["handlePreflightRequests"]):
		return preflightField, "the value is not an object"
	case c.maxAge() < 0:
		return preflightField + ".maxAge", "the value is not a number of seconds"
	case !hasOnly(c.preflight["allowMethods"], func(item any) bool { return slices.Contains(methods, item) }):
		return preflightField + ".allowMethods", "Istio accepts only * and HTTP methods in upper case, such as GET"
	case !hasOnly(c.preflight["allowHeaders"], func(item any) bool { return headerForm.MatchString(fmt.Sprint(item)) }):
		return preflightField + ".allowHeaders", "the value is not a list of header names"
	}
	if reason := c.faultOfOrigins(); reason != "" {
		return "spec.CORS.allowOrigins", reason
	}
	return "", ""
}

func (c cors) faultOfOrigins() string {
	value := c.fields["allowOrigins"]
	allowsAll := slices.Contains(c.origins(), "*")
	switch {
	case value != nil && len(itemsOf(value, "")) == 0:
		return `the value names no origin; name the origins, or write "*"`
	case allowsAll && c.fields["allowCredentials"] == true:
		return "with allowCredentials, the value must name the origins, or every site could act for its visitors"
	case !allowsAll && !hasOnly(value, isRenderedOrigin):
		return "a wildcard must have the form https://*.example.com"
	}
	return ""
}

func isRenderedOrigin(origin any) bool {
	text := fmt.Sprint(origin)
	return !strings.Contains(text, "*") || (wildcardForm.MatchString(text) && len(text) <= maxOrigin)
}

// maxOrigin keeps the regular expression for a wildcard below Istio's limit.
const maxOrigin = 300

// hasOnly reports whether a value is absent, or is a list or a comma-separated text whose items are all valid.
func hasOnly(value any, isValid func(item any) bool) bool {
	isInvalid := func(item any) bool { return !isValid(item) }
	hasItems := isNilOr[string](value) || isNilOr[[]any](value)
	return hasItems && !slices.ContainsFunc(itemsOf(value, ""), isInvalid)
}

func isNilOr[T any](value any) bool {
	_, hasType := value.(T)
	return value == nil || hasType
}

func isNeverSent(origin any) bool {
	text := fmt.Sprint(origin)
	return !originForm.MatchString(text) || standardPort.MatchString(text)
}
