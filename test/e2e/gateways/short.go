// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
)

const shortSpec = `
replicas: 1
updateStrategy: {mode: automatic, maxSurge: 1}
rolloutGate: {requests: [{name: greeting, port: 8080, expect: {bodyContains: shop}}]}
domains:
- {name: default, dpApp: {config: [management, statistics]}}
- name: shop
  dpApp: {config: [shop-config, without-ciphers, statistics], local: [shop-local]}
  certs: [{certType: usrcerts, secret: shop-tls}]`

const statistics = `{apiVersion: v1, kind: ConfigMap, metadata: {name: statistics}, data: {a.cfg: "statistics\n"}}`

const containersReady = `.status.conditions[?(@.type=="ContainersReady")].status`

// short is the short run. It takes four boots: the first gateway, an extra pod with a wrong change, an extra pod with a
// good change, and the first gateway with the good change.
func short(r *Run) {
	const pod = recording.Healthy
	r.createShopInputs()
	r.setShopResponse(shopResponse)
	r.Create(withoutCiphers + statistics)
	r.createShopService(shortSpec, exposed, r.drain())
	// The checks do not wait for the gate, because a report needs the REST responses most when the gate fails.
	r.Becomes("pod/"+pod, containersReady, "True")
	r.Note("image: %s", r.Field("pod/"+pod, ".status.containerStatuses[0].imageID"))
	firmware, _ := r.client(pod).Firmware(r.Context()) // A later check names the error.
	r.Note("the firmware %s has started after %s", cmp.Or(firmware.Version, "of the image"),
		time.Since(r.begin).Round(time.Second))
	r.Check("the gateway has started without a restart", func() { assert.Equal(r, "0", r.Field("pod/"+pod, restarts)) })
	r.Check("a GET has the script's output", r.shopAnswers)
	r.Check("the gateway refuses none of the commands", r.refusesOnlyMkdir)
	r.noteAnswers(pod)
	r.Check("the operator's client reads the responses to all of its REST calls", func() {
		r.call(recording.Calls()...)
	})

	r.settles(rolloutstate.Stable)
	r.conclude(true, "the gate admits the gateway")
	r.startLoad()
	r.Check("the gate rejects a change that names a missing file", r.missingFileIsRejected)
	r.Check("a good change passes the gate", func() {
		first := r.Field("pod/"+pod, ".metadata.uid")
		r.setGateTimeout(120)
		r.setShopResponse(`{"hello": "shop", "version": 2}`)
		r.forgetMissingFile()
		r.Eventually("the gate tries the change", func() bool { return r.state() != rolloutstate.Rejected })
		r.settles(rolloutstate.Stable)
		assert.NotEqual(r, first, r.Field("pod/"+pod, ".metadata.uid"), "The gateway must be replaced.")
	})
	r.Check("no request has failed or got a wrong response", r.noRequestFailed)
	r.Check("the gateway accepts QuiesceDP", func() { r.call(recording.Quiesce) })
}

// refusesOnlyMkdir allows the operator's own mkdir, because the report has that question among its answers.
func (r *Run) refusesOnlyMkdir() {
	log := r.Kubectl("logs", recording.Healthy, "--container="+datapower.ContainerName)
	refused := CommandErrors(log)
	if mkdirAnswer(log) != mkdirWorks {
		refused = slices.DeleteFunc(refused, func(line string) bool { return strings.Contains(line, "mkdir") })
	}
	if len(refused) > 0 {
		r.Error(strings.Join(refused, "\n"))
	}
}

func (r *Run) client(pod string) *gateway.Client {
	return recording.Client(r, r.sender(pod, "admin", password), gateway.DefaultActionTimeout)
}

// call makes calls to the first gateway.
func (r *Run) call(calls ...recording.Call) {
	client := r.client(recording.Healthy)
	for _, call := range calls {
		if err := r.report.stopped(); err != nil {
			r.Fatal(err)
		}
		if err := call.Make(r.Context(), client); err != nil {
			r.Errorf("%s: %v", call.Name, err)
		}
	}
}

func (r *Run) setGateTimeout(seconds int) {
	r.Patch("dp/shop", fmt.Sprintf(`{"spec": {"rolloutGate": {"timeoutSeconds": %d}}}`, seconds))
}

func (r *Run) state() rolloutstate.State {
	return rolloutstate.State(r.Field("dp/shop", ".status.rolloutState"))
}

// settles waits until the service is Ready or its rollout has stopped, and requires a state.
func (r *Run) settles(want rolloutstate.State) {
	r.Helper()
	r.Eventually("the rollout ends", func() bool {
		isReady := strings.HasPrefix(env.Condition(r.Get("dp/shop"), "Ready"), "True")
		return isReady || r.state() == rolloutstate.Rejected || r.state() == rolloutstate.Blocked
	})
	require.Equal(r, want, r.state(), r.Field("dp/shop", summary))
}

func (r *Run) missingFileIsRejected() {
	// The gate waits this long for the object to come up. Meanwhile, the test records the objects of the canary.
	r.setGateTimeout(15)
	r.nameMissingFile()
	r.Eventually("the extra pod has started", func() bool {
		canary := r.Get("pod/" + recording.Canary)
		hasStarted := canary != nil && env.Field(canary, containersReady) == "True"
		return hasStarted || r.state() == rolloutstate.Rejected || r.state() == rolloutstate.Blocked
	})
	canary := r.client(recording.Canary)
	domains, _ := canary.Domains(r.Context()) // These calls only add to the recording.
	for _, domain := range domains {
		_, _ = canary.Status(r.Context(), domain, "ObjectStatus")
	}
	log := outputOf(r.Env, "logs", recording.Canary, "--container="+datapower.ContainerName)
	assert.NoError(r, r.report.save(r.step+"/rejected-"+recording.Canary+".log", log))
	r.settles(rolloutstate.Rejected)
	assert.Contains(r, r.Field("dp/shop", summary), recording.Domain+"/"+recording.BrokenObject)
}
