package routing

import (
	"cmp"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// origins are the sites that are tried against each CORS policy.
var origins = []string{"https://shop.example.com", "https://admin.example.com", "https://other.example.org"}

// requestsOf returns the URLs that must reach an API: the URL of the status, and a URL below it.
func requestsOf(api *unstructured.Unstructured, all map[string]*unstructured.Unstructured) []string {
	address, withSlash := urlOf(api), env.Field(api, ".spec.path")+"/"
	for _, other := range all {
		if other.GetNamespace() == api.GetNamespace() && env.Field(other, ".spec.path") == withSlash {
			return []string{address} // a tenant may give /v4 to one API, and everything below /v4/ to another
		}
	}
	return []string{address, strings.TrimSuffix(address, "/") + "/items/1"}
}

// arrival is the connection from the load balancer to the gateway's pod.
type arrival struct {
	Port int32
	TLS  bool
}

// atPod returns how the request for a URL arrives at the gateway's pod. It returns false if the load balancer does not
// accept the request. Every host name is assumed to resolve to the load balancer.
func (w World) atPod(address string) (arrival, bool) {
	u, err := url.Parse(address)
	if err != nil || strings.HasSuffix(u.Host, ":") {
		return arrival{}, false
	}
	number, err := strconv.ParseInt(cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme]), 10, 32)
	if err != nil {
		return arrival{}, false
	}
	servicePort := int32(number)
	if w.endsTLS != nil {
		if servicePort = w.endsTLS[servicePort]; u.Scheme != "https" {
			return arrival{}, false
		}
		u.Scheme = "http"
	}
	for _, p := range w.ports {
		if p.Port == servicePort {
			return arrival{cmp.Or(p.TargetPort.IntVal, containerPorts[p.TargetPort.StrVal]), u.Scheme == "https"}, true
		}
	}
	return arrival{}, false
}

// promise returns the cluster and CORS policy that an API asks for, in the form of tools/istio/follow. The defaults
// are those of the API's reference.
func (s *Scene) promise(api *unstructured.Unstructured) string {
	field := func(name, fallback string) string {
		return strings.ReplaceAll(cmp.Or(env.Field(api, ".spec."+name), fallback), " ", "")
	}
	namespace, service := api.GetNamespace(), field("implementation", "")
	host := serviceHost(namespace, service)
	if slices.Contains(s.world.settings, "ALLOWEXTERNALNAME=true") {
		host = cmp.Or(s.At(namespace).Field("service/"+service, ".spec.externalName"), host)
	}
	cluster := clusterName(host, field("port", ""))
	if slices.Contains(s.world.settings, "CORS=false") || field("CORS.enabled", "") != "true" {
		return cluster
	}
	if strings.Contains(env.Condition(api, "PoliciesEnforced"), "no CORS policy") {
		return cluster
	}
	patterns := strings.Split(field("CORS.allowOrigins", "*"), ",")
	allowed := slices.DeleteFunc(slices.Clone(origins), func(origin string) bool {
		return !slices.ContainsFunc(patterns, func(pattern string) bool {
			matched, _ := path.Match(pattern, origin)
			return matched || pattern == "*"
		})
	})
	maxAge := field("CORS.handlePreflightRequests.maxAge", "1800")
	if maxAge == "0" && strings.Contains(env.Condition(api, "PoliciesEnforced"), "maxAge") {
		maxAge = "1" // Istio accepts nothing shorter
	}
	return fmt.Sprintf("%s origins=%s methods=%s maxAge=%s credentials=%s", cluster, allowed,
		field("CORS.handlePreflightRequests.allowMethods", "GET,POST,HEAD,OPTIONS"),
		maxAge, field("CORS.allowCredentials", "false"))
}
