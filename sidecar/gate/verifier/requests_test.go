// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/requestsender"
)

func healthy(string, string, int) int { return 200 }

func TestPassingRequestsDelayNoRollout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, healthy)
		_, without := b.decide(b.verifying("shop", "plain"))
		assert.Empty(t, b.received)
		verdict, with := b.decide(b.verifying("shop", "gw", get("/a")))
		assert.True(t, verdict.Passed)
		assert.Equal(t, without, with)
		assert.Equal(t, map[string][]string{canaryIP: {"/a", "/a"}}, b.received)
	})
}

func TestAFailingRequestIsRejectedAtTheTimeout(t *testing.T) {
	broken := func(ip, path string, _ int) int {
		return map[bool]int{true: 500, false: 200}[ip == canaryIP || path == "/a"]
	}
	flapping := func(_, _ string, n int) int { return []int{200, 200, 500, 500}[n%4] }
	for name, c := range map[string]struct {
		status  func(string, string, int) int
		between func(*bench)
		message string
	}{
		"only the canary fails": {broken, func(*bench) {}, "request b failed: the status is 500 instead of 2xx; " +
			"the rollout gate found this in pod gw-1; the old gateway in pod gw-0 passes the request"},
		"both fail": {func(string, string, int) int { return 503 }, func(*bench) {},
			"fails the request too (the status is 503 instead of 2xx)"},
		"the response flaps":     {flapping, func(*bench) {}, "request a failed"},
		"the container restarts": {broken, (*bench).restartCanary, "request b failed"},
		"the sidecar restarts":   {broken, (*bench).restart, "request b failed"},
		"no reading is usable":   {broken, func(b *bench) { b.problem.Passing = true }, "request b failed"},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, c.status)
			verdict, took := b.decide(b.verifying("shop", "gw", get("/a"), get("/b")), func() { c.between(b) })
			assert.Equal(t, datapower.ReasonRequestFailed, verdict.Reason, name)
			assert.Contains(t, verdict.Message, c.message, name)
			assert.NotRegexp(t, "backend|NetworkPolicy", verdict.Message, "the gate does not guess a cause")
			assert.Equal(t, benchTimeout, took, name)
			assert.ElementsMatch(t, []string{"/a", "/b"}, b.received[oldIP], "an old gateway gets each request once")
		})
	}
}

func TestOnlyARejectedChangeSuggestsAnUndo(t *testing.T) {
	for isFirst, advice := range map[bool]string{
		false: ": correct, retry or accept the change, or run kubectl datapower rollout undo gw -n ns",
		true:  ": correct or accept the configuration, or run kubectl datapower rollout retry gw -n ns",
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, func(string, string, int) int { return 503 })
			key := b.verifying("shop", "gw", get("/a"))
			b.editPlan(func(plan *rolloutstate.Plan) { plan.FirstInstallation = isFirst })
			verdict, _ := b.decide(key)
			service := &metav1.ObjectMeta{Namespace: "ns", Name: "gw"}
			assert.Equal(t, verdict.Message+advice, rolloutstate.Plan{}.Advice(verdict, service))
		})
	}
}

func TestEachPodOfAFirstInstallationSaysWhyItGetsNoTraffic(t *testing.T) {
	const held = "the first installation has not passed its requests"
	for name, c := range map[string]struct {
		verdict rolloutstate.Verdict
		want    []string
	}{
		"during the check": {want: []string{"request a failed: the status is 503 instead of 2xx", held}},
		"new pods after the rejection": {
			rolloutstate.Verdict{Reason: datapower.ReasonRequestFailed}, []string{held, held},
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, func(string, string, int) int { return 503 })
			key := b.verifying("shop", "gw", get("/a"))
			b.editPlan(func(plan *rolloutstate.Plan) { plan.FirstInstallation, plan.Verdict = true, c.verdict })
			pod := &corev1.Pod{}
			edit(b, "gw-1", pod, func(*corev1.Pod) {})
			edit(b, "gw-0", &corev1.Pod{}, func(first *corev1.Pod) { first.Labels, first.Spec = pod.Labels, pod.Spec })
			b.send(key)
			b.gate(key)
			for ordinal, want := range c.want {
				edit(b, fmt.Sprint("gw-", ordinal), pod, func(*corev1.Pod) {})
				assert.Equal(t, want, gatewaypod.Condition(pod, datapower.PodConditionRolloutGate).Message, name)
			}
		})
	}
}

func TestARequestThatRecoversInTimePasses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, func(_, _ string, n int) int { return map[bool]int{true: 503, false: 200}[n < 5] })
		verdict, took := b.decide(b.verifying("shop", "gw", get("/a")))
		assert.True(t, verdict.Passed)
		assert.Equal(t, 5*requestsender.RoundPause, took, "a failed request is repeated at this rate")
		assert.Empty(t, b.received[oldIP])
	})
}

