//go:build slow

package monitor_test

import (
	"encoding/pem"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/monitortest"
)

func TestADeletedPodLeavesNoTrace(t *testing.T) {
	s := shared.Peered(t, "deleted-pod")
	s.Lose("gw-2")()
	s.Healed(3)
	s.CheckWork(monitortest.Debounce)
	s.CheckPrimariesLast()
	assert.Equal(t, "Healed 4 4", s.Field("dpm/gw", "{.status.lastWork.result} {.status.lastWork.stalePeersFound} {.status.lastWork.resetsDone}"),
		"two gateways, two peerings each")
	assert.Equal(t, "gw-0 gw-1 gw-2", s.Field("dpm/gw", ".status.gateways[*].name"))
	assert.Equal(t, "peering-0 peering-1", s.Field("dpm/gw", ".status.gateways[0].peerings[*].name"))
	s.Event("gw", "PeeringReset", "pod gw-0")

	described := s.Kubectl("describe", "dpm", "gw")
	for _, text := range []string{"Result:", "Healed", "Gateways:", "Stale Peers Found:", "PeeringHealthy", "PeeringReset"} {
		assert.Contains(t, described, text)
	}
	assert.Regexp(t, `NAME +PHASE +LAST EVENT +WORK PENDING +WORK IN-PROGRESS +AGE +PEERING HEALTHY +REASON\n`+
		`gw +Running + false +false`, s.Kubectl("get", "dpm"))
	var log strings.Builder
	for line := range strings.Lines(s.Program("sidecar").Log(0)) {
		if strings.Contains(line, `"Observed Pod event"`) && strings.Contains(line, `"Pod.Namespace":"deleted-pod"`) {
			log.WriteString(line)
		}
	}
	for _, key := range []string{`"Monitor.Name":"gw"`, `"Pod.Name":"gw-2"`, `"Pod.UID":"`, `"Pod.IP":"`, `"Reason":"`, `"Message":"`, `"level":"info"`} {
		assert.Contains(t, log.String(), key)
	}
	assert.Regexp(t, `result="healed",strategy="action"\} [1-9]`,
		shared.Scrape(t, "datapower_operator_peering_resets_total"))
	assert.NotEmpty(t, shared.Scrape(t, "datapower_operator_monitor_pod_events_total"))
}

func TestScalingDownAndUpHeals(t *testing.T) {
	t.Parallel()
	s := shared.Peered(t, "scaling")
	for _, replicas := range []int{5, 2, 5} {
		s.Kubectl("scale", "dp/gw", fmt.Sprintf("--replicas=%d", replicas))
		s.Healed(replicas)
	}
	s.CheckWork(monitortest.Debounce)
}

func TestAnUpdateReplacesTheGatewaysOneByOneAndNoPrimaryEnds(t *testing.T) {
	t.Parallel()
	s := shared.Peered(t, "update")
	before := shared.Fleet.Requests().Last()
	s.Patch("dp/gw", `{"spec":{"env":[{"name":"TZ","value":"Europe/Berlin"}]}}`)
	s.RolledOut()
	s.Healed(3)
	s.CheckWork(monitortest.Debounce)
	for name, member := range s.Instance("gw-0").Members() {
		assert.True(t, member.IsPrimary(), "the lowest gateway is the primary of %s in the end", name)
	}
	moved := 0
	for _, request := range shared.Fleet.Requests().Since(before) {
		if strings.HasPrefix(request.Instance, "update/") && strings.Contains(request.Body, "GatewayPeeringSwitchPrimary") {
			moved++
		}
	}
	assert.GreaterOrEqual(t, moved, 4, "two peerings, each moved away from the primary and back")
	assert.Contains(t, s.Kubectl("get", "dpr"), "WORK COMPLETE")
}

func TestAllPodsAtOnceHeal(t *testing.T) {
	t.Parallel()
	s := shared.Peered(t, "all-pods")
	deleteAllPods(s)
	s.Healed(3)
	s.CheckWork(monitortest.Debounce)
}

func deleteAllPods(s *monitortest.Service) {
	s.Helper()
	before := strings.Fields(s.Kubectl("get", "pods", "--output=jsonpath={.items[*].metadata.uid}"))
	s.Kubectl("delete", "pods", "--all", "--wait=false") // See DeleteRecreated for why kubectl must not wait.
	s.Eventually("the deleted pods are gone", func() bool {
		now := s.Kubectl("get", "pods", "--output=jsonpath={.items[*].metadata.uid}")
		return !slices.ContainsFunc(before, func(uid string) bool { return strings.Contains(now, uid) })
	})
}

