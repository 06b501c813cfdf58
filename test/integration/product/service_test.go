//go:build slow

package product_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// running is a namespace with a service gw that is Ready.
func running(t *testing.T, namespace string, spec ...string) *env.Env {
	t.Helper()
	s := shared.In(t, namespace)
	s.Apply(env.Service("gw", spec...))
	s.Ready("gw")
	return s
}

func TestAServiceIsWhatTheDocumentsPromise(t *testing.T) {
	t.Parallel()
	s := running(t, "promised")
	s.Becomes("dp/gw", ".status.phase", "Running")
	for path, want := range map[string]string{
		".status.mgmtPorts[0].name":                                       "rest-mgmt",
		".status.mgmtPorts[0].port":                                       "5554",
		".status.customImages":                                            "false",
		".status.observedGeneration":                                      s.Field("dp/gw", ".metadata.generation"),
		`.status.conditions[?(@.type=="Initialized")].status`:             "True",
		`.status.conditions[?(@.type=="Deployed")].status`:                "True",
		`.status.versions.available.channels[?(@.name=="10.6-lts")].name`: "10.6-lts",
	} {
		assert.Equal(t, want, s.Field("dp/gw", path), path)
	}
	reconciled := s.Field("dp/gw", ".status.versions.reconciled")
	assert.Regexp(t, `^10\.6\.0\.`, reconciled)
	assert.Equal(t, reconciled, s.Field("dp/gw", ".status.versions.available.versions[0].name"), "the short list")

	lines := strings.Split(s.Kubectl("get", "dp"), "\n")
	assert.Equal(t, []string{"NAME", "PHASE", "READY", "SUMMARY", "VERSION", "AGE", "ROLLOUT", "GATEWAYS"},
		strings.Fields(lines[0]))
	assert.Regexp(t, "gw +Running .*StatefulSet replicas ready: 1/1", lines[1])
	assert.Contains(t, s.Kubectl("get", "apic"), "gw", "the category of the existing operator")
	assert.Contains(t, s.Kubectl("explain", "dp.spec.domains"), "passwordMap")

	assert.Equal(t, "pod/gw-0", s.Kubectl("get", "pods", "--output=name", "--selector",
		"app.kubernetes.io/name=datapower,app.kubernetes.io/component=datapower,app.kubernetes.io/instance=promised-gw,app.kubernetes.io/managed-by=datapower-operator"))
	s.Eventually("the headless Service lists the pod", func() bool {
		return s.Field("pod/gw-0", ".status.podIP") == s.Kubectl("get", "endpointslices", "--selector=kubernetes.io/service-name=gw-headless",
			"--output=jsonpath={.items[*].endpoints[*].addresses[*]}")
	})

	applied, err := s.TryApply(env.Service("gw"))
	require.NoError(t, err)
	assert.Contains(t, applied, "datapowerservice.datapower.ibm.com/gw unchanged")
	s.NoDifference(env.Service("gw"), "--filename=-")
}

func TestScaleGoesThroughTheService(t *testing.T) {
	t.Parallel()
	s := running(t, "scale")
	s.Kubectl("scale", "dp/gw", "--replicas=3")
	s.Says("dp/gw", "Ready", "True", "StatefulSet replicas ready: 3/3")
	s.Becomes("dp/gw", ".status.replicas", "3")
	assert.Equal(t, "datapower.ibm.com/service=gw", s.Field("dp/gw", ".status.labelSelector"))
	assert.Equal(t, "gw-0 gw-1 gw-2", s.Field("dp/gw", ".status.pods[*]"))
	s.Kubectl("scale", "dp/gw", "--replicas=0")
	s.Says("dp/gw", "Ready", "", "StatefulSet replicas ready: 0/0")
}

func TestWaitAfterAnEditWaitsForTheEdit(t *testing.T) {
	t.Parallel()
	s := running(t, "wait")
	s.Patch("dp/gw", `{"spec":{"env":[{"name":"COLOUR","value":"blue"}]}}`)
	s.Kubectl("wait", "--for=condition=Ready", "dp/gw", "--timeout="+s.Patience.String())
	assert.Equal(t, "blue", s.Field("pod/gw-0", `.spec.containers[0].env[?(@.name=="COLOUR")].value`), "once Ready again, the pod is the new one")
}

