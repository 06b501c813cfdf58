package routing

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// World is a gateway with a load balancer, two tenant namespaces, and an operator that watches only these.
type World struct {
	// Name is the prefix of the namespaces.
	Name string
	// Steps are the manifests that are applied together. The operator starts after the first step.
	Steps [][]string

	// settings are the operator's variables, without the prefix APIOPERATORISTIO_.
	settings []string
	// ports are the ports of the Service in front of the gateway. The default is standardPorts.
	ports []corev1.ServicePort
	// endsTLS maps each port on which the load balancer ends TLS to a port of that Service.
	endsTLS map[int32]int32
	// tenantPort, unless it is 0, is the port of a tenant's younger load balancer that selects the gateway's pod. The
	// gateway's own Service then has the type ClusterIP.
	tenantPort int32
	// localGateway puts the Gateway into namespace a, where the operator looks for it by default.
	localGateway bool
	// probeHost, unless it is empty, is a host that reaches all routes with a wildcard. Each exact or prefix match must
	// then get its requests.
	probeHost string
}

// These addresses are reserved for documentation. Nothing connects to them.
const (
	balancerIP = "203.0.113.10"
	podIP      = "198.51.100.10"
)

var standardPorts = []corev1.ServicePort{port("http2", 80, 8080), port("https", 443, 8443)}

// containerPorts are the named ports of the gateway's pod.
var containerPorts = map[string]int32{"http": 8080, "https": 8443}

func port(name string, number, target int32) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: number, TargetPort: intstr.FromInt32(target)}
}

// Scene is a World in a cluster.
type Scene struct {
	*env.Env
	world    World
	apiKinds []schema.GroupVersionKind
	// history has the manifests that were applied, for the message of a failure.
	history []string
	// marks counts the calls of catchUp.
	marks    int
	operator *env.Program
}

// Start creates the world's namespaces and gateway pod, applies the first step, and starts the operator.
func (w World) Start(t *testing.T, e *env.Env) *Scene {
	t.Helper()
	s := w.prepare(t, e)
	s.startOperator(t)
	return s
}

// StartRelease is like [World.Start] for a release, whose folder has its helm-operator in bin. It changes the
// environment, so the test cannot be parallel.
func (w World) StartRelease(t *testing.T, e *env.Env, source string) *Scene {
	t.Helper()
	s := w.prepare(t, e)
	defer t.Setenv("DATAPOWER_BIN", env.NeedPrograms(t))
	t.Setenv("DATAPOWER_BIN", filepath.Join(source, "bin"))
	s.startOperator(t, "--watches-file="+filepath.Join(source, "watches.yaml"))
	return s
}

// Upgrade lets the release finish its work, and then replaces it with this version.
func (s *Scene) Upgrade(t *testing.T) {
	t.Helper()
	s.settled()
	s.operator.Stop(syscall.SIGTERM)
	s.startOperator(t)
}

