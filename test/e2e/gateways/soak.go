// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	soakTimeout = 20 * time.Second
	// soakingGate sends the content of the Secret mood, so that a test decides when a script begins to fail.
	soakingGate = `
expose: {ports: [{name: http, port: 8080}]}
rolloutGate:
  timeoutSeconds: %.0f
  autoPromote: false
  requests:
  - {name: backend, port: 8082}
  - name: greeting
    port: 8080
    headers: [{name: X-Mood, valueFrom: {secretKeyRef: {name: mood, key: mood}}}]
    expect: {bodyContains: shop}`
	// forwarder has the commands of a second gateway service, which only the gate's request backend uses.
	forwarder = `source-http "forward"
  port 8082
  allowed-features "HTTP-1.1+GET"
exit
mpgw "forward"
  front-protocol "forward"
  type static-backend
  backend-url "` + plainBackend + `"
  request-type preprocessed
  response-type preprocessed
exit
`
	// moodyResponse is right until the mood turns bad.
	moodyResponse = `require("header-metadata").current.get("X-Mood") === "bad" ? {"error": "late"} : ` + shopResponse
)

// Soaks lets a bad and a good change soak under load, with three peered gateways and with one gateway.
func Soaks(t *testing.T, cluster *env.Env, options Options) {
	t.Helper()
	for name, shape := range map[string]struct{ canary, fields string }{
		"soak-peered":    {"shop-2", "{replicas: 3, peering: [{name: sessions, domain: shop}]}"},
		"soak-extra-pod": {"shop-1", "{replicas: 1, updateStrategy: {mode: automatic, maxSurge: 1}}"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			unwritten := &report{options: options, stopped: func() error { return nil }}
			r := newRun(t, cluster.At(name), unwritten, step{name: name})
			t.Cleanup(func() { r.Kubectl("delete", "namespace", r.Namespace) })
			r.prepare()
			soak(r, shape.canary, shape.fields)
			t.Log(unwritten.text())
		})
	}
}

func soak(r *Run, canary, fields string) {
	r.startBackend()
	r.createShopInputs()
	r.setMood("good")
	r.setShopResponse(shopResponse)
	r.Patch(shopFiles, fmt.Sprintf(`{"data": {"with-backend.cfg": %q}}`, forwarder))
	r.createShopService(fields, fmt.Sprintf(soakingGate, soakTimeout.Seconds()))
	r.Ready("shop")
	r.startLoad()
	stable := r.Field("pod/shop-0", podRevision)

	r.checkUnderLoad("the rollback of a script that fails later", func() {
		r.setShopResponse(moodyResponse)
		r.awaitSoak(canary)
		r.setMood("bad")
		r.stopped(rolloutstate.Rejected, datapower.ReasonRequestFailed, "passes the request")
		r.Eventually("only the stable revision is left", func() bool {
			return r.Kubectl("get", "pods", "--output=name", "--selector="+datapower.ServiceLabel+
				"=shop,controller-revision-hash!="+stable) == ""
		})
		r.undo()
		r.setMood("good")
	})
	r.checkUnderLoad("a good change that soaks during an outage of the backend", func() {
		r.setShopResponse(`{"hello": "shop", "version": 2}`)
		r.awaitSoak(canary)
		r.outlastsOutage(canary)
		_, err := r.plugin("rollout", "promote", "shop")
		require.NoError(r, err)
		_, err = r.plugin("rollout", "status", "shop", "--timeout=10m")
		require.NoError(r, err)
		assert.NotEqual(r, stable, r.Field("pod/shop-0", podRevision))
	})
	r.Check("no request has failed", r.noRequestFailed)
}

func (r *Run) setMood(mood string) { r.Apply(secret("mood", map[string]string{"mood": mood})) }

// awaitSoak waits until the canary is a ready endpoint of the client Service, and the service waits for a person.
func (r *Run) awaitSoak(canary string) {
	r.Helper()
	r.Says("dp/shop", "Reconciling", "True "+datapower.ReasonAwaitingPromotion)
	r.Eventually("the canary is an endpoint", func() bool {
		ready := `--output=jsonpath={..endpoints[?(@.targetRef.name=="` + canary + `")].conditions.ready}`
		return r.Kubectl("get", "endpointslices", "--selector=kubernetes.io/service-name=shop", ready) == "true"
	})
}

// outlastsOutage removes the backend for a whole check and two timeouts. The canary must serve all the time.
func (r *Run) outlastsOutage(canary string) {
	const gateState = `{.metadata.uid} {.status.conditions[?(@.type=="` + datapower.PodConditionRolloutGate + `")]}`
	before := r.Field("pod/"+canary, gateState)
	r.Delete("pod/backend")
	r.Eventually("the canary cannot reach the backend", func() bool {
		status, _ := r.Fetch(canary, 8082, "/")
		return status == http.StatusInternalServerError
	})
	time.Sleep(gate.SoakPause + 2*soakTimeout)
	assert.Equal(r, before, r.Field("pod/"+canary, gateState))
	assert.Equal(r, rolloutstate.Soaking, r.state())
}
