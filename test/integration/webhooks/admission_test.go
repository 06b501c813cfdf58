//go:build slow

package webhooks_test

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
)

func TestWhatUsersLeaveOutIsFilledIn(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "defaults")
	webhooksidecar.Start(s).UntilReady()
	s.Apply(env.Service("gw"))
	assert.Equal(t, "IfNotPresent Parallel 4Gi 8Gi false", s.Field("dp/gw",
		"{.spec.imagePullPolicy} {.spec.podManagementPolicy} {.spec.resources.requests.memory} {.spec.resources.limits.memory} {.spec.runAsRoot}"))
	s.Apply(env.Monitor("other"))
	assert.Equal(t, "10000 1000 false", s.Field("dpm/other", ".spec['lifecycleDebounceMs','peeringRecoveryCheckIntervalMs','monitorGatewayPeering']"))
}

func TestDefaultsAndChannelsAreThoseOfTheChartsValuesAndTheWatchesFile(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "edited-defaults")
	dir := t.TempDir()
	values, err := os.ReadFile(env.File(t, "helm-charts/datapowerservice/values.yaml"))
	require.NoError(t, err)
	const policy = "imagePullPolicy: IfNotPresent"
	require.Contains(t, string(values), policy)
	for name, text := range map[string]string{
		"values.yaml": strings.Replace(string(values), policy, "imagePullPolicy: Always", 1),
		"Chart.yaml":  "{apiVersion: v2, name: edited, version: 1.0.0}",
		"watches.yaml": `[{group: datapower.ibm.com, version: v1beta3, kind: DataPowerService, kinds: {apps/v1: [StatefulSet]}, chart: .,
		  overrideValues: {podManagementPolicy: $POLICY, defaults.livenessProbe.timeoutSeconds: 9, catalogue.channels.house-lts.version: 10.6.0.1}}]`,
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	webhooksidecar.Start(s, "POLICY=OrderedReady", "--watches-file="+filepath.Join(dir, "watches.yaml")).UntilReady()
	s.Apply(env.Service("gw", "version: house-lts"))
	assert.Equal(t, "Always OrderedReady 9", s.Field("dp/gw", "{.spec.imagePullPolicy} {.spec.podManagementPolicy} {.spec.livenessProbe.timeoutSeconds}"))
}

func TestWhatIsWrongIsRefusedAllAtOnceAndWhatHasNoEffectIsWarnedOf(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "refusals")
	webhooksidecar.Start(s).UntilReady()
	_, err := s.TryApply(env.Service("gw", "version: 9.9-lts", `env: [{name: a=b, value: hunter2}]`, "labels: {a b: c}", "hostAliases: [{ip: nowhere}]"))
	for _, want := range []string{
		`spec.version: Invalid value: must be an exact version such as 10.6.0.1 or one of the channels`,
		`spec.env[0].name: Invalid value`, `spec.labels[a b]: Invalid value`, `spec.hostAliases[0].ip: Invalid value`,
	} {
		assert.ErrorContains(t, err, want)
	}
	assert.NotContains(t, err.Error(), "hunter2")

	warnings := func(manifest string) string {
		t.Helper()
		_, err := s.TryApply(manifest, "--warnings-as-errors") // kubectl prints them as it prints errors
		require.ErrorContains(t, err, "Warning: ")
		return err.Error()
	}
	text := warnings(strings.Replace(env.Service("gw", "license: {accept: true, use: nonproduction, license: L-ZZZZ-ZZZZZZ}", "createServiceBinding: always"),
		"metadata:\n", "metadata:\n  annotations: {datapower.ibm.com/stop: maybe}\n", 1))
	assert.Contains(t, text, "spec.license.license does not belong to spec.version: accept one of")
	assert.Contains(t, text, "spec.createServiceBinding is ignored")
	assert.Contains(t, text, "metadata.annotations[datapower.ibm.com/stop]")
	s.Eventually("a monitor that comes late is warned of", func() bool { // the service comes from a cache
		_, err := s.TryApply(env.Monitor("gw"), "--warnings-as-errors", "--dry-run=server")
		return err != nil && strings.Contains(err.Error(), "names an existing DataPowerService")
	})
}

func TestOperatorsOfTwoNamespacesDoNotMeet(t *testing.T) {
	t.Parallel()
	a, b, neither := shared.In(t, "two-a"), shared.In(t, "two-b"), shared.In(t, "two-neither")
	first := webhooksidecar.Start(a).UntilReady()
	webhooksidecar.Start(b).UntilReady()
	webhooksidecar.UntilAdmits(a)
	webhooksidecar.UntilAdmits(b)
	before := b.Get(webhooksidecar.Configurations("two-b")[0])
	assert.Equal(t, "Fail Equivalent None 10 two-b", env.Field(before,
		"{.webhooks[*]['failurePolicy','matchPolicy','sideEffects','timeoutSeconds']} {.webhooks[*].namespaceSelector.matchExpressions[*].values[*]}"))
	first.Stop(syscall.SIGTERM)
	require.NoError(t, webhooksidecar.Admits(b), "one operator's end is not the other's")
	_, err := a.TryApply(env.Service("gw"))
	require.ErrorContains(t, err, "failed calling webhook", "without its operator nothing unchecked gets in")
	neither.Apply(env.Service("gw"))
	webhooksidecar.Start(a).UntilReady() // at another port: the configuration of before is stale
	webhooksidecar.UntilAdmits(a)
	assert.Equal(t, before, b.Get(webhooksidecar.Configurations("two-b")[0]))
}

