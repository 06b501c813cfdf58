package routing

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Outcome says how the condition Routed of an API compares with istiod's configuration.
type Outcome string

// The outcomes of an API.
const (
	Arrives     Outcome = "True, and the requests arrive"
	Fails       Outcome = "False, and the requests do not arrive"
	Refused     Outcome = "refused on purpose"
	Unevaluated Outcome = "Unknown, and the requests do not arrive"
	Unverified  Outcome = "Unknown, and the requests arrive"
	Private     Outcome = "closed or internal, and no request reaches the Service"
	WrongOpen   Outcome = "WRONG: closed or internal, but requests reach the Service"
	WrongTrue   Outcome = "WRONG: True, but the requests do not arrive"
	WrongFalse  Outcome = "WRONG: False, but the requests arrive"
)

// These outcomes are counted in addition, and only in the worlds of masks.go.
const (
	Masked Outcome = "closed or internal, and a request is masked"
	Kept   Outcome = "a request for an exact or prefix match reaches that match's Service"
)

// privateService is a Service that no API and no VirtualService names. Only Services of type ExternalName lead to it.
const privateService = "private"

// outcome compares a condition, as [env.Condition] prints it, with what happens to the requests. An API that the
// operator refuses has no URL.
func outcome(routed string, hasURL, arrives bool) Outcome {
	switch {
	case strings.HasPrefix(routed, "True") && arrives:
		return Arrives
	case strings.HasPrefix(routed, "True"):
		return WrongTrue
	case strings.HasPrefix(routed, "Unknown") && arrives:
		return Unverified
	case strings.HasPrefix(routed, "Unknown"):
		return Unevaluated
	case !hasURL:
		return Refused
	case arrives:
		return WrongFalse
	}
	return Fails
}

// Judge waits for the operator and istiod, and counts the outcomes of the scene's APIs. A wrong outcome fails the test.
func (i Istiod) Judge(s *Scene) map[Outcome]int {
	s.Helper()
	for previous := ""; ; {
		apis, routes := s.settled()
		i.catchUp(s)
		counts, problems := i.compare(s, apis, routes)
		if len(problems) == 0 {
			return counts
		}
		// On a busy machine a working operator can look idle. So a problem counts only if nothing changes any more.
		state := fmt.Sprint(problems, describe(routes))
		if state == previous {
			s.Errorf("settings: %s\n%s\n\nVirtualServices:\n%s\nApplied manifests:\n%s", s.world.settings,
				strings.Join(problems, "\n"), describe(routes), strings.Join(s.history, "---\n"))
			return counts
		}
		previous = state
	}
}

// settled waits until the operator and the garbage collector have finished, and returns the APIs and VirtualServices.
func (s *Scene) settled() (apis, routes map[string]*unstructured.Unstructured) {
	s.Helper()
	kind := schema.FromAPIVersionAndKind(istioV1, "VirtualService")
	exists := map[types.UID]bool{}
	for _, api := range s.reported() {
		exists[api.GetUID()] = true
	}
	s.Until("the VirtualServices of deleted APIs are gone", func() error {
		for name, route := range s.list(kind) {
			if owner := metav1.GetControllerOf(route); owner != nil && !exists[owner.UID] {
				return fmt.Errorf("%s still exists", name)
			}
		}
		return nil
	})
	s.Idle(s.user())
	return s.reported(), s.list(kind)
}

func (i Istiod) compare(s *Scene, apis, routes objects) (map[Outcome]int, []string) {
	s.Helper()
	named, counts := s.world.namedRequests(routes), map[Outcome]int{}
	v := i.follow(s, s.expand("$gw"), s.arrivals(apis, slices.Collect(maps.Keys(named))))
	problems := v.compareNamed(named, counts)
	for _, name := range slices.Sorted(maps.Keys(apis)) {
		api := apis[name]
		routed, promise := env.Condition(api, "Routed"), s.promise(api)
		arrives, details := v.arrive(requestsOf(api, apis), promise)
		result := outcome(routed, urlOf(api) != "", arrives)
		if s.world.isPrivate(api) && result != WrongTrue {
			result = Private
			if details = s.world.leaks(v, api, apis); details != "" {
				result = WrongOpen
			}
			if s.world.probeHost != "" && v.isMasked(api) {
				counts[Masked]++
			}
		}
		if counts[result]++; slices.Contains([]Outcome{WrongTrue, WrongFalse, WrongOpen}, result) {
			problems = append(problems,
				fmt.Sprintf("%s: %s\n  Routed: %s\n  the API asks for: %s%s", name, result, routed, promise, details))
		}
	}
	for _, cluster := range v.Destinations {
		if strings.Contains(cluster, "|"+privateService+".") {
			problems = append(problems, "WRONG: the gateway publishes "+cluster)
		}
	}
	return counts, problems
}

// arrivals returns those requests for the APIs and for further URLs that reach the gateway's pod.
func (s *Scene) arrivals(apis objects, urls []string) map[string]arrival {
	for _, api := range apis {
		urls = append(urls, requestsOf(api, apis)...)
		if s.world.isPrivate(api) {
			for _, p := range probesOf(api) {
				urls = append(urls, p.url)
			}
		}
	}
	requests := map[string]arrival{}
	for _, request := range urls {
		if at, accepted := s.world.atPod(request); accepted {
			requests[request] = at
		}
	}
	return requests
}

// Answer returns what a request for a path gets on the host of the API a/root, in a judged scene.
func (i Istiod) Answer(s *Scene, path string) string {
	s.Helper()
	address := strings.TrimSuffix(urlOf(s.reported()["a/root"]), "/") + path
	return i.follow(s, s.expand("$gw"), s.arrivals(nil, []string{address})).Answers[address]
}

// arrive reports whether all requests get what was promised. The details say what each request gets.
func (v view) arrive(requests []string, promise string) (all bool, details string) {
	all = true
	for _, request := range requests {
		answer := cmp.Or(v.Answers[request], "no connection through the load balancer")
		all = all && answer == promise
		details += fmt.Sprintf("\n  %s gets: %s", request, answer)
	}
	return all, details
}

// describe prints VirtualServices with their creation times, by which Istio orders them.
func describe(routes map[string]*unstructured.Unstructured) string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(routes)) {
		fmt.Fprintln(&text, name, env.Field(routes[name], "{.metadata.creationTimestamp} {.spec}"))
	}
	return text.String()
}
