// SPDX-License-Identifier: Apache-2.0

package routing

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// lastMatches returns the matches of the last rule of a VirtualService, which is the own rule of an API.
func lastMatches(route *unstructured.Unstructured) (matches []map[string]any) {
	rules, _, _ := unstructured.NestedSlice(route.Object, "spec", "http")
	own, _ := rules[len(rules)-1].(map[string]any)
	items, _ := own["match"].([]any)
	for _, item := range items {
		fields, _ := item.(map[string]any)
		matches = append(matches, fields)
	}
	return matches
}

// hasPath reports whether a match names a path, whatever its further conditions are.
func hasPath(match map[string]any, path string) bool {
	uri, _, _ := unstructured.NestedStringMap(match, "uri")
	pattern := regexp.QuoteMeta(uri["prefix"]) + ".*"
	if uri["prefix"] == "" {
		pattern = regexp.QuoteMeta(uri["exact"]) + uri["regex"]
	}
	if match["ignoreUriCase"] == true {
		pattern = "(?i)" + pattern
	}
	return regexp.MustCompile("^(?:" + pattern + ")$").MatchString(path)
}

// namedRequests returns the cluster that each of some URLs must reach. The URLs are those of the exact and prefix
// matches without conditions. A URL is left out if two routes other than a/root name its path.
func (w World) namedRequests(routes objects) map[string]string {
	if w.probeHost == "" {
		return nil
	}
	others := maps.Clone(routes)
	delete(others, "a/root")
	wanted := map[string]string{}
	for _, route := range others {
		service := env.Field(route, ".spec.http[-1].route[0].destination.host")
		host := env.Field(route, ".spec.hosts[0]")
		if strings.HasPrefix(host, "*") {
			host = w.probeHost
		}
		for _, match := range lastMatches(route) {
			uri, _, _ := unstructured.NestedStringMap(match, "uri")
			path := uri["exact"] + uri["prefix"]
			if service != "" && path != "" && match["method"] == nil && routesWith(others, path) == 1 {
				wanted["https://"+host+path] = clusterName(serviceHost(route.GetNamespace(), service), "8080")
			}
		}
	}
	return wanted
}

// routesWith counts the routes that name a path.
func routesWith(routes objects, path string) (count int) {
	for _, route := range routes {
		if slices.ContainsFunc(lastMatches(route), func(match map[string]any) bool { return hasPath(match, path) }) {
			count++
		}
	}
	return count
}

// compareNamed counts the requests of [World.namedRequests] that arrive, and describes the others.
func (v view) compareNamed(wanted map[string]string, counts map[Outcome]int) (problems []string) {
	for _, address := range slices.Sorted(maps.Keys(wanted)) {
		if v.Answers[address] == wanted[address] {
			counts[Kept]++
			continue
		}
		problems = append(problems,
			fmt.Sprintf("WRONG: %s gets %s instead of %s", address, v.Answers[address], wanted[address]))
	}
	return problems
}