func TestWhatAnotherOperatorLeftInTheStatusGoesAway(t *testing.T) {
	t.Parallel()
	s := running(t, "foreign-status")
	s.PatchStatus("dp/gw", `{"status":{"phase":"Failed","pods":["gone-0"],"conditions":[
	  {"type":"Pending","status":"True","reason":"Old","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"},
	  {"type":"Audited","status":"True","reason":"Theirs","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}`)
	s.Becomes("dp/gw", ".status.phase", "Running")
	assert.Equal(t, "gw-0", s.Field("dp/gw", ".status.pods[*]"))
	types := strings.Fields(s.Field("dp/gw", ".status.conditions[*].type"))
	assert.NotContains(t, types, "Pending")
	assert.Contains(t, types, "Audited", "what the operator does not know stays")
	assert.Contains(t, types, "Deployed")
}

func TestExposedPortsComeAndGoWithoutARestart(t *testing.T) {
	t.Parallel()
	s := running(t, "exposed")
	generation := s.Field("statefulset/gw", ".metadata.generation")
	s.Apply(env.Service("gw", "expose: {type: NodePort, ports: [{name: https, port: 443, targetPort: 8443, ingress: {host: api.example.com}}]}"))
	s.Becomes("service/gw", ".spec.ports[0].targetPort", "8443")
	s.Becomes("ingress/gw-https", ".spec.rules[0].host", "api.example.com")
	s.Apply(env.Service("gw", "expose: {ports: [{name: web-mgmt, port: 9090}]}"))
	s.Becomes("service/gw", ".spec.type", "ClusterIP")
	s.Gone("ingress/gw-https")
	s.Apply(env.Service("gw"))
	s.Gone("service/gw")
	assert.Equal(t, generation, s.Field("statefulset/gw", ".metadata.generation"))
}

func TestAMissingSecretIsNamedAndItsArrivalHeals(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "missing-secret")
	secret, service, _ := strings.Cut(env.Service("gw"), "---\n")
	s.Apply(service)
	s.Says("dp/gw", "Pending", "True ReferenceNotFound")
	assert.Contains(t, s.Kubectl("get", "dp"), `Secret "gw-admin" not found (spec.users[0].passwordSecret)`,
		"one column says why")
	assert.Equal(t, "Pending", s.Field("dp/gw", ".status.phase"), "it may just be late")
	s.Apply(secret)
	s.Ready("gw")
	s.Becomes("dp/gw", ".status.phase", "Running")
}

func TestALostOrUnusableSecretStopsNothing(t *testing.T) {
	t.Parallel()
	s := running(t, "lost-secret")
	uid := s.Field("pod/gw-0", ".metadata.uid")
	s.Delete("secret/gw-admin")
	s.Says("dp/gw", "Irreconcilable", "True")
	s.Delete("service/gw-headless")
	s.There("service/gw-headless")
	s.Apply(env.Service("gw"))
	s.Becomes("dp/gw", ".status.phase", "Running")

	s.Kubectl("patch", "secret", "gw-admin", "--type=json", "--patch", `[{"op":"replace","path":"/data","value":{"password":""}}]`)
	s.Becomes("dp/gw", ".status.phase", "Pending")
	assert.Contains(t, s.Kubectl("get", "dp"), "Secret gw-admin, key password: is empty")
	s.Apply(env.Service("gw"))
	s.Becomes("dp/gw", ".status.phase", "Running")
	assert.Equal(t, uid, s.Field("pod/gw-0", ".metadata.uid"), "nothing but the same password came back")
}

func TestAChangedSecretRollsThePods(t *testing.T) {
	t.Parallel()
	s := running(t, "changed-secret")
	const annotations = ".spec.template.metadata.annotations"
	was := s.Field("statefulset/gw", annotations)
	s.Kubectl("label", "secret", "gw-admin", "unrelated=label")
	s.Patch("secret/gw-admin", `{"stringData":{"password":"other"}}`)
	s.Changes("statefulset/gw", annotations, was)
	s.Kubectl("rollout", "status", "statefulset/gw", "--timeout=60s")
	s.Becomes("dp/gw", ".status.phase", "Running")
	for _, object := range []string{"dp/gw", "statefulset/gw", "configmaps"} {
		assert.NotContains(t, s.Kubectl("get", object, "--output=yaml"), "other\n", "no secret in %s", object)
	}
}

