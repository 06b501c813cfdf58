package routing

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// closedAnswer is what tools/istio/follow says of a request for a closed API.
const closedAnswer = "503 direct response"

// MaskedSuffix ends what tools/istio/follow says of a request for a masked path.
const MaskedSuffix = " path=/.not-published"

// isPrivate reports whether an API must be closed or internal. It reads only the spec and the world's settings.
func (w World) isPrivate(api *unstructured.Unstructured) bool {
	has := func(field string) bool {
		return !slices.Contains([]string{"", "false"}, env.Field(api, ".spec."+field))
	}
	switch {
	case slices.Contains([]string{"managementFunction", "securityFunction"}, env.Field(api, ".spec.segment")):
		return true
	case !has("segment") && slices.Contains([]string{"prometheus", "openmetrics"}, env.Field(api, ".spec.apiType")):
		return true
	case slices.Contains(w.settings, "UNSUPPORTEDPOLICIES=ignore"):
		return false
	case slices.Contains(w.settings, "UNSUPPORTEDPOLICIES=refuse") && has("rateLimit.enabled"):
		return true
	}
	return has("apiKeyVerification.enabled") || has("template")
}

// probe is a request for the path of a private API.
type probe struct{ url, path string }

// probesOf returns requests for the path of a private API, for each host and port that a world can serve.
func probesOf(api *unstructured.Unstructured) []probe {
	own := env.Field(api, ".spec.path")
	paths := append([]string{own, strings.TrimSuffix(own, "/") + "/items/1"}, spellingsOf(own)...)
	var probes []probe
	for _, host := range []string{balancerIP, "a.example.com", "b.example.com"} {
		for _, base := range []string{"http://" + host, "https://" + host, "https://" + host + ":9443"} {
			for _, path := range paths {
				probes = append(probes, probe{base + path, path})
			}
		}
	}
	return probes
}

// leaks describes the requests for the path of a private API that reach its Service. An open API may publish the same
// path or a longer one.
func (w World) leaks(v view, api *unstructured.Unstructured, all objects) (found string) {
	own := env.Field(api, ".spec.path")
	for _, p := range probesOf(api) {
		answer, _, _ := strings.Cut(v.Answers[p.url], " ")
		if answer != clusterOf(api) || strings.HasSuffix(v.Answers[p.url], MaskedSuffix) {
			continue
		}
		isLeak := true
		for _, other := range all {
			path := env.Field(other, ".spec.path")
			publishes := len(path) >= len(own) && strings.HasPrefix(p.path, path)
			publishes = publishes || (path+"/" == own && p.path == path)
			isLeak = isLeak && (w.isPrivate(other) || clusterOf(other) != answer || !publishes)
		}
		if isLeak {
			found += fmt.Sprintf("\n  %s gets: %s", p.url, answer)
		}
	}
	return found
}

// isMasked reports whether a request for the path of a private API gets a masked path.
func (v view) isMasked(api *unstructured.Unstructured) bool {
	return slices.ContainsFunc(probesOf(api), func(p probe) bool {
		return strings.HasSuffix(v.Answers[p.url], MaskedSuffix)
	})
}

func clusterOf(api *unstructured.Unstructured) string {
	host := serviceHost(api.GetNamespace(), env.Field(api, ".spec.implementation"))
	return clusterName(host, env.Field(api, ".spec.port"))
}

const (
	needsKey   = "apiKeyVerification: {enabled: true}"
	isInternal = "segment: securityFunction"
)

var (
	closed   = status{routed: "False PolicyNotEnforced", policies: "False", answer: closedAnswer}
	internal = status{routed: "False Internal"}
)

// privateAPIs has closed and internal APIs below older routes to their Service. The younger APIs of the last step are
// in the paths of internal APIs, and must get their requests.
func privateAPIs() Case {
	return Case{World{Name: "private", Steps: [][]string{
		append(services(), canvasGateway,
			api("a/a-root", "/", "one:8080"),
			api("a/a-shop", "/shop", "two:8080"),
			api("a/b-cart", "/shop/cart", "one:8080"),
			api("a/b-keys", "/shop/keys", "two:8080"),
			api("a/b-twin", "/twin", "one:8080"),
		), {
			api("a/b-keys", "/shop/keys", "two:8080", needsKey),
			api("a/c-twin", "/twin", "one:8080", needsKey),
			api("a/c-locked", "/locked", "one:8080", needsKey),
			api("a/c-roles", "/shop/roles", "two:8080", isInternal),
			api("a/c-cart", "/shop/cart/roles", "one:8080", isInternal),
			api("a/c-metrics", "/metrics", "one:8080", isInternal),
			api("a/c-foreign", "/sales/roles", "one:8080", isInternal),
		}, {
			api("a/d-public", "/shop/roles/public", "two:8080"),
			api("b/d-metrics", "/metrics/public", "one:8080"),
			api("b/d-roles", "/sales/roles", "one:8080"),
		},
	}}, map[string]status{
		"a/a-root": routed, "a/a-shop": routed, "a/b-cart": routed, "a/b-twin": routed,
		"a/b-keys": closed, "a/c-locked": closed, "a/c-twin": {routed: "False PathConflict"},
		"a/c-roles": internal, "a/c-cart": internal, "a/c-metrics": internal, "a/c-foreign": internal,
		"a/d-public": routed, "b/d-metrics": routed, "b/d-roles": routed,
	}}
}
