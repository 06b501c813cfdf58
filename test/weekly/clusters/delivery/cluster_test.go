//go:build slow

// Package delivery_test installs the manifests and the chart of config/ on a real API server. The programs run with
// the rights that the manifests give, and with no others. Each test starts its own cluster.
package delivery_test

import (
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/manifests"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
)

const system = manifests.Namespace

const account = "system:serviceaccount:" + system + ":datapower-operator"

func newCluster(t *testing.T) *env.Env {
	t.Helper()
	e := env.New(t, cluster.Options{Nodes: 2, AuditLog: true, APIServerArgs: []string{"--enable-admission-plugins=OwnerReferencesPermissionEnforcement"}}) // as in OpenShift
	e.Kubectl("apply", "--server-side", "--force-conflicts", "-k", env.File(t, "config/crd"))
	for _, namespace := range []string{system, "team-a", "team-b"} {
		e.In(t, namespace)
	}
	return e
}

// deploy applies manifests and starts the programs. The namespace enforces the restricted Pod Security Standard.
func deploy(t *testing.T, e *env.Env, all []*unstructured.Unstructured, watched string) {
	t.Helper()
	said, err := e.TryApply(strings.Join(manifests.Lines(t, all), "\n---\n"),
		"--server-side", "--force-conflicts", "--validate=strict", "--warnings-as-errors")
	require.NoError(t, err, "%s: warnings are of the Pod Security Standards, or of what is deprecated", said)
	start(t, e, watched)
}

// start waits until the Deployment's pods run on the simulated nodes, and starts the programs, which simulated nodes do not, with the rights
// of the operator's ServiceAccount. They end with the test.
func start(t *testing.T, e *env.Env, watched string) {
	t.Helper()
	s := e.In(t, system)
	s.Kubectl("rollout", "status", "deployment/datapower-operator", "--timeout=3m")
	pod := s.Kubectl("get", "pods", "--selector=app.kubernetes.io/name=datapower-operator", "--output=jsonpath={.items[0].metadata.name}")
	for _, program := range []string{"helm-operator", "sidecar"} {
		args := []string{"--leader-elect=true", "--metrics-bind-address=127.0.0.1:0"}
		if program == "sidecar" {
			args = append(args, "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0", "--conversion=both",
				"--must-gather-bind-address=127.0.0.1:0", "--must-gather-folder="+t.TempDir())
		}
		running := s.Start(env.Command{
			Program: program, Args: args, Kubeconfig: e.KubeconfigFor(account, "system:serviceaccounts", "system:authenticated"),
			Env: []string{
				"CHART_VALUES_CONFIGMAP=datapower-operator-chart-values",
				"POD_NAMESPACE=" + system, "POD_NAME=" + pod, "WATCH_NAMESPACE=" + watched, "NAMESPACED_NAME=" + system + ".datapower-operator",
			},
		})
		t.Cleanup(func() {
			assert.Zero(t, running.Stop(syscall.SIGTERM), "%s ends in peace", program)
			assert.Empty(t, s.Field("lease/datapower-"+program, ".spec.holderIdentity"), "and gives its Lease back")
			assert.NotContains(t, running.Log(0), "PRIVATE KEY")
		})
	}
}

// needed is the right that a request needs.
func needed(r env.Request) manifests.Right {
	resource := r.ObjectRef.Resource
	if r.ObjectRef.Subresource != "" {
		resource += "/" + r.ObjectRef.Subresource
	}
	return manifests.Right{Group: r.ObjectRef.APIGroup, Resource: resource, Verb: r.Verb}
}

