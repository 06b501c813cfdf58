package main

import (
	"fmt"
	"math"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strings"

	cluster "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	listener "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	route "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	cors "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/cors/v3"
	matcher "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
)

// follow takes the steps that Envoy documents: the listener of the port, the filter chain of the server name, the most
// specific virtual host, the first matching route, and the route's cluster.
func (g gateway) follow(address string, at arrival, origins []string) (string, error) {
	request, err := url.Parse(address)
	if err != nil {
		return "", err
	}
	chain := g.filterChain(at, request.Hostname())
	if chain == nil {
		return "no listener for this port, protocol and server name", nil
	}
	host := closest(g.virtualHosts(routeName(chain)), request.Hostname(), (*route.VirtualHost).GetDomains)
	if host.GetRequireTls() != route.VirtualHost_NONE && !at.TLS {
		return "301 redirect to HTTPS", nil
	}
	i := slices.IndexFunc(host.GetRoutes(), func(r *route.Route) bool { return matches(r.GetMatch(), request) })
	if i < 0 {
		return "404 no route", nil
	}
	chosen := host.GetRoutes()[i]
	if response := chosen.GetDirectResponse(); response != nil {
		return fmt.Sprintf("%d direct response", response.GetStatus()), nil
	}
	name := chosen.GetRoute().GetCluster()
	if !slices.ContainsFunc(g.clusters, func(c *cluster.Cluster) bool { return c.GetName() == name }) {
		return "503 no cluster " + name, nil
	}
	policy, err := describeCORS(chosen, origins)
	if path := rewritten(chosen, request.EscapedPath()); path != request.EscapedPath() {
		return name + policy + " path=" + path, err
	}
	return name + policy, err
}

// rewritten returns the path that the cluster gets. As Envoy documents, the expression sees the path without the query,
// may match anywhere, and each of its matches is replaced.
func rewritten(r *route.Route, path string) string {
	if prefix := r.GetRoute().GetPrefixRewrite(); prefix != "" {
		return prefix + strings.TrimPrefix(path, r.GetMatch().GetPrefix()+r.GetMatch().GetPath())
	}
	rewrite := r.GetRoute().GetRegexRewrite()
	if rewrite == nil {
		return path
	}
	substitution := groupReference.ReplaceAllString(strings.ReplaceAll(rewrite.GetSubstitution(), "$", "$$"), "$${$1}")
	return regexp.MustCompile(rewrite.GetPattern().GetRegex()).ReplaceAllString(path, substitution)
}

// groupReference finds RE2's references to groups, such as \1, which Go writes as ${1}.
var groupReference = regexp.MustCompile(`\\([0-9])`)

func (g gateway) filterChain(at arrival, serverName string) *listener.FilterChain {
	if !at.TLS || net.ParseIP(serverName) != nil {
		serverName = "" // clients send a server name only with TLS, and never an IP address
	}
	for _, l := range g.listeners {
		if l.GetAddress().GetSocketAddress().GetPortValue() != at.Port {
			continue
		}
		chain := closest(l.GetFilterChains(), serverName, func(c *listener.FilterChain) []string {
			if names := c.GetFilterChainMatch().GetServerNames(); len(names) > 0 {
				return names
			}
			return []string{"*"}
		})
		if (chain.GetTransportSocket() != nil) == at.TLS {
			return chain
		}
	}
	return nil
}

func (g gateway) virtualHosts(name string) []*route.VirtualHost {
	for _, configuration := range g.routes {
		if configuration.GetName() == name {
			return configuration.GetVirtualHosts()
		}
	}
	return nil
}

func (g gateway) destinations() []string {
	var names []string
	for _, configuration := range g.routes {
		for _, host := range configuration.GetVirtualHosts() {
			for _, r := range host.GetRoutes() {
				names = append(names, r.GetRoute().GetCluster())
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// closest returns the candidate that names the host, or else the candidate with the longest matching wildcard.
func closest[T any](candidates []*T, host string, patterns func(*T) []string) *T {
	var best *T
	bestRank := 0
	for _, candidate := range candidates {
		for _, pattern := range patterns(candidate) {
			if rank := rankOf(strings.ToLower(pattern), strings.ToLower(host)); rank > bestRank {
				best, bestRank = candidate, rank
			}
		}
	}
	return best
}

func rankOf(pattern, host string) int {
	if pattern == host {
		return math.MaxInt
	}
	if suffix, wildcard := strings.CutPrefix(pattern, "*"); wildcard && strings.HasSuffix(host, suffix) {
		return len(pattern)
	}
	return 0
}

// matches reports whether a route takes a GET request that has no query and no special headers.
func matches(m *route.RouteMatch, request *url.URL) bool {
	path := request.EscapedPath() // Istio's default normalisation keeps %2F.
	headers := map[string]string{":method": "GET", ":authority": request.Host, ":path": request.RequestURI()}
	for _, header := range m.GetHeaders() {
		value, present := headers[header.GetName()]
		if matched := present && matchesText(header.GetStringMatch(), value); matched == header.GetInvertMatch() {
			return false
		}
	}
	fold := strings.Clone
	if sensitive := m.GetCaseSensitive(); sensitive != nil && !sensitive.GetValue() {
		fold = strings.ToLower
	}
	switch {
	case len(m.GetQueryParameters()) > 0:
		return false
	case m.GetSafeRegex() != nil:
		return matchesRegex(m.GetSafeRegex(), path) // Envoy ignores case_sensitive for a regular expression
	case m.GetPath() != "":
		return fold(path) == fold(m.GetPath())
	case m.GetPathSeparatedPrefix() != "":
		return strings.HasPrefix(fold(path)+"/", fold(m.GetPathSeparatedPrefix())+"/")
	}
	return strings.HasPrefix(fold(path), fold(m.GetPrefix()))
}

// matchesText knows the three kinds of matches that Istio has.
func matchesText(m *matcher.StringMatcher, text string) bool {
	switch {
	case m.GetSafeRegex() != nil:
		return matchesRegex(m.GetSafeRegex(), text)
	case m.GetPrefix() != "":
		return strings.HasPrefix(text, m.GetPrefix())
	}
	return text == m.GetExact()
}

// matchesRegex matches the whole text. Envoy and Go both use the syntax of RE2, and istiod has validated it.
func matchesRegex(m *matcher.RegexMatcher, text string) bool {
	return regexp.MustCompile("^(?:" + m.GetRegex() + ")$").MatchString(text)
}

// describeCORS returns the effect of a route's CORS policy. The result is empty if the route has no policy.
func describeCORS(r *route.Route, origins []string) (string, error) {
	packed, policy := r.GetTypedPerFilterConfig()["envoy.filters.http.cors"], &cors.CorsPolicy{}
	if packed == nil {
		return "", nil
	}
	if err := packed.UnmarshalTo(policy); err != nil {
		return "", fmt.Errorf("decode the CORS policy: %w", err)
	}
	allowed := slices.DeleteFunc(slices.Clone(origins), func(origin string) bool {
		return !slices.ContainsFunc(policy.GetAllowOriginStringMatch(), func(m *matcher.StringMatcher) bool {
			return matchesText(m, origin)
		})
	})
	return fmt.Sprintf(" origins=%s methods=%s maxAge=%s credentials=%t",
		allowed, policy.GetAllowMethods(), policy.GetMaxAge(), policy.GetAllowCredentials().GetValue()), nil
}
