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
	// moodyResponse is right until the mood turns bad.
	moodyResponse = `require("header-metadata").current.get("X-Mood") === "bad" ? {"error": "late"} : ` + shopResponse

	// clientsGate has no request, so only the logs can show that clients are harmed.
	clientsGate = `
replicas: 2
expose: {ports: [{name: http, port: 8080}, {name: backend, port: 8082}]}
rolloutGate: {soakSeconds: %.0f}`
	// refusingScript refuses the clients that lack a token. Its argument runs for the other clients.
	refusingScript = `if (require("header-metadata").current.get("X-Token") === "none") session.reject("no token");
else { %s; session.output.write(` + shopResponse + `); }
`
	// unluckyClients sends a request without a token and a request for the backend, several times a second.
	unluckyClients = `send() {
  { printf 'GET / HTTP/1.1\r\nHost: shop\r\nX-Token: none\r\nConnection: close\r\n\r\n' >&3 &&
    while read -r -t 2 _ <&3; do :; done; } 3<>"/dev/tcp/$SHOP_SERVICE_HOST/$1"
}
while sleep 0.2; do send 8080; send 8082; done`
	// clientsSoak is long enough for a rejection.
	clientsSoak = 4*gate.SoakPause + gate.SoakPause/2
)

// Soaks lets a bad and a good change soak under load, with three peered gateways and with one gateway. Two further
// services have no requests in their gate, so their clients decide.
func Soaks(t *testing.T, cluster *env.Env, options Options) {
	t.Helper()
	for name, run := range map[string]func(*Run){
		"soak-peered": func(r *Run) { soak(r, "shop-2", "{replicas: 3, peering: [{name: sessions, domain: shop}]}") },
		"soak-extra-pod": func(r *Run) {
			soak(r, "shop-1", "{replicas: 1, updateStrategy: {mode: automatic, maxSurge: 1}}")
		},
		"soak-harmed-clients":  harmedClients,
		"soak-unlucky-clients": unharmedClients,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			unwritten := &report{options: options, stopped: func() error { return nil }}
			r := newRun(t, cluster.At(name), unwritten, step{name: name})
			t.Cleanup(func() { r.Kubectl("delete", "namespace", r.Namespace) })
			r.prepare()
			run(r)
			t.Log(unwritten.text())
		})
	}
}

func soak(r *Run, canary, fields string) {
	r.startBackend()
	r.createShopInputs()
	r.setMood("good")
	r.setShopResponse(shopResponse)
	r.Patch(shopFiles, fmt.Sprintf(`{"data": {"with-backend.cfg": %q}}`, forwarding(8082, plainBackend)))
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

// startWithClients starts two gateways under load, and returns their revision.
func (r *Run) startWithClients() (stable string) {
	r.createShopInputs()
	r.setShopScript(fmt.Sprintf(refusingScript, "0"))
	r.Patch(shopFiles, fmt.Sprintf(`{"data": {"with-backend.cfg": %q}}`, forwarding(8082, plainBackend)))
	r.createShopService(fmt.Sprintf(clientsGate, clientsSoak.Seconds()))
	r.Ready("shop")
	r.startLoad()
	return r.Field("pod/shop-0", podRevision)
}

func harmedClients(r *Run) {
	stable := r.startWithClients()
	r.Check("a script that throws for a tenth of the clients is rolled back within five minutes", func() {
		r.setShopScript(fmt.Sprintf(refusingScript, `if (Math.random() < 0.1) throw new Error("a tenth")`))
		r.Becomes("dp/shop", ".status.rolloutState", string(rolloutstate.Soaking))
		began := time.Now()
		r.stopped(rolloutstate.Rejected, datapower.ReasonTransactionsFailed, "old gateway 0 (0)")
		r.serves("shop-1", stable)
		r.Note("the stable revision was back after %s", time.Since(began).Round(time.Second))
		assert.Less(r, time.Since(began), 5*time.Minute)
		evidence, err := r.plugin("logs", "shop", "--rejected")
		require.NoError(r, err)
		assert.Contains(r, evidence, "a tenth")
	})
}

func unharmedClients(r *Run) {
	r.startBackend()
	stable := r.startWithClients()
	r.script("unlucky", 1000, "bash", unluckyClients)
	r.checkUnderLoad("a good change with refused clients and an outage of the backend", func() {
		r.setShopScript(fmt.Sprintf(refusingScript, "1"))
		r.Becomes("dp/shop", ".status.rolloutState", string(rolloutstate.Soaking))
		r.Delete("pod/backend")
		_, err := r.plugin("rollout", "status", "shop", "--timeout=10m")
		require.NoError(r, err)
		revision := r.Field("pod/shop-0", podRevision)
		assert.NotEqual(r, stable, revision)
		counted := r.Field("dpr/"+revision, `.status.canary.checks[?(@.name=="errors")]`)
		r.Note("%s", counted)
		assert.Regexp(r, `canary \d{3,} \(\d{2,} faults\).*"Passed"`, counted)
	})
}
