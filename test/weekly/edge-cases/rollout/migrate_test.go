// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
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
	e := shared.StartForeign(t, "move-refused", false, "domains: [{name: shop, dpApp: {config: [shop]}}]")
	e.Apply(rollouttest.ConfigMap("shop", peering))
	s := &rollouttest.Service{Env: e}
	before := s.UIDs("statefulset/gw", "pod/gw-0", "pod/gw-1")
	e.Says("dp/gw", "ReleaseFailed", "True")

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
			"{name: shop, dpApp: {config: [greeter], local: [script]}}]")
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

func TestAMoveByHandThatHasStoppedHalfwayStillRefusesOtherVolumes(t *testing.T) {
	e := shared.StartForeign(t, "move-by-hand", true, rollouttest.Metering,
		"storage: [{type: persistent, path: /other, size: 1Gi}]")
	_, err := rollouttest.Migrate(e, "y\n")
	require.ErrorContains(t, err, "the PVCs of pod gw-0 differ")

	e.Kubectl("delete", "statefulset", "gw", "--cascade=orphan")
	e.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/pause-")
	e.Says("dp/gw", "Deployed", "True")
	replace := func(pod string) {
		e.DeleteRecreated("pod/" + pod)
		e.Kubectl("annotate", "statefulset", "gw", "--overwrite", "--field-manager=migration", "moved="+pod)
		e.Kubectl("wait", "--for=create", "pod/"+pod, "--timeout=1m")
		e.Kubectl("wait", "--for=condition=Ready", "pod/"+pod, "--timeout=1m")
	}
	replace("gw-0")
	_, err = rollouttest.Migrate(e, "y\n")
	require.ErrorContains(t, err, "the PVCs of pod gw-1 differ")
	replace("gw-1")
	e.Ready("gw")
}