func TestTheDefaultMonitorIsOwnedAndTheUsersEditOfItStays(t *testing.T) {
	t.Parallel()
	s := running(t, "monitor-default")
	assert.Equal(t, s.Field("dp/gw", ".metadata.uid"), s.Field("dpm/gw", ".metadata.ownerReferences[0].uid"))
	assert.Equal(t, "10000 1000 false", s.Field("dpm/gw", "{.spec.lifecycleDebounceMs} {.spec.peeringRecoveryCheckIntervalMs} {.spec.monitorGatewayPeering}"))
	s.Patch("dpm/gw", `{"spec":{"monitorGatewayPeering":true}}`)
	s.Patch("dp/gw", `{"spec":{"debug":true}}`)
	s.Ready("gw")
	assert.Equal(t, "true", s.Field("dpm/gw", ".spec.monitorGatewayPeering"))
	s.Delete("dp/gw")
	s.Gone("dpm/gw")
}

func TestAMonitorThatTheUserMadeFirstIsLeftAlone(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "monitor-own")
	s.Apply(env.Monitor("gw", "lifecycleDebounceMs: 5000"))
	s.Apply(env.Service("gw"))
	s.Ready("gw")
	assert.Empty(t, s.Field("dpm/gw", ".metadata.ownerReferences"))
	s.Delete("dp/gw")
	s.Gone("statefulset/gw")
	assert.Equal(t, "5000", s.Field("dpm/gw", ".spec.lifecycleDebounceMs"), "and survives the service")
}

func TestDeletingTheServiceLeavesOnlyWhatIsTheUsers(t *testing.T) {
	t.Parallel()
	s := running(t, "delete", "storage: [{type: persistent, path: /opt/ibm/datapower/drouter/config, size: 1Gi}]")
	stored := revisionOf(s, "gw-0")
	s.Delete("dp/gw")
	s.Gone(stored...)
	s.Gone("statefulset/gw", "service/gw-headless", "serviceaccount/gw-datapower", "dpm/gw")
	s.Eventually("only the user's Secret is left", func() bool { return s.Kubectl("get", "secrets", "--output=name") == "secret/gw-admin" })
	assert.NotEmpty(t, s.Kubectl("get", "pvc", "--output=name"), "a volume's data is never deleted unasked")
}

const generated = "domains: [{name: default, settings: {passphrase: {generate: true}}, passwordMap: [{alias: backend, generate: true}]}]"

func TestGeneratedSecretsAppearOnceAndKeepTheirValue(t *testing.T) {
	t.Parallel()
	s := running(t, "generated", generated)
	const secret, value, revision = "secret/gw-default-passphrase", ".data.passphrase", ".status.deployedRelease.revision"
	passphrase := s.Field(secret, value)
	require.Len(t, passphrase, 32, "24 characters in base64: DataPower accepts no more")
	assert.Equal(t, "1", s.Field("statefulset/gw", ".metadata.generation"), "no roll right after the install")
	s.Becomes("dp/gw", ".status.generated[*].name", "gw-default-passphrase gw-default-backend-password")
	s.Patch("dp/gw", `{"spec":{"debug":true}}`)
	s.Becomes("dp/gw", revision, "2")
	assert.Equal(t, passphrase, s.Field(secret, value))
	was := s.Field("statefulset/gw", ".spec.template.metadata.annotations")
	s.Kubectl("annotate", "dp/gw", regenerate+"=gw-default-passphrase")
	s.Delete(secret)
	s.Changes("statefulset/gw", ".spec.template.metadata.annotations", was)
	s.Ready("gw")
	assert.NotEqual(t, passphrase, s.Field(secret, value))

	passphrase = s.Field(secret, value)
	s.Patch("dp/gw", `{"spec":{"domains":[{"name":"default"}]}}`)
	s.Becomes("dp/gw", revision, "3")
	s.Patch("dp/gw", `{"spec":{"domains":[{"name":"default","settings":{"passphrase":{"generate":true}}}]}}`)
	s.Becomes("dp/gw", revision, "4")
	assert.Equal(t, passphrase, s.Field(secret, value), "what nobody asked for any more was kept")
}

func TestAGeneratedPassphraseLivesAsLongAsTheDataThatNeedIt(t *testing.T) {
	t.Parallel()
	const secret, value = "secret/gw-default-passphrase", ".data.passphrase"
	s := running(t, "passphrase", generated, "storage: [{type: persistent, path: /opt/ibm/datapower/drouter/config, size: 1Gi}]")
	passphrase := s.Field(secret, value)
	s.Kubectl("delete", "dp", "gw", "--cascade=foreground")
	assert.Equal(t, passphrase, s.Field(secret, value))

	s.Apply(env.Service("gw", generated, "storage: [{type: persistent, path: /opt/ibm/datapower/drouter/config, size: 1Gi, deleteClaim: true}]"))
	s.Ready("gw")
	assert.Equal(t, passphrase, s.Field(secret, value), "a new service finds its data")
	s.Becomes(secret, ".metadata.ownerReferences[*].kind", "DataPowerService")
	s.Delete("dp/gw")
	s.Gone(secret)
}

