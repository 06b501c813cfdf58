package exposedapi

import (
	"fmt"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

var (
	// originForm matches the values of a browser's Origin header, and the chart's wildcards.
	originForm = regexp.MustCompile(`^(\*|null|[a-z][-+.a-z0-9]*://([-_.*a-z0-9]+|\[[0-9a-f:]+\])(:[0-9]+)?)$`)
	// standardPort matches an origin with a port that browsers omit.
	standardPort = regexp.MustCompile(`^(http://.*:80|https://.*:443)$`)
)

// mistakes lists the policies of a routed API that probably do not do what the author intends, each with the reason.
// The operator reports these policies, but never refuses an API because of them.
func mistakes(cr *unstructured.Unstructured, api oda.API, s config.APISettings) []string {
	if _, exposure := s.Route(api); exposure != oda.Routed {
		return nil
	}
	var out []string
	if basicAuthOf(cr) != status.NoBasicAuth && !oda.Metrics(api.Type) {
		out = append(out, "spec.basicAuth (the field protects nothing, and is only for scraping a metrics API)")
	}
	origins, _, _ := unstructured.NestedFieldNoCopy(cr.Object, "spec", "CORS", "allowOrigins")
	if problem := originsProblem(origins); problem != "" && corsPolicyOf(cr, s) != nil {
		out = append(out, "spec.CORS.allowOrigins ("+problem+")")
	}
	return out
}

// originsProblem returns what is wrong with a value of allowOrigins, or "". An absent value has the default "*".
func originsProblem(value any) string {
	if value == nil {
		return ""
	}
	if list, isList := value.([]any); value == "" || (isList && len(list) == 0) {
		return `an empty value allows every origin; name the origins, or write "*"`
	}
	origins := itemsOf(value, "*")
	if len(origins) == 0 {
		return "the value allows no origin"
	}
	if i := slices.IndexFunc(origins, isNeverSent); i >= 0 {
		return fmt.Sprintf("no browser sends the origin %.100q; write origins like https://shop.example.com, in lower "+
			"case, without a path or a standard port, and separated by commas", origins[i])
	}
	return ""
}

func isNeverSent(origin any) bool {
	text := fmt.Sprint(origin)
	return !originForm.MatchString(text) || standardPort.MatchString(text)
}