// refused are the requests that the API server refused for want of a right.
func refused(e *env.Env) []string {
	var out []string
	for _, r := range e.Audit(account, 0) {
		early := strings.Contains(r.ResponseStatus.Message, "cannot find RESTMapping") // no right would have prevented that
		if r.ResponseStatus.Code == http.StatusForbidden && !early {
			out = append(out, needed(r).String()+": "+r.RequestURI)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// serves makes a service, waits until it runs, changes it, collects an archive for support, and deletes it.
func serves(s *env.Env) {
	s.Helper()
	s.Until("the webhooks let the service pass once they serve", func() error {
		_, err := s.TryApply(env.Service("gateway", "replicas: 2", "storage: [{type: persistent, path: /data, size: 1Gi, deleteClaim: true}]"))
		return err
	})
	s.Becomes("dp/gateway", ".status.phase", "Running")
	s.Patch("dp/gateway", `{"spec":{"podAutoScaling":{"method":"HPA","hpa":{"minReplicas":2,"maxReplicas":3}}}}`)
	s.There("hpa/gateway")
	for _, claim := range []string{"pvc/storage-data-gateway-0", "pvc/storage-data-gateway-1"} {
		s.Becomes(claim, ".metadata.ownerReferences[*].name", "gateway")
	}
	s.Apply(env.Manifest("datapower.ibm.com/v1beta1", "DataPowerMustGatherManager", "watch", "{serviceName: gateway, onEvents: [PodEvent:Restart]}"))
	s.Restart("gateway-0")
	s.Says("dpmg/"+s.Changes("dpmgm/watch", ".status.created[0].name", ""), "Collected", "True")
	s.Delete("dp/gateway")
	s.Gone("dp/gateway", "statefulset/gateway")
}

// repairs loses the conversion webhook's objects, which the operator makes again, and has an old version stored, which it ends.
func repairs(s *env.Env) {
	s.Helper()
	for _, object := range []string{
		"deployment/" + install.ConversionName, "service/" + install.ConversionName, "secret/" + install.ConversionSecret,
		"serviceaccount/" + install.AccountName, "clusterrolebinding/" + install.AccountName,
	} {
		uid := string(s.There(object).GetUID())
		s.Delete(object)
		s.Changes(object, ".metadata.uid", uid)
	}
	s.PatchStatus("crd/"+install.CRDName, `{"status":{"storedVersions":["v1beta1","v1beta3"]}}`)
	s.Becomes("crd/"+install.CRDName, ".status.storedVersions[*]", "v1beta3")
}

// allowsRoot makes a gateway that runs as root on OpenShift, and one again that does not. RBAC lets the operator pass on only what it may do.
func allowsRoot(s *env.Env) {
	s.Helper()
	s.BecomeOpenShift(env.File(s))
	s.Kubectl("apply", "-f", env.File(s, "config/openshift/datapower-root.yaml"))
	s.Kubectl("create", "rolebinding", "operator-root", "--clusterrole=datapower-root", "--serviceaccount="+system+":datapower-operator")
	s.Apply(env.Service("gateway", "runAsRoot: true"))
	s.There("rolebinding/gateway-datapower") // its account may use the constraints
	s.Patch("dp/gateway", `{"spec":{"runAsRoot":false}}`)
	s.Gone("rolebinding/gateway-datapower") // and no longer than it has to
}

func TestTheManifestsOnARealAPIServer(t *testing.T) {
	e := newCluster(t)
	for _, overlay := range manifests.Overlays {
		e.Kubectl("apply", "--server-side", "--dry-run=server", "--validate=strict", "--force-conflicts", "-k", env.File(t, "config", overlay))
	}
	all := manifests.Built(t, "default")
	deploy(t, e, all, "")
	// The next version of the operator becomes an owner of what the last one installed. An API server that enforces the rights for owner
	// references, as OpenShift's does, wants more rights for that than for other updates.
	const configuration, owner = "mutatingwebhookconfiguration/" + system + ".datapowerservices.defaulter.datapower.ibm.com", ".metadata.ownerReferences[*].name"
	e.Changes(configuration, owner, "")
	e.Patch(configuration, `{"metadata":{"ownerReferences":null}}`)
	e.Changes(configuration, owner, "")
	e.At(system).Kubectl("create", "configmap", "datapower-operator-chart-values")
	e.At(system).There("configmap/datapower-operator-chart-values-accepted")
	serves(e.In(t, "team-a"))
	repairs(e.In(t, system))
	allowsRoot(e.In(t, "team-b"))
	assert.Empty(t, refused(e), "the manifests give every right that is used")
	assert.Empty(t, unused(t, e, all), "rights that nothing used: take them away, or say in reserved when they are")
}

// unused are rights that the manifests give and that were not used. Not each happens in a short run: reserved says why.
func unused(t *testing.T, e *env.Env, all []*unstructured.Unstructured) []string {
	t.Helper()
	used := map[manifests.Right]bool{}
	for _, r := range e.Audit(account, 0) {
		used[needed(r)] = true
	}
	var idle []string
	for held := range manifests.Rights(manifests.RulesOf(t, all, manifests.IsOperatorsRole)) {
		held.Name = ""
		// Server-side apply asks for "create", too, where there is no object yet; the log tells of the patch.
		applied := held.Verb == "create" &&
			used[manifests.Right{Group: held.Group, Resource: held.Resource, Verb: "patch"}]
		// API servers that cannot begin a watch with a list are asked for the list.
		listed := held.Verb == "list" &&
			used[manifests.Right{Group: held.Group, Resource: held.Resource, Verb: "watch"}]
		if !used[held] && !applied && !listed && !reserved(held) {
			idle = append(idle, held.String())
		}
	}
	slices.Sort(idle)
	return slices.Compact(idle)
}

func TestAnOperatorOfSomeNamespacesHasNoRightsInOthers(t *testing.T) {
	e := newCluster(t)
	deploy(t, e, manifests.Built(t, "install-modes/namespaces"), "team-a,team-b")
	for _, values := range []string{"debug: true", "debug: false"} { // in its own namespace, which it does not watch
		s := e.At(system)
		s.Apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: datapower-operator-chart-values},
data: {datapowerservice.yaml: "` + values + `"}}`)
		s.Becomes("configmap/datapower-operator-chart-values-accepted", `.data.datapowerservice\.yaml`, values)
	}
	serves(e.In(t, "team-b"))
	assert.Empty(t, refused(e), "it asks for nothing beyond its namespaces")
	for _, what := range []string{"list secrets", "list pods", "create statefulsets.apps", "get configmaps", "list datapowermonitors.datapower.ibm.com"} {
		_, err := e.TryKubectl("", append([]string{"auth", "can-i", "--namespace=default", "--as=" + account}, strings.Fields(what)...)...)
		assert.ErrorContains(t, err, "no", what)
	}
}

// reserved tells of rights that this test does not use: for exposed APIs, whose tests have a role that
// TestTheOperatorHasTheRightsThatExposedAPIsNeed compares, or for other clusters.
func reserved(r manifests.Right) bool {
	switch r.Group {
	case "oda.tmforum.org", "networking.istio.io", "monitoring.coreos.com", "autoscaling.k8s.io", "operators.coreos.com":
		return true // kinds of others, not installed here
	case "authentication.k8s.io", "authorization.k8s.io":
		return true // nobody reads the metrics here
	}
	switch r.Resource {
	case "datapowerservices/finalizers":
		return true // what OpenShift asks for
	case "datapowerrollouts", "datapowerrollouts/status":
		return true // services whose peering is monitored
	case "pods/status":
		return true // services with a rollout gate
	case "ingresses", "httproutes", "tlsroutes", "networkpolicies":
		return true // services whose spec or values ask for one
	case "events":
		return r.Verb == "patch" || r.Verb == "list" // an event that repeats; why pods do not start
	case "endpointslices":
		return true // rotations, and exposed APIs
	}
	if r.Verb == "delete" || r.Verb == "update" || r.Verb == "get" {
		return true // rotations, upgrades, repairs, and the end of what another operator left
	}
	if r.Verb == "patch" && r.Resource == "configmaps" {
		return true // the SNMP exporter's configuration
	}
	if r.Verb == "patch" && r.Resource == "datapowerservices" {
		return true // the end of a pause, and finalizers of former versions
	}
	return false
}