func TestAMonitorThatNamesAnAuthorityTrustsNoOtherCertificate(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "strict")
	other, err := gateway.NewAuthority()
	require.NoError(t, err)
	for name, issuer := range map[string]*gateway.Authority{"right": shared.Authority, "wrong": other} {
		certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: issuer.Certificate().Raw})
		e.Kubectl("create", "secret", "generic", name, "--from-literal=ca.crt="+string(certificate))
	}
	s := shared.Peered(t, "strict", "restManagement: {tls: {secretName: right}}")
	s.Patch("dpm/gw", `{"spec":{"restManagement":{"tls":{"secretName":"wrong"}}}}`)
	s.Says("dpm/gw", "PeeringHealthy", "False CertificateNotTrusted")
}

func TestNothingIsWrittenWhileAllIsWell(t *testing.T) {
	s := shared.Peered(t, "steady")
	for _, pod := range []string{"gw-0", "gw-1", "gw-2"} {
		s.Eventually("the firmware of "+pod+" is known", func() bool {
			return strings.Contains(s.Facts(pod), "firmware")
		})
	}
	before, asked := s.Field("dpm/gw", ".metadata.resourceVersion"), shared.Fleet.Requests().Last()
	shared.KillSidecar(t)
	paths := func() (all []string) {
		for _, request := range shared.Fleet.Requests().Since(asked) {
			if strings.HasPrefix(request.Instance, "steady/") {
				all = append(all, request.Path)
			}
		}
		return all
	}
	s.Eventually("the new process inspects the gateways", func() bool { return strings.Contains(strings.Join(paths(), " "), "GatewayPeeringStatus") })
	s.Kubectl("annotate", "pod", "gw-0", "touched=yes")
	s.Idle(env.Operator)
	assert.Equal(t, before, s.Field("dpm/gw", ".metadata.resourceVersion"), "neither the inspection nor the annotation is written")
	assert.NotContains(t, paths(), "/", "the new process knows the certificates, and needs no first contact")
	assert.NotContains(t, paths(), "/mgmt/status/default/FirmwareVersion3", "it knows the firmware, too")

	asked = shared.Fleet.Requests().Last()
	s.Kubectl("annotate", "dpm", "gw", "datapower.ibm.com/inspect=now")
	s.Eventually("the annotation asks for an inspection", func() bool { return strings.Contains(strings.Join(paths(), " "), "GatewayPeeringStatus") })
}

// The test writes what a node would say about the image.
func TestPodsThatCannotStartAreLogged(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "cannot-start")
	s.Apply(env.Service("gw", "nodeSelector: {kubernetes.io/hostname: none}"))
	logged := func(message, reason string) {
		s.Eventually(message, func() bool {
			for line := range strings.Lines(s.Program("sidecar").Log(0)) {
				if strings.Contains(line, `"`+message+`"`) && strings.Contains(line, `"Pod.Namespace":"cannot-start"`) && strings.Contains(line, `"Reason":"`+reason+`"`) {
					return true
				}
			}
			return false
		})
	}
	logged("Warning: Pod failed to schedule", "Unschedulable")
	s.PatchStatus("pod/gw-0", `{"status":{"containerStatuses":[{"name":"datapower","ready":false,"restartCount":0,"image":"i","imageID":"",`+
		`"state":{"waiting":{"reason":"ErrImagePull","message":"not found"}}}]}}`)
	logged("Warning: Container is in waiting state", "ErrImagePull")
}

func TestAMonitorWithoutAServiceWaitsForIt(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "lonely")
	s.Apply(env.Monitor("gw"))
	s.Becomes("dpm/gw", "{.status.phase} {.status.conditions[0].reason}", "Pending ServiceNotFound")
}

// The annotation is what the conversion keeps of the monitor's settings in a v1beta1 service.
func TestTheSettingsOfV1beta1GiveTheSameTimings(t *testing.T) {
	t.Parallel()
	s := shared.Service(t, "legacy-settings")
	s.Apply(env.Peered("gw", 2))
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/v1beta1-datapower-monitor="+
		`{"image":"docker.io/ibmcom/datapower-monitor:latest","lifecycleDebounceMs":4000,"peeringRecoveryCheckIntervalMs":2000}`)
	const settings = "{.spec.lifecycleDebounceMs} {.spec.peeringRecoveryCheckIntervalMs} {.spec.monitorGatewayPeering}"
	s.Becomes("dpm/gw", settings, "4000 2000 false")
	s.Ready("gw")
	const work = "{.status.workPending} {.status.workInProgress} {.status.lastWork.result}"
	s.Becomes("dpm/gw", work, "false false NotMonitored")
	s.Record()
	s.Delete("pod/gw-0")
	s.Becomes("dpm/gw", ".status.workPending", "true")
	s.Becomes("dpm/gw", work, "false false NotMonitored")
	s.CheckWork(4 * time.Second)
	assert.Empty(t, shared.Fleet.Resets(s.Namespace, "gw"))

	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":2000}}`)
	s.Becomes("dpm/gw", ".status.observedGeneration", s.Field("dpm/gw", ".metadata.generation"))
	assert.Equal(t, "2000 2000 false", s.Field("dpm/gw", settings), "what the user makes of them stays")
}
