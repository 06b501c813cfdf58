package exposedapi

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// These are the chart's defaults for spec.CORS.handlePreflightRequests.
const (
	defaultMaxAge  = 1800
	defaultMethods = "GET, POST, HEAD, OPTIONS"
	defaultHeaders = "Origin, Accept, X-Requested-With, Content-Type, Access-Control-Request-Method, " +
		"Access-Control-Request-Headers"
)

// corsPolicyOf returns the corsPolicy that the chart's _policies.tpl renders for an API, or nil if it renders none. The
// status of a paused API needs this policy, because the chart is not rendered during a pause.
func corsPolicyOf(cr *unstructured.Unstructured, s config.APISettings) map[string]any {
	cors, _, _ := unstructured.NestedMap(cr.Object, "spec", "CORS")
	if enabled, _ := cors["enabled"].(bool); !enabled || !s.CORS {
		return nil
	}
	preflight, _ := cors["handlePreflightRequests"].(map[string]any)
	maxAge, isSet := preflight["maxAge"].(int64)
	if !isSet {
		maxAge = defaultMaxAge
	}
	allowsCredentials, _ := cors["allowCredentials"].(bool)
	return map[string]any{
		"allowOrigins":     originMatches(itemsOf(cors["allowOrigins"], "*")),
		"allowMethods":     itemsOf(preflight["allowMethods"], defaultMethods),
		"allowHeaders":     itemsOf(preflight["allowHeaders"], defaultHeaders),
		"maxAge":           fmt.Sprintf("%ds", cmp.Or(maxAge, 1)),
		"allowCredentials": allowsCredentials,
	}
}

// itemsOf returns the items of a list or of a comma-separated text.
func itemsOf(value any, fallback string) []any {
	text, _ := value.(string)
	list, _ := value.([]any)
	for _, item := range list {
		text += fmt.Sprintf("%v,", item)
	}
	var items []any
	for item := range strings.SplitSeq(cmp.Or(text, fallback), ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

func originMatches(origins []any) []any {
	if slices.Contains(origins, "*") {
		return []any{map[string]any{"regex": ".*"}}
	}
	var matches []any
	for _, origin := range origins {
		match := map[string]any{"exact": origin}
		if text := fmt.Sprint(origin); strings.Contains(text, "*") {
			match = map[string]any{"regex": strings.ReplaceAll(regexp.QuoteMeta(text), `\*`, "[-a-zA-Z0-9.]+")}
		}
		matches = append(matches, match)
	}
	return matches
}
