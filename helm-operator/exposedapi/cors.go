package exposedapi

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// These are the chart's defaults for spec.CORS.handlePreflightRequests.
const (
	defaultMaxAge  = 1800
	defaultMethods = "GET, POST, HEAD, OPTIONS"
	defaultHeaders = "Origin, Accept, X-Requested-With, Content-Type, Access-Control-Request-Method, " +
		"Access-Control-Request-Headers"
)

// cors is spec.CORS, in which a value can have any type.
type cors struct{ fields, preflight map[string]any }

func readCORS(cr *unstructured.Unstructured) cors {
	fields, _, _ := unstructured.NestedMap(cr.Object, "spec", "CORS")
	preflight, _ := fields["handlePreflightRequests"].(map[string]any)
	return cors{fields, preflight}
}

func (c cors) isAsked() bool { return c.fields["enabled"] != nil && c.fields["enabled"] != false }

func (c cors) origins() []any { return itemsOf(c.fields["allowOrigins"], "*") }

// maxAge returns the seconds for which a browser may cache a preflight response. It is negative for an invalid value.
func (c cors) maxAge() int64 {
	value := c.preflight["maxAge"]
	if value == nil {
		return defaultMaxAge
	}
	seconds, err := strconv.ParseInt(fmt.Sprint(value), 10, 32)
	if err != nil {
		return -1
	}
	return seconds
}

// corsPolicyOf returns the corsPolicy that the chart's _policies.tpl renders for an API, or nil if the route must have
// none. The status of a paused API needs this policy, because the chart is not rendered during a pause.
func corsPolicyOf(cr *unstructured.Unstructured, s config.APISettings) map[string]any {
	c := readCORS(cr)
	if field, _ := c.fault(); field != "" || !s.CORS || s.Closes(oda.Read(cr)) {
		return nil
	}
	return map[string]any{
		"allowOrigins":     originMatches(c.origins()),
		"allowMethods":     itemsOf(c.preflight["allowMethods"], defaultMethods),
		"allowHeaders":     itemsOf(c.preflight["allowHeaders"], defaultHeaders),
		"maxAge":           fmt.Sprintf("%ds", cmp.Or(c.maxAge(), 1)),
		"allowCredentials": c.fields["allowCredentials"] == true,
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
