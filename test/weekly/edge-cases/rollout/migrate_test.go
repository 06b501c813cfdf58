// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/ibm"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// follow pastes the only command of a refusal that begins in a certain way.
func follow(e *env.Env, refusal error, begin string) {
	e.Helper()
	require.Error(e, refusal)
	commands := regexp.MustCompile(`(?i)run: (`+begin+`.*)`).FindAllStringSubmatch(refusal.Error(), -1)
	require.Len(e, commands, 1, "%v", refusal)
	command := strings.Replace(commands[0][1], "kubectl", e.KubectlPath(), 1)
	_, err := e.Exec(exec.CommandContext(e.Context(), "sh", "-c", command), "")
	require.NoError(e, err)
}

func TestTheCommandsOfARefusedMoveLeadToARolloutThatKeepsUninspectedGateways(t *testing.T) {
	const peering = "gateway-peering sessions\n local-address eth0_ipv4_1\n enable-ssl off\nexit\n"
	e := shared.StartForeign(t, "move-refused", false, "domains: [{name: shop, dpApp: {config: [shop]}}]").Env
	e.Apply(rollouttest.ConfigMap("shop", peering))
	s := &rollouttest.Service{Env: e}
	before := s.UIDs("statefulset/gw", "pod/gw-0", "pod/gw-1")
	e.Says("dp/gw", "Deployed", "False ForeignGateways")

	_, refusal := rollouttest.Migrate(e, "y\n")
	for _, command := range []string{"kubectl annotate", "kubectl patch dp ", "echo "} {
		follow(e, refusal, command)
	}
	assert.Equal(t, "IBM's $(gateway)", e.Field("dp/gw", ".spec.annotations.productName"))
	_, err := rollouttest.Migrate(e, "n\n")
	require.ErrorContains(t, err, "cannot return")
	require.ErrorContains(t, err, "not confirmed")
	assert.Equal(t, before, s.UIDs("statefulset/gw", "pod/gw-0", "pod/gw-1"))
	assert.Empty(t, e.Kubectl("get", "pods", "--selector=datapower.ibm.com/service", "--output=name"))

	_, err = rollouttest.Migrate(e, "y\n")
	require.ErrorContains(t, err, "GatewaysNotInspected")
	assert.Equal(t, before[1:], s.UIDs("pod/gw-0", "pod/gw-1"))
	out, _ := rollouttest.PluginCommand(t.Context(), e, "migrate", "gw", "--timeout=1s", "--kubeconfig="+e.Kubeconfig).
		Output()
	assert.Contains(t, string(out), "Old pods that it has not replaced: gw-0, gw-1.")
	assert.Contains(t, s.Plugin("pause gw", 0), "returns with the new revision")
}

func TestTheRequestsOfTheRolloutGateStopAMoveAfterItsFirstGateway(t *testing.T) {
	e := shared.StartForeign(t, "move-gated", true, rollouttest.Metering, "rolloutGate: "+rollouttest.Greeting("hello"),
		"domains: [{name: default, dpApp: {config: [management]}}, "+
			"{name: shop, dpApp: {config: [greeter], local: [script]}}]").Env
	e.Apply(rollouttest.ConfigMap("management", rollouttest.Management))
	e.Apply(rollouttest.ConfigMap("greeter",
		config.HTTPHandler("web", 8081, "GET")+config.ScriptedService("greeter", "web")))
	e.Kubectl("create", "configmap", "script", "--from-literal=greeter.js="+config.Script("wrong"))
	e.Kubectl("create", "secret", "generic", "token", "--from-literal=value=a-token")
	s := &rollouttest.Service{Env: e}
	first := s.UIDs("pod/gw-0")
	_, err := rollouttest.Migrate(e, "y\n")
	require.ErrorContains(t, err, "compares no objects")
	require.ErrorContains(t, err, "RequestFailed")
	assert.Equal(t, first, s.UIDs("pod/gw-0"))
	e.Says("dp/gw", "Available", "True")

	e.Patch("configmap/script", fmt.Sprintf(`{"data":{"greeter.js":%q}}`, config.Script("hello")))
	e.Ready("gw")
}