func (w World) prepare(t *testing.T, e *env.Env) *Scene {
	t.Helper()
	if w.ports == nil {
		w.ports = standardPorts
	}
	s := &Scene{Env: e.With(t), world: w}
	for _, name := range s.watched() {
		s.create("{apiVersion: v1, kind: Namespace, metadata: {name: " + name + "}}")
	}
	s.createGatewayPod()
	s.Step(w.Steps[0])

	role, err := os.ReadFile(env.File(t, "cmd/helm-operator/testdata/role-exposedapi.yaml"))
	require.NoError(t, err)
	s.create(strings.Replace(string(role), "helm-operator-exposedapi", s.user(), 1))
	s.create(fmt.Sprintf(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: %s},
		roleRef: {kind: ClusterRole, name: %[1]s}, subjects: [{kind: User, name: %[1]s}]}`, s.user()))
	return s
}

func (s *Scene) watched() []string {
	return slices.Compact([]string{s.expand("$gw"), s.expand("$a"), s.expand("$b")})
}

func (s *Scene) startOperator(t *testing.T, args ...string) {
	t.Helper()
	variables := []string{"WATCH_NAMESPACE=" + strings.Join(s.watched(), ",")}
	if !s.world.localGateway {
		variables = append(variables, s.expand("APIOPERATORISTIO_COMPONENTGATEWAY=$gateway"))
	}
	for _, setting := range s.world.settings {
		variables = append(variables, "APIOPERATORISTIO_"+setting)
	}
	kubeconfig := s.KubeconfigFor(s.user(), "system:authenticated")
	command := env.Command{Program: "helm-operator", Kubeconfig: kubeconfig, Args: args, Env: variables}
	s.operator = env.StartProgram(t, command)
}

func (s *Scene) user() string { return "operator-of-world-" + s.world.Name }

// expand replaces the placeholders of a manifest.
func (s *Scene) expand(text string) string {
	name, gw := s.world.Name, s.world.Name+"-gw"
	if s.world.localGateway {
		gw = name + "-a"
	}
	return strings.NewReplacer("$gateway", gw+"/component-gateway", "$gw", gw,
		"$a", name+"-a", "$b", name+"-b", "$marker", name+"-marker").Replace(text)
}

// createGatewayPod creates the gateway's pod and Service, and writes their status as a node and a load balancer do.
func (s *Scene) createGatewayPod() {
	ports, err := json.Marshal(s.world.ports)
	require.NoError(s, err)
	const metadata = "metadata: {namespace: $gw, name: ingress, labels: {gateway: $gw, istio: ingressgateway}}"
	s.create("{apiVersion: v1, kind: ServiceAccount, metadata: {namespace: $gw, name: ingress}}")
	s.create(fmt.Sprintf(`{apiVersion: v1, kind: Pod, %s, spec: {serviceAccountName: ingress, containers: [
		{name: proxy, image: none, ports: [{name: http, containerPort: %d}, {name: https, containerPort: %d}]}]}}`,
		metadata, containerPorts["http"], containerPorts["https"]))
	s.At(s.expand("$gw")).PatchStatus("pod/ingress", `{"status":{"phase":"Running","podIP":"`+podIP+`",`+
		`"podIPs":[{"ip":"`+podIP+`"}],"conditions":[{"type":"Ready","status":"True"}]}}`)
	if s.world.tenantPort == 0 {
		s.createLoadBalancer("$gw", string(ports))
		return
	}
	s.create("{apiVersion: v1, kind: Service, " + metadata + ", spec: {selector: {gateway: $gw}, ports: " +
		string(ports) + "}}")
	// Of two Services of the same second, the operator prefers the namespace that comes first in the alphabet.
	time.Sleep(time.Second)
	s.createLoadBalancer("$b", fmt.Sprintf("[{port: %d, targetPort: 9999}]", s.world.tenantPort))
}

// createLoadBalancer creates a Service with an address that has the selector of the gateway's pod.
func (s *Scene) createLoadBalancer(namespace, ports string) {
	s.create(fmt.Sprintf(`{apiVersion: v1, kind: Service,
		metadata: {namespace: %s, name: ingress, labels: {gateway: $gw, istio: ingressgateway}},
		spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, selector: {gateway: $gw}, ports: %s}}`,
		namespace, ports))
	s.At(s.expand(namespace)).PatchStatus("service/ingress",
		`{"status":{"loadBalancer":{"ingress":[{"ip":"`+balancerIP+`"}]}}}`)
}

func (s *Scene) parse(manifest string) *unstructured.Unstructured {
	return env.Objects(s, s.expand(strings.ReplaceAll(manifest, "\t", " ")))[0]
}

func (s *Scene) create(manifest string) {
	s.Helper()
	require.NoError(s, s.Kube.Create(s.Context(), s.parse(manifest)), manifest)
}

// Step applies manifests, and does not wait for the operator.
func (s *Scene) Step(manifests []string) {
	s.Helper()
	for _, manifest := range manifests {
		object := s.parse(manifest)
		kind := object.GroupVersionKind()
		if kind.Group == "oda.tmforum.org" && !slices.Contains(s.apiKinds, kind) {
			s.apiKinds = append(s.apiKinds, kind)
		}
		require.NoError(s, s.put(object), manifest)
		s.history = append(s.history, s.expand(manifest))
	}
}

// put creates an object or replaces its spec. It deletes the object if the manifest has no spec.
func (s *Scene) put(object *unstructured.Unstructured) error {
	spec := object.Object["spec"]
	if spec == nil {
		return client.IgnoreNotFound(s.Kube.Delete(s.Context(), object))
	}
	if err := s.Kube.Create(s.Context(), object); !apierrors.IsAlreadyExists(err) {
		return err
	}
	patch, err := json.Marshal([]any{map[string]any{"op": "replace", "path": "/spec", "value": spec}})
	if err != nil {
		return err
	}
	return s.Kube.Patch(s.Context(), object, client.RawPatch(types.JSONPatchType, patch))
}

// list returns the objects of some kinds in the tenant namespaces by "a/name" or "b/name".
func (s *Scene) list(kinds ...schema.GroupVersionKind) map[string]*unstructured.Unstructured {
	s.Helper()
	found := map[string]*unstructured.Unstructured{}
	for _, kind := range kinds {
		for _, tenant := range []string{"a", "b"} {
			list := &unstructured.UnstructuredList{}
			list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
			require.NoError(s, s.Kube.List(s.Context(), list, client.InNamespace(s.expand("$"+tenant))))
			for _, item := range list.Items {
				key := tenant + "/" + item.GetName()
				found[key] = cmp.Or(found[key], &item) // several versions may serve one object
			}
		}
	}
	return found
}

// reported waits until the condition Routed of every API describes the API's current spec, and returns the APIs.
func (s *Scene) reported() (apis map[string]*unstructured.Unstructured) {
	s.Helper()
	s.Until("the operator reports on every API", func() error {
		apis = s.list(s.apiKinds...)
		for name, api := range apis {
			if env.Condition(api, "Routed") == "" {
				return fmt.Errorf("%s has no current condition Routed", name)
			}
		}
		return nil
	})
	return apis
}

func urlOf(api *unstructured.Unstructured) string { return env.Field(api, ".status.apiStatus.url") }