func TestAStoppedServiceHasNoPodsAndKeepsItsNumber(t *testing.T) {
	t.Parallel()
	s := running(t, "stop")
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/stop=true")
	s.Gone("pod/gw-0")
	assert.Equal(t, "1", s.Field("dp/gw", ".spec.replicas"))
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/stop-")
	s.Becomes("pod/gw-0", ".status.phase", "Running")
	s.Ready("gw")
}

// Kubernetes' autoscaler leaves a workload without replicas alone, so the operator has to start it.
func TestAnAutoscalerHasTheReplicasAndAStoppedServiceComesBack(t *testing.T) {
	t.Parallel()
	s := running(t, "autoscaler")
	s.Patch("dp/gw", `{"spec":{"replicas":0}}`)
	s.Gone("pod/gw-0")
	s.Patch("dp/gw", `{"spec":{"podAutoScaling":{"method":"HPA",
	  "hpa":{"minReplicas":2,"maxReplicas":5,"targetCPUUtilizationPercentage":80,"targetMemoryUtilizationPercentage":0}}}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	assert.Equal(t, "cpu", s.Field("hpa/gw", ".spec.metrics[*].resource.name"), "0 switches the memory metric off")

	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/stop=true")
	s.Gone("pod/gw-0", "pod/gw-1")
	s.Says("hpa/gw", "ScalingActive", "False ScalingDisabled")
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/stop-")
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	s.Becomes("dp/gw", ".status.replicas", "2")
	s.Becomes("dp/gw", ".status.phase", "Running")

	s.Kubectl("scale", "statefulset/gw", "--replicas=4")
	s.Patch("dp/gw", `{"spec":{"debug":true}}`)
	s.Says("dp/gw", "Ready", "True", "StatefulSet replicas ready: 4/4")
}

func TestAPauseIsShownAsAWarning(t *testing.T) {
	t.Parallel()
	s := running(t, "pause")
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "Reconciliation is paused indefinitely")
	s.Delete("service/gw-headless")
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/pause-")
	s.There("service/gw-headless")
	s.Becomes("dp/gw", ".status.replicas", "2")
}

func TestPodsThatCannotBeMadeAreNamedAndHeal(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "failed-create")
	s.Apply(env.Service("gw", "serviceAccountName: gateways"))
	s.Says("dp/gw", "Error", "True", `serviceaccount "gateways" not found`)
	s.Kubectl("create", "serviceaccount", "gateways")
	s.Ready("gw")
	s.Becomes("dp/gw", ".status.phase", "Running")
}

const oldService = `
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata: {name: gw}
spec:
  replicas: 1
  version: 10.0-lts
  license: {accept: true, use: nonproduction}
  resources: {requests: {cpu: 4, memory: 8Gi}, limits: {memory: 8Gi}}
  users: [{name: admin, accessLevel: privileged, passwordSecret: admin-credentials}]
  datapowerMonitor: {lifecycleDebounceMs: 5000, peeringRecoveryCheckIntervalMs: 2000, monitorGatewayPeering: true}
`

// The DataPowerMonitor gets what the old version's user wrote, and keeps what its own user writes later.
func TestTheMonitorSettingsOfAnOldVersionReachTheMonitorOnce(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "old-monitor")
	s.Kubectl("create", "secret", "generic", "admin-credentials", "--from-literal=password=content")
	s.Apply(oldService)
	s.Ready("gw")
	const settings = "{.spec.lifecycleDebounceMs} {.spec.peeringRecoveryCheckIntervalMs} {.spec.monitorGatewayPeering}"
	s.Becomes("dpm/gw", settings, "5000 2000 true")

	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":7000,"monitorGatewayPeering":null}}`)
	s.Kubectl("annotate", "dp/gw", "reconcile=please")
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Says("dp/gw", "Ready", "True", "2/2")
	assert.Equal(t, "7000 2000 false", s.Field("dpm/gw", settings), "the settings were given a second time")
	assert.Equal(t, "5000", s.Field("datapowerservices.v1beta1.datapower.ibm.com/gw", ".spec.datapowerMonitor.lifecycleDebounceMs"),
		"the old version still reads as it was written")
}