func TestAPassHoldsOnlyForItsRunOfTheContainer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, healthy)
		key := b.verifying("shop", "gw", get("/a"))
		b.send(key)
		b.restartCanary()
		for range 100 {
			require.Zero(t, b.gate(key), "the gate has decided without requests")
			time.Sleep(time.Second)
		}
		verdict, _ := b.decide(key)
		assert.True(t, verdict.Passed)
		assert.Len(t, b.received[canaryIP], 4, "each run gets two rounds")
	})
}

func TestARequestThatWasNotSentHasNotPassed(t *testing.T) {
	request := get("/a")
	request.TLS = &v1beta3.RequestTLS{CASecret: "absent"}
	for message, c := range map[string]struct {
		request v1beta3.GateRequest
		prepare func(*bench)
	}{
		"Secret absent does not exist": {request, func(*bench) {}},
		"the pod is in the host's network": {get("/a"), func(b *bench) {
			edit(b, "gw-1", &corev1.Pod{}, func(pod *corev1.Pod) { pod.Spec.HostNetwork = true })
		}},
		"differs from the deployed requests": {get("/a"), func(b *bench) {
			edit(b, "gw", &v1beta3.DataPowerService{}, func(s *v1beta3.DataPowerService) { s.Spec.RolloutGate = nil })
		}},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, healthy)
			key := b.verifying("shop", "gw", c.request)
			c.prepare(b)
			verdict, _ := b.decide(key)
			assert.Equal(t, datapower.ReasonRequestFailed, verdict.Reason)
			assert.Contains(t, verdict.Message, message)
			assert.Empty(t, b.received, message)
		})
	}
}

func TestRequestsGoOnlyToPodsOfTheService(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, healthy)
		key := b.verifying("shop", "gw", get("/a"))
		cache := newBench(t, nil) // The cache still shows the pod with its owner.
		cache.verifying("shop", "gw", get("/a"))
		edit(b, "gw-1", &corev1.Pod{}, func(pod *corev1.Pod) { pod.OwnerReferences = nil })
		b.send(key)
		b.sender.Client = cache.Client
		b.send(key)
		assert.Empty(t, b.received)
	})
}

func TestTheDeployedRequestsAreSentWhileTheSpecIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, healthy)
		key, record := b.verifying("shop", "gw", get("/deployed")), rolloutrecord.Record{}
		edit(b, "gw", &v1beta3.DataPowerService{}, func(service *v1beta3.DataPowerService) {
			var err error
			record.Desired.Spec, err = json.Marshal(service.Spec)
			require.NoError(t, err)
			service.Spec.RolloutGate.Requests[0] = get("/refused")
		})
		encoded, err := record.Encode()
		require.NoError(t, err)
		stored := &corev1.ConfigMap{BinaryData: map[string][]byte{rolloutrecord.RecordKey: encoded}}
		stored.Namespace, stored.Name = "shop", revision.RecordName("gw")
		require.NoError(t, b.Create(t.Context(), stored))
		verdict, _ := b.decide(key)
		assert.True(t, verdict.Passed)
		assert.Equal(t, []string{"/deployed", "/deployed"}, b.received[canaryIP])
	})
}

func TestRequestsCanComeFromTheChartValues(t *testing.T) {
	loaded, err := config.LoadWith("../../../watches.yaml", nil, config.ChartValues{
		config.ServiceValuesKey: "rolloutGate: {requests: [{name: a, port: 8080, path: /a}]}",
	})
	require.NoError(t, err)
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, healthy)
		b.sender.Config = loaded.Service
		key := b.verifying("shop", "gw", get("/a"))
		edit(b, "gw", &v1beta3.DataPowerService{}, func(s *v1beta3.DataPowerService) { s.Spec.RolloutGate = nil })
		verdict, _ := b.decide(key)
		assert.True(t, verdict.Passed, verdict.Message)
	})
}

// The simulated clock stands still while the gateways hang, so nothing here can have waited for a timeout.
func TestTenantsWhoseGatewaysHangDelayNoOtherService(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, func(_, path string, _ int) int { return map[string]int{"/hang": hang, "/a": 200}[path] })
		const tenants, services = 20, 8
		start, workers := time.Now(), make(chan struct{}, requestsender.MaxRounds)
		var rounds sync.WaitGroup
		for n := range tenants * services {
			key := b.verifying(fmt.Sprint("tenant-", n%tenants), fmt.Sprint("gw", n), get("/hang"))
			workers <- struct{}{}
			rounds.Go(func() { b.send(key); <-workers })
			synctest.Wait()
			assert.Zero(t, b.gate(key), "the monitor of the same service goes on")
		}
		assert.Len(t, workers, tenants*requestsender.MaxRoundsOfNamespace)
		key := b.verifying("shop", "gw", get("/a"))
		workers <- struct{}{}
		b.send(key)
		assert.Zero(t, time.Since(start))
		verdict, took := b.decide(key)
		assert.True(t, verdict.Passed)
		assert.Equal(t, gate.ReadingPause, took)
		rounds.Wait()
	})
}
