// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// tlsObjects are those of the hand-written service, and the profile of the question about ciphers.
const tlsObjects = `crypto
  key "shop" "cert:///shop.key"
  certificate "shop" "cert:///shop.crt"
  idcred "shop" "shop" "shop"
  ssl-server "shop"
    ciphers AES_256_GCM_SHA384
    ciphers ECDHE_RSA_WITH_AES_256_GCM_SHA384
    idcred "shop"
  exit
  ssl-server "without-ciphers"
    idcred "shop"
  exit
exit
source-https "https"
  port 8443
  allowed-features "HTTP-1.1+GET+QueryString"
  ssl-config-type server
  ssl-server "shop"
exit
`

// These are timeouts of the gate. A wrong change is rejected sooner to save time, and a good change gets more time
// because the node may be busy.
const (
	projectTimeout = "timeoutSeconds: 30"
	shortTimeout   = "timeoutSeconds: 15"
	longTimeout    = "timeoutSeconds: 120"
)

const containersReady = `.status.conditions[?(@.type=="ContainersReady")].status`

// short is the short run, with the project of kubectl datapower init. It takes four boots: the first gateway, an extra
// pod with a wrong change, an extra pod with a good change, and the first gateway with the good change.
func short(r *Run) {
	const pod = recording.Healthy
	project := r.newProject()
	r.addTLS(project)
	r.Create(project.Manifests())
	// The checks do not wait for the gate, because a report needs the REST responses most when the gate fails.
	r.Becomes("pod/"+pod, containersReady, "True")
	r.detectSimulator() // A run that is killed does not reach the check at the end of the step.
	r.Note("image: %s", r.Field("pod/"+pod, ".status.containerStatuses[0].imageID"))
	firmware, _ := r.client(pod).Firmware(r.Context()) // A later check names the error.
	r.Note("the firmware %s has started after %s", cmp.Or(firmware.Version, "of the image"),
		time.Since(r.begin).Round(time.Second))
	r.Check("the gateway has started without a restart", func() { assert.Equal(r, "0", r.Field("pod/"+pod, restarts)) })
	r.Check("a GET has the script's output", r.shopAnswers)
	r.Check("the gateway refuses none of the commands", r.refusesOnlyMkdir)
	r.noteAnswers(pod)
	r.noteObjectsThatAreDown(pod, gateway.DefaultDomain, recording.Domain)
	r.Check("the operator's client reads the responses to all of its REST calls", func() {
		r.call(recording.Calls()...)
	})

	r.settles(rolloutstate.Stable)
	r.conclude(true, "the gate admits the gateway")
	r.startLoad()
	r.Check("the gate rejects a change that names a missing file", func() { r.missingFileIsRejected(project) })
	r.Check("a good change passes the gate", func() {
		first := r.Field("pod/"+pod, ".metadata.uid")
		project.Edit(guide.ServiceFile, shortTimeout, longTimeout)
		project.Edit(guide.DomainFile, missingFile, "")
		project.SetResponse(`{"hello": "shop", "version": 2}`)
		r.Create(project.Manifests())
		r.Eventually("the gate tries the change", func() bool { return r.state() != rolloutstate.Rejected })
		r.settles(rolloutstate.Stable)
		assert.NotEqual(r, first, r.Field("pod/"+pod, ".metadata.uid"), "The gateway must be replaced.")
	})
	r.Check("no request has failed or got a wrong response", r.noRequestFailed)
	r.Check("the gateway accepts QuiesceDP", func() { r.call(recording.Quiesce) })
}

// newProject runs kubectl datapower init, and creates the project's Secrets.
func (r *Run) newProject(flags ...string) guide.Project {
	project := guide.NewProject(r.Env, r.TempDir(), flags...)
	project.CreateSecrets("ADMIN_PASSWORD=" + password)
	return project
}

// addTLS gives the project a certificate and an HTTPS handler, which the REST calls and the open questions need.
func (r *Run) addTLS(project guide.Project) {
	leaf := newRoot(r, "root").issueLeaf(r, shopHost)
	r.Create(secret("shop-tls", map[string]string{"shop.crt": leaf.chain, "shop.key": leaf.keyPEM()}))
	const domain, gatewayService, handler = "- name: \"shop\"\n", "mpgw \"hello\"\n", "  front-protocol \"http\"\n"
	project.Edit(guide.ServiceFile, domain, domain+"      certs: [{certType: usrcerts, secret: shop-tls}]\n")
	project.Edit(guide.DomainFile, gatewayService, tlsObjects+gatewayService)
	project.Edit(guide.DomainFile, handler, handler+"  front-protocol \"https\"\n")
}

// noteObjectsThatAreDown reports each enabled object that is down. No public record shows which objects a healthy
// gateway of current firmware has in that state.
func (r *Run) noteObjectsThatAreDown(pod string, domains ...string) {
	for _, domain := range domains {
		objects, _ := rows[objectStatus](r, pod, domain, "ObjectStatus") // A later check names the error.
		for _, object := range objects {
			if object.AdminState == "enabled" && object.OpState != "up" {
				cause := strings.TrimSpace(object.EventCode + " " + object.ErrorCode)
				r.Note("down: %s %s/%s: %s", object.Class, domain, object.Name, cause)
			}
		}
	}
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

func (r *Run) state() rolloutstate.State {
	return rolloutstate.State(r.Field("dp/shop", ".status.rolloutState"))
}

// settles waits until the rollout is complete or has stopped, and requires a state.
func (r *Run) settles(want rolloutstate.State) {
	r.Helper()
	r.Eventually("the rollout ends", func() bool {
		service := r.Get("dp/shop")
		state := rolloutstate.State(env.Field(service, ".status.rolloutState"))
		isReady := strings.HasPrefix(env.Condition(service, "Ready"), "True")
		// A service is already Ready while the sidecar completes the rollout.
		isComplete := isReady && state != rolloutstate.Progressing
		return isComplete || state == rolloutstate.Rejected || state == rolloutstate.Blocked
	})
	require.Equal(r, want, r.state(), r.Field("dp/shop", summary))
}

func (r *Run) missingFileIsRejected(project guide.Project) {
	// The gate waits this long for the object to come up. Meanwhile, the test records the objects of the canary.
	project.Edit(guide.ServiceFile, projectTimeout, shortTimeout)
	project.Append(guide.DomainFile, missingFile)
	r.Create(project.Manifests())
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
	assert.Contains(r, r.causeOfStop(), recording.Domain+"/"+recording.BrokenObject)
}

// causeOfStop waits until the status says why the rollout has stopped. After each write of the StatefulSet, the status
// omits the cause for a moment, because that write may have been the correction.
func (r *Run) causeOfStop() (cause string) {
	r.Eventually("the service is stalled", func() bool {
		service := r.Get("dp/shop")
		cause = env.Field(service, summary)
		return strings.HasPrefix(env.Condition(service, datapower.ConditionStalled), "True")
	})
	return cause
}