func TestARestartChangesNothing(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "restart")
	address := "--webhook-bind-address=" + env.FreeAddress(t)
	operator := webhooksidecar.Start(s, address).UntilReady()
	before := s.Get(webhooksidecar.Configurations("restart")[0])
	for _, signal := range []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM} {
		operator.Stop(signal)
		operator = webhooksidecar.Start(s, address).UntilReady()
		webhooksidecar.UntilAdmits(s)
	}
	assert.Equal(t, before, s.Get(webhooksidecar.Configurations("restart")[0]), "to the resourceVersion")
}

func TestWhatTheOperatorRegistersGoesWithItsClusterRole(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "owner")
	const role, owners = "owner.datapower-operator", ".metadata.ownerReferences[*].uid"
	s.Kubectl("create", "clusterrole", role, "--verb=get", "--resource=pods")
	operator := webhooksidecar.Start(s, "NAMESPACED_NAME="+role).UntilReady()
	uid := s.Field("clusterrole/"+role, ".metadata.uid")
	for _, object := range append(webhooksidecar.Configurations("owner"), "secret/datapower-operator") {
		assert.Equal(t, uid, s.Field(object, owners))
	}
	s.Delete("clusterrole/" + role)
	s.Gone(webhooksidecar.Configurations("owner")...)
	s.Eventually("it says that its ClusterRole is missing", func() bool {
		return strings.Contains(operator.Log(0), "reading the ClusterRole that NAMESPACED_NAME names")
	})
	s.Gone(webhooksidecar.Configurations("owner")...) // an operator that is being uninstalled does not register again
	s.Kubectl("create", "clusterrole", role, "--verb=get", "--resource=pods")
	webhooksidecar.UntilAdmits(s)
}

func TestACertificateOfSomebodyElseIsServedAndNotTouched(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "external")
	operator := webhooksidecar.Start(s, "--webhook-external-certificate")
	s.Event("datapower-operator", "CertificateProblem", "there is no certificate")
	require.False(t, operator.IsReady())

	ca, err := certs.NewCA("somebody", time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	provide := func(names certs.Names) {
		leaf, err := certs.Issue(ca, names, time.Now(), certs.DefaultPolicy())
		require.NoError(t, err)
		s.Apply(fmt.Sprintf("{apiVersion: v1, kind: Secret, type: kubernetes.io/tls, metadata: {name: datapower-operator}, stringData: {tls.crt: %q, tls.key: %q, ca.crt: %q}}",
			leaf.Cert, leaf.Key, ca.Cert))
	}
	provide(certs.ServiceNames("datapower-operator", s.Namespace))
	s.Eventually("it says that the certificate is for other names", func() bool { return strings.Contains(operator.Log(0), "127.0.0.1") })
	provide(certs.Names{IPs: []net.IP{net.IPv4(127, 0, 0, 1)}})
	version := s.Field("secret/datapower-operator", ".metadata.resourceVersion")
	operator.UntilReady()
	webhooksidecar.UntilAdmits(s)
	assert.Equal(t, version, s.Field("secret/datapower-operator", ".metadata.resourceVersion"))
	assert.Nil(t, s.Get("secret/datapower-operator-ca"), "no CA of our own")
}

// A namespace must not hang because nobody answers the webhooks.
func TestWhatIsDeletedGoesWithoutTheOperator(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "gone")
	operator := webhooksidecar.Start(s).UntilReady()
	objects := []string{"dp/gw", "dpm/gw", "dp/stays", "dpm/stays"}
	for _, name := range []string{"gw", "stays"} {
		s.Apply(env.Service(name) + "---\n" + env.Monitor(name))
	}
	for _, object := range objects {
		s.Patch(object, `{"metadata":{"finalizers":["example.com/a","example.com/b"]}}`)
	}
	operator.Stop(syscall.SIGTERM)
	for _, object := range objects {
		for name, change := range map[string]string{
			"a label":                           `{"metadata":{"labels":{"a":"b"}}}`,
			"a finalizer more":                  `{"metadata":{"finalizers":["example.com/a","example.com/b","example.com/c"]}}`,
			"a spec with the finalizers":        `{"metadata":{"finalizers":null},"spec":{"replicas":2,"lifecycleDebounceMs":2000}}`,
			"an annotation with the finalizers": `{"metadata":{"finalizers":null,"annotations":{"datapower.ibm.com/pause":"x"}}}`,
		} {
			_, err := s.TryKubectl("", "patch", object, "--type=merge", "--patch="+change)
			require.ErrorContains(t, err, "failed calling webhook", name)
		}
		stays := strings.HasSuffix(object, "stays")
		if !stays {
			s.Delete(object)
			s.Patch(object, `{"metadata":{"finalizers":["example.com/b"]}}`)
		}
		s.Patch(object, `{"metadata":{"finalizers":null}}`)
		assert.Equal(t, stays, s.Get(object) != nil, object)
	}
}