// hibernated returns a service that IBM's operator has hibernated, and the volumes that its gateways had.
func hibernated(t *testing.T, namespace string, spec ...string) (*ibm.Deployment, map[string]string) {
	t.Helper()
	t.Parallel()
	old := rollouttest.DeployForeign(shared.In(t, namespace), ibm.Traits{Version: "10.6.0.3"}, spec...)
	volumes := old.Volumes()
	old.Kubectl("annotate", "dp/gw", datapower.HibernateAnnotation+"=true")
	old.Kubectl("delete", "statefulset/gw", "--cascade=foreground")
	return old, volumes
}

// wakeAsAdvised pastes the last command of a move.
func wakeAsAdvised(old *ibm.Deployment, transcript string) {
	old.Helper()
	_, command, _ := strings.Cut(transcript, "To wake it, run: ")
	_, err := old.Paste(command)
	require.NoError(old, err, transcript)
	old.Ready("gw")
}

func TestAHibernatedServiceMovesWithItsPasswordsAndThePVCsThatTheUserNames(t *testing.T) {
	old, volumes := hibernated(t, "move-hibernated", "replicas: 2",
		"storage: [{type: persistent, path: /data, size: 1Gi, deleteClaim: true}]",
		"domains: [{name: shop, passwordMap: [{alias: db, generate: true}]}]")
	transcript := old.Migrate()
	assert.Contains(t, transcript, `the path "/data" would get empty volumes`)
	assert.Contains(t, transcript, "deleteClaim deletes the PVCs")
	wakeAsAdvised(old, transcript)
	assert.Equal(t, volumes, old.Volumes())
	old.HasItsPasswords()
	old.Becomes("pvc/"+ibm.VolumeName("/data")+"-gw-1", ".metadata.ownerReferences[*].name", "gw")
}

func TestAHibernatedServiceDoesNotWakeWithOtherFirmwareBeforeItsMove(t *testing.T) {
	old, _ := hibernated(t, "move-woken")
	old.Kubectl("annotate", "dp/gw", datapower.PauseAnnotation+"-", datapower.HibernateAnnotation+"-")
	old.Says("dp/gw", "Deployed", "False ForeignGateways", "kubectl datapower migrate gw")
	old.Migrate()
	assert.Equal(t, old.Image, old.Pods()[0].Spec.Containers[0].Image)
}

func TestAHibernatedServiceThatHasLostItsStatusIsCheckedToo(t *testing.T) {
	old, volumes := hibernated(t, "move-restored", rollouttest.WithVolume,
		"domains: [{name: shop, passwordMap: [{alias: db, generate: true}]}]")
	old.PatchStatus("dp/gw", `{"status":{"generated":null,"versions":null}}`)
	_, refusal := rollouttest.Migrate(old.Env, "y\n")
	require.ErrorContains(t, refusal, "would change the generated password")
	follow(old.Env, refusal, "kubectl annotate")
	wakeAsAdvised(old, old.Migrate())
	assert.Equal(t, volumes, old.Volumes())
}

func TestAStopOrAHibernationHidesNoGatewayOfAnotherOperator(t *testing.T) {
	old := shared.StartForeign(t, "move-stopped", false)
	for _, annotation := range []string{"datapower.ibm.com/stop", "datapower.ibm.com/hibernate"} {
		old.Kubectl("annotate", "dp/gw", annotation+"=true")
		old.Says("dp/gw", "Warning", "True")
		old.Says("dp/gw", "Pending", "True ForeignGateways")
		old.Says("dp/gw", "Available", "True")
		assert.Equal(t, "2/2", old.Field("dp/gw", ".status.gateways"))
		old.Kubectl("annotate", "dp/gw", annotation+"-")
		old.Says("dp/gw", "Warning", "False")
	}
}

