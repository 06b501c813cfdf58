//go:build slow

// Package exposedapi_test runs the helm-operator on ExposedAPIs, with the definitions that Istio and prometheus-operator publish.
package exposedapi_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// shared has all definitions: ours, those of the kinds of old, of Component, Istio and ServiceMonitor.
var shared = env.Share(func(t testing.TB) *env.Env { return serve(t, env.ExposedAPICRDs(t)...) })

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

// serve starts an API server with definitions.
func serve(t testing.TB, definitions ...string) *env.Env {
	return env.New(t, cluster.Options{AuditLog: true}, definitions...)
}

// canvas is a namespace of components with a helm-operator of its own. The test plays the load balancer and the implementations.
type canvas struct {
	*env.Env
	user     string
	operator *env.Program
}

// open prepares a namespace whose gateway has the address 203.0.113.10, and starts an operator with the rights that it says it needs.
func open(t *testing.T, e *env.Env, namespace string, variables ...string) *canvas {
	t.Helper()
	s := &canvas{Env: e.In(t, namespace), user: "operator-of-" + namespace}
	role, err := os.ReadFile(env.File(t, "cmd/helm-operator/testdata/role-exposedapi.yaml"))
	require.NoError(t, err)
	s.Apply(strings.Replace(string(role), "helm-operator-exposedapi", s.user, 1))
	s.Kubectl("create", "clusterrolebinding", s.user, "--clusterrole="+s.user, "--user="+s.user)
	s.Apply(fmt.Sprintf(`
apiVersion: v1
kind: Service
metadata: {name: istio-ingress}
spec: {type: LoadBalancer, selector: {istio: %s}, ports: [{name: http2, port: 80}, {name: https, port: 443}]}`, namespace))
	s.address(`{"ip":"203.0.113.10"}`)
	s.restart(variables...)
	return s
}

// restart replaces the operator by one with these variables.
func (s *canvas) restart(variables ...string) {
	s.Helper()
	s.stop()
	s.operator = s.Start(env.Command{Program: "helm-operator", Kubeconfig: s.KubeconfigFor(s.user, "system:authenticated"), Env: append([]string{"WATCH_NAMESPACE=" + s.Namespace}, variables...)})
}

func (s *canvas) stop() {
	s.Helper()
	if s.operator != nil {
		s.operator.Stop(syscall.SIGTERM)
	}
}

// without takes rights to a resource from the operator.
func (s *canvas) without(resource string, verbs ...string) {
	s.Helper()
	role := &rbacv1.ClusterRole{}
	require.NoError(s, s.Kube.Get(s.Context(), client.ObjectKey{Name: s.user}, role))
	for i, rule := range role.Rules {
		if slices.Contains(rule.Resources, resource) {
			role.Rules[i].Verbs = slices.DeleteFunc(rule.Verbs, func(verb string) bool { return slices.Contains(verbs, verb) })
		}
	}
	role.Rules = slices.DeleteFunc(role.Rules, func(rule rbacv1.PolicyRule) bool { return len(rule.Verbs) == 0 })
	require.NoError(s, s.Kube.Update(s.Context(), role))
}

// gateway makes the Gateway of ODA Canvas' chart.
func (s *canvas) gateway() {
	s.Helper()
	s.Apply(fmt.Sprintf(`
apiVersion: networking.istio.io/v1
kind: Gateway
metadata: {name: component-gateway}
spec:
  selector: {istio: %s}
  servers:
  - {port: {number: 80, name: http, protocol: HTTP}, hosts: ["*"], tls: {httpsRedirect: true}}
  - {port: {number: 443, name: https, protocol: HTTPS}, hosts: ["*"], tls: {mode: SIMPLE, credentialName: istio-ingress-cert}}`, s.Namespace))
}

// address gives the load balancer its addresses, as its controller does.
func (s *canvas) address(entries ...string) {
	s.Helper()
	s.PatchStatus("service/istio-ingress", `{"status":{"loadBalancer":{"ingress":[`+strings.Join(entries, ",")+`]}}}`)
}

// service makes the Service of an implementation.
func (s *canvas) service(name string) {
	s.Helper()
	s.Apply(fmt.Sprintf("{apiVersion: v1, kind: Service, metadata: {name: %s, labels: {name: %[1]s}}, spec: {selector: {app: %[1]s, tier: api}, ports: [{port: 8080}]}}", name))
}

// endpoints writes an EndpointSlice of the Service prodcatapi, as its controller does: one endpoint for each answer to "is it ready?".
func (s *canvas) endpoints(family string, ready ...string) {
	s.Helper()
	var list []string
	for i, answer := range ready {
		address := map[string]string{"IPv4": "10.0.0.%d", "IPv6": "fd00::%d"}[family]
		list = append(list, fmt.Sprintf(`{addresses: ["`+address+`"], conditions: {ready: %s}}`, i+1, answer))
	}
	s.Apply(fmt.Sprintf("{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: %s, labels: {kubernetes.io/service-name: prodcatapi}}, addressType: %s, endpoints: [%s]}",
		strings.ToLower(family), family, strings.Join(list, ", ")))
}

const url = ".status.apiStatus.url"

// api makes an ExposedAPI and waits until it has its URL.
func (s *canvas) api(name, path string, spec ...string) {
	s.Helper()
	s.Apply(env.ExposedAPI(name, path, spec...))
	s.Becomes("exposedapi/"+name, url, "https://203.0.113.10"+path)
}

// component makes a Component that owns APIs, and lists them as the operator of Components does.
func (s *canvas) component(list string, apis ...string) {
	s.Helper()
	s.Apply("{apiVersion: oda.tmforum.org/v1, kind: Component, metadata: {name: ctk}, spec: {}}")
	var entries []string
	for _, api := range apis {
		s.Patch("exposedapi/"+api, fmt.Sprintf(`{"metadata":{"ownerReferences":[{"apiVersion":"oda.tmforum.org/v1","kind":"Component","name":"ctk","uid":%q}]}}`,
			s.Field("component/ctk", ".metadata.uid")))
		entries = append(entries, fmt.Sprintf(`{"name":%q,"uid":%q}`, api, s.Field("exposedapi/"+api, ".metadata.uid")))
	}
	s.Patch("component/ctk", fmt.Sprintf(`{"status":{%q:[%s]}}`, list, strings.Join(entries, ",")))
}

// writes waits until the operator is idle, and returns how often it has written the status of APIs whose name begins like this.
func (s *canvas) writes(since int64, name string) int {
	s.Helper()
	s.Idle(s.user)
	count := 0
	for _, request := range s.Requests(s.user, since) {
		if request.Verb == "patch" && request.ResponseStatus.Code == 200 && strings.Contains(request.RequestURI, "/exposedapis/"+name) {
			count++
		}
	}
	return count
}
