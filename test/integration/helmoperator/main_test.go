//go:build slow

// Package helmoperator_test runs the helm-operator with charts of its own. No gateway is involved: the chart engine knows none.
package helmoperator_test

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// operator is who the program is to the API server.
const operator = "helm-operator"

// testKinds is what a contributor would add to the shipped role for the kinds in testdata.
const testKinds = `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: test-kinds}, rules: [
  {apiGroups: [example.test, extra.test], resources: ["*"], verbs: [create, delete, get, list, patch, watch]},
  {apiGroups: [apps], resources: [deployments], verbs: [create, delete, get, list, patch, watch]}]}`

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	e := env.New(t, cluster.Options{AuditLog: true}, env.File(t, "test/integration/helmoperator/testdata/crds.yaml"))
	e.Grant(rbacv1.Subject{Kind: rbacv1.UserKind, Name: operator}, testKinds)
	e.Start(env.Command{
		Program: operator, User: operator,
		Args: []string{"--watches-file=" + env.File(t, "test/integration/helmoperator/testdata/watches.yaml")},
	})
	return e
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

func demo(name string, spec ...string) string {
	return env.Manifest("example.test/v1", "Demo", name, spec...)
}

// deploy applies a Demo "app" and waits until it is deployed.
func deploy(t *testing.T, namespace string, spec ...string) *env.Env {
	t.Helper()
	s := shared.In(t, namespace)
	s.Apply(demo("app", spec...))
	s.Says("demo/app", "Deployed", "True")
	return s
}

// change patches the spec of the Demo and waits until that is deployed.
func change(s *env.Env, spec string) {
	s.Helper()
	s.Patch("demo/app", `{"spec":`+spec+`}`)
	s.Says("demo/app", "Deployed", "True")
}

// observed waits until Kubernetes has annotated a Deployment with its revision. The operator checks that write for drift.
func observed(s *env.Env, deployment string) {
	s.Helper()
	s.Eventually(deployment+" is observed", func() bool {
		d := s.Get(deployment)
		return env.Field(d, ".status.observedGeneration") == env.Field(d, ".metadata.generation")
	})
}

// records are the names of the Secrets in which Helm's commands find releases.
func records(s *env.Env) string {
	s.Helper()
	return s.Kubectl("get", "secrets", "--selector=owner=helm", "--output=jsonpath={.items[*].metadata.name}")
}

func TestTheLifeOfAResource(t *testing.T) {
	t.Parallel()
	s := deploy(t, "life", "replicas: 3", "extra: true")
	d := s.Get("deployment/app")
	assert.Equal(t, "3", env.Field(d, ".spec.replicas"))
	assert.Equal(t, s.Field("demo/app", ".metadata.uid"), env.Field(d, ".metadata.ownerReferences[?(@.controller==true)].uid"))
	assert.Equal(t, "somebody", env.Field(d, `.metadata.labels.app\.kubernetes\.io/managed-by`), "the chart's label wins over Helm's")
	assert.NotContains(t, env.Field(d, ".metadata.annotations"), "meta.helm.sh/")
	assert.Equal(t, "datapower-helm-operator", env.Field(d, `.metadata.managedFields[?(@.operation=="Apply")].manager`))
	found := s.Get("demo/app")
	for _, condition := range []string{"Initialized True", "ReleaseFailed False", "Irreconcilable False"} {
		name, status, _ := strings.Cut(condition, " ")
		assert.Regexp(t, "^"+status, env.Condition(found, name), name)
	}
	assert.Equal(t, "1", env.Field(found, ".status.deployedRelease.revision"))
	assert.Equal(t, env.Field(found, ".metadata.generation"), env.Field(found, ".status.observedGeneration"))

	change(s, `{"greeting":"one"}`)
	change(s, `{"greeting":"two","extra":false}`)
	assert.Equal(t, "two", s.Field("deployment/app", ".spec.template.spec.containers[0].env[0].value"))
	s.Gone("configmap/app-extra")
	assert.Equal(t, "sh.helm.release.v1.app.v3", records(s), "one revision is kept")

	observed(s, "deployment/app")
	s.Kubectl("annotate", "demo/app", "touched=1") // after this look at the cluster the operator knows all that it needs
	since := s.Idle(operator)
	s.Kubectl("annotate", "demo/app", "touched=2", "--overwrite")
	s.StaysIdle(operator, since)

	since = s.Now()
	s.Delete("demo/app")
	s.Gone("deployment/app", "service/app", "configmap/app", "secret/sh.helm.release.v1.app.v3")
	s.StaysIdle(operator, since)
}