func TestNoEditAddsAMistakeToAMoveOrTakesTheNameOfAKeptVolume(t *testing.T) {
	old := shared.StartForeign(t, "move-edited", true, rollouttest.Metering,
		"updateStrategy: {mode: automatic}", "domains: [{name: shop, dpApp: {config: [shop]}}]",
		"nodeSelector: {example.com/pool: missing}")
	old.Apply(rollouttest.ConfigMap("shop", "statistics\n"))
	_, err := old.Exec(rollouttest.PluginCommand(t.Context(), old.Env, "migrate", "gw", "--yes", "--timeout=5s",
		"--operator-namespace="+old.Namespace), "")
	require.ErrorContains(t, err, "Ended the pause")
	old.Says("dp/gw", "Deployed", "True")

	const marked = `action check\n# VALUE REMOVED: parameter\n  parameter a b\nexit\n`
	old.Patch("configmap/shop", `{"data":{"a.cfg":"`+marked+`"}}`)
	old.Says("dp/gw", "Irreconcilable", "True", "adds this mistake to the move")
	old.Patch("configmap/shop", `{"data":{"a.cfg":"statistics\n"}}`)
	old.Patch("dp/gw", fmt.Sprintf(`{"spec":{"extraVolumes":[{"name":%q,"emptyDir":{}}]}}`, ibm.VolumeName("/data")))
	old.Says("dp/gw", "Irreconcilable", "True", "which another volume of the pod has")
	old.Patch("dp/gw", `{"spec":{"extraVolumes":null,"nodeSelector":null}}`)
	old.Ready("gw")
}

func TestExposeTakesOverNoServiceOfAnotherOperator(t *testing.T) {
	old := shared.StartForeign(t, "move-exposed", true, rollouttest.Metering)
	leftover := fmt.Sprintf(`{apiVersion: v1, kind: Service, spec: {clusterIP: None, selector: {app: gw}},
  metadata: {name: gw, ownerReferences: [{apiVersion: datapower.ibm.com/v1beta3, kind: DataPowerService, name: gw,
    uid: %s, controller: true}]}}`, old.Service.UID)
	old.Apply(leftover)
	created := old.Get("service/gw").GetCreationTimestamp()
	old.Eventually("the hash key will be younger", func() bool { return time.Since(created.Time) > time.Second })
	old.Migrate()
	old.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":8080}]}}}`)
	const deletion = "kubectl delete service gw -n move-exposed"
	old.Says("dp/gw", "ReleaseFailed", "True", "Service gw", deletion)

	// Release 0.7.0 has taken such a Service over.
	old.Kubectl("label", "service/gw", "helm.sdk.operatorframework.io/owner-uid="+string(old.Service.UID))
	old.Becomes("service/gw", ".spec.ports[0].name", "web")
	old.Says("dp/gw", "Warning", "True", "Service gw has no address", deletion)
	_, err := old.Paste(deletion + " --wait=false")
	require.NoError(t, err)
	old.Changes("service/gw", ".spec.clusterIP", "None")
	old.Eventually("the warning ends", func() bool {
		return !strings.Contains(env.Condition(old.Get("dp/gw"), "Warning"), "no address")
	})
}

func TestPlanForeseesTheRefusalsOfANewServiceOnExistingPVCs(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "plan-new")
	const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, labels: {%s}},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	e.Apply(fmt.Sprintf(claim, "storage-data-logs-gw-0", "datapower.ibm.com/service: logs-gw"))
	e.Apply(fmt.Sprintf(claim, "old-gw-0", "datapower.ibm.com/storage: "+
		datapower.StorageMark("gw", "/opt/ibm/datapower/drouter/config")))
	for path, cause := range map[string]string{
		"/data/logs":                        "belongs to the service logs-gw",
		"/opt/ibm/datapower/drouter/config": "PVC old-gw-0 may have passwords",
	} {
		manifest := env.Service("gw", "storage: [{type: persistent, size: 1Gi, path: "+path+"}]",
			"domains: [{name: shop, settings: {passphrase: {generate: true}}}]")
		row := rollouttest.Plan(e, manifest)[0]
		assert.Equal(t, "refused", row.Effect)
		assert.Contains(t, row.Cause, cause)
		e.Apply(manifest)
		e.Says("dp/gw", "Deployed", "False", cause)
		e.Kubectl("delete", "dp/gw")
	}
}