func TestReplicasAreHandedToAnAutoscaler(t *testing.T) {
	t.Parallel()
	s := deploy(t, "replicas", "replicas: 4")
	replicas := func() string { return s.Field("deployment/app", ".spec.replicas") }
	change(s, `{"autoscaled":true}`)
	assert.Equal(t, "4", replicas(), "giving the field up must not reset it")
	s.Kubectl("scale", "deployment/app", "--replicas=6")
	change(s, `{"greeting":"after scaling"}`)
	assert.Equal(t, "6", replicas())
	change(s, `{"autoscaled":false}`)
	assert.Equal(t, "4", replicas(), "the chart takes the field back")
}

func TestWhatIsRefusedChangesNothingAndHealsWhenCorrected(t *testing.T) {
	t.Parallel()
	s := deploy(t, "refused", "greeting: before")
	s.Patch("demo/app", `{"spec":{"greeting":"after","port":99999}}`)
	found := s.Says("demo/app", "ReleaseFailed", "True UpgradeError", "spec.ports[0].port")
	assert.Regexp(t, "^False", env.Condition(found, "Deployed"))
	assert.Equal(t, "before", s.Field("configmap/app", ".data.greeting"), "no object changed although only the Service is wrong")
	change(s, `{"port":81}`)
	assert.Equal(t, "after", s.Field("configmap/app", ".data.greeting"))

	s.Patch("demo/app", `{"spec":{"greeting":""}}`)
	s.Says("demo/app", "Irreconcilable", "True RenderError", "spec.greeting: must not be empty")
}

func TestObjectsOfOthersAreNotTakenOver(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "others")
	s.Kubectl("create", "configmap", "app", "--from-literal=mine=yes")
	s.Apply(demo("app"))
	s.Says("demo/app", "ReleaseFailed", "True", "ConfigMap app")
	assert.Nil(t, s.Get("deployment/app"), "nothing else was created")
	s.Delete("demo/app")
	s.Idle(operator)
	assert.Equal(t, "yes", s.Field("configmap/app", ".data.mine"), "the deletion left it alone, too")

	s.Apply(demo("same"))
	s.Says("demo/same", "Deployed", "True")
	s.Apply(env.Manifest("example.test/v1", "Other", "same"))
	s.Says("other/same", "ReleaseFailed", "True InstallError", "Service same (its owner is Demo same)")

	// The operator's record has the name that Helm gives to the first revision of a user's release, perhaps of the chart with this resource.
	theirs := &corev1.Secret{Type: "helm.sh/release.v1", Data: map[string][]byte{"release": []byte("the user's")}}
	theirs.Namespace, theirs.Name = s.Namespace, "sh.helm.release.v1.umbrella.v1"
	require.NoError(t, s.Kube.Create(t.Context(), theirs))
	s.Apply(demo("umbrella"))
	s.Says("demo/umbrella", "Deployed", "True")
	s.Idle(operator)
	before := theirs.ResourceVersion
	require.NoError(t, s.Kube.Get(t.Context(), client.ObjectKeyFromObject(theirs), theirs))
	assert.Equal(t, before, theirs.ResourceVersion)
}

func TestResourcesOutsideTheSelectorAreIgnored(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "selector")
	s.Apply(strings.Replace(demo("unselected"), "metadata:", "metadata:\n  labels: {ignore: me}", 1) + "---\n" + demo("selected"))
	s.Says("demo/selected", "Deployed", "True")
	s.Idle(operator)
	assert.Empty(t, s.Field("demo/unselected", ".status"))
}

// API Connect's files replace the definitions of DataPower's kinds by older ones.
func TestADefinitionThatLacksStatusFieldsGetsTheOthersAndThenRest(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "foreign")
	s.Apply(env.Manifest("example.test/v1", "Foreign", "narrow"))
	s.Says("foreign/narrow", "Deployed", "True")
	observed(s, "deployment/narrow")
	s.StaysIdle(operator, s.Idle(operator))
}

// It changes CRDs, so it runs alone, before the parallel tests.
func TestAKindMayComeGoAndComeAgain(t *testing.T) {
	s := shared.In(t, "seasons")
	s.Apply(env.Manifest("example.test/v1", "Other", "app"))
	s.Says("other/app", "Deployed", "True")
	for _, season := range []string{"first", "second"} {
		env.InstallCRDs(t, s.Config, env.File(t, "test/integration/helmoperator/testdata/extra.yaml"))
		s.There("extra/app")
		s.Idle(operator)
		s.Delete("crd/extras.extra.test")
		s.Gone("crd/extras.extra.test")
		s.Patch("other/app", `{"spec":{"greeting":"`+season+`"}}`)
		s.Says("other/app", "Deployed", "True")
		s.Says("other/app", "Irreconcilable", "False UpToDate")
	}
	// The operator reads discovery once more after a change of a CRD. The next tests must not count those requests.
	const discoveryLag = 3 * time.Second
	time.Sleep(discoveryLag)
	s.Idle(operator)
}
