// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

const (
	supervised   = "rolloutGate: {autoPromote: false}"
	rolloutState = ".status.rolloutState"
	exposed      = "expose: {ports: [{name: web, port: 8080}]}"
)

// soaks edits a file, waits until the canary serves clients, and returns the revision.
func soaks(s *rollouttest.Service, category string) string {
	s.Helper()
	revision := s.Edit("shop", "b.cfg", "logging category "+category+"\n")
	awaitsPromotion(s, revision)
	return revision
}

func awaitsPromotion(s *rollouttest.Service, revision string) {
	s.Helper()
	s.Says("dpr/"+revision, "Progressing", "True AwaitingPromotion")
	s.Says("dp/gw", "Reconciling", "True AwaitingPromotion", "rollout promote gw", "rollout undo gw")
	s.Becomes("dp/gw", rolloutState, "Soaking")
}

func TestASoakWaitsForAPersonWhoPromotesOrUndoes(t *testing.T) {
	s := shared.Start(t, "soak-supervised", supervised, exposed)
	stable := s.Desired()
	assert.Contains(t, s.Plugin("promote gw", 1), "no canary soaks")
	soaks(s, "first")
	s.Event("gw", "Soaking", "rollout promote gw")
	s.Becomes("service/gw", ".spec.selector.controller-revision-hash", "")
	assert.Contains(t, rollouttest.Plan(s.Env, "")[0].Notes, "the canary soaks until you promote the change")
	assert.Contains(t, s.Plugin("history gw", 0), "Soaking")
	t.Log(s.Plugin("status gw --timeout=1h", 3))
	plugin := filepath.Join(env.NeedPrograms(s), "kubectl-datapower")
	view, err := s.Exec(exec.CommandContext(s.Context(), plugin, "status", "gw", "-n", s.Namespace), "")
	require.NoError(t, err)
	assert.Regexp(t, `(?m)^Next step .* kubectl datapower rollout promote gw -n \S+ --revision=2$`, view)
	assert.NotContains(t, view, "Problem")
	t.Log(view)

	s.Plugin("undo gw --yes", 0)
	s.Plugin("status gw --timeout=3m", 0)
	s.Runs(stable)

	soaks(s, "superseded")
	promoted := soaks(s, "last")
	canary := s.UIDs("pod/gw-2")
	t.Log(s.Plugin("promote gw", 0))
	s.Plugin("status gw --timeout=3m", 0)
	s.Runs(promoted)
	assert.Equal(t, canary, s.UIDs("pod/gw-2"))

	s.Runs(s.Change("secret/gw-admin", rollouttest.SecondPassword)) // A renewal does not soak.
	assert.NotContains(t, s.There("dp/gw").GetAnnotations(), datapower.PromoteRevisionAnnotation)
}

func TestAReturnNeedsNoPromotionButTheReleaseThatItHasReplacedDoes(t *testing.T) {
	s := shared.Start(t, "soak-return", supervised, "replicas: 2", exposed)
	good := s.Desired()
	bad := soaks(s, "bad")
	s.Plugin("promote gw", 0)
	s.Plugin("status gw --timeout=3m", 0)

	s.Plugin("undo gw --yes --to-revision=previous", 0)
	s.Plugin("status gw --timeout=3m", 0)
	s.Runs(good)
	assert.Equal(t, "return: shop/b.cfg", s.Field("dp/gw", ".status.change.cause"))

	assert.Equal(t, bad, soaks(s, "bad"))
}

func TestTheCorrectionOfAReleaseThatCannotStartWaitsForItsPromotion(t *testing.T) {
	s := shared.Start(t, "soak-correction", supervised, "replicas: 2")
	s.Kubectl("create", "serviceaccount", "old")
	awaitsPromotion(s, s.Change("dp/gw", `{"spec": {"serviceAccountName": "old"}}`))
	s.Plugin("promote gw", 0)
	s.Plugin("status gw --timeout=3m", 0)
	s.Delete("serviceaccount/old")
	s.Delete("pod/gw-0")
	s.Delete("pod/gw-1")
	s.Says("dp/gw", "Stalled", "True FailedCreate")

	corrected := s.Change("dp/gw", `{"spec": {"serviceAccountName": null, "env": [{"name": "TZ", "value": "UTC"}]}}`)
	s.Plugin("status gw --timeout=3m", 3)
	s.Says("dp/gw", "Error", "True FailedCreate")
	awaitsPromotion(s, corrected)
	s.Plugin("promote gw", 0)
	s.Plugin("status gw --timeout=3m", 0)
	s.Runs(corrected)
}

func TestAnEditOfTheGateEndsASoakWithoutANewCanary(t *testing.T) {
	s := shared.Start(t, "soak-timed", "rolloutGate: {soakSeconds: 3600}", "replicas: 1",
		"updateStrategy: {mode: automatic, maxSurge: 1}")
	revision := s.Change("dp/gw", rollouttest.NewEnv)
	s.Says("dp/gw", "Reconciling", "True Soaking", "soaking gw-1 since 20", " until 20")
	assert.Contains(t, s.Plugin("status gw --timeout=10m", 3), "outlasts --timeout")
	soak := s.There("dpr/" + revision).GetAnnotations()[datapower.SoakAnnotation]

	s.Patch("dp/gw", `{"spec": {"rolloutGate": {"soakSeconds": 15}}}`)
	s.Plugin("status gw --timeout=3m", 0)
	s.Runs(revision)
	assert.Equal(t, soak, s.There("dpr/" + revision).GetAnnotations()[datapower.SoakAnnotation])
}

func TestTheOnlyGatewayIsNotReadyWhileItSoaks(t *testing.T) {
	s := shared.Start(t, "soak-alone", supervised, "replicas: 1")
	revision := soaks(s, "alone")
	s.Says("dp/gw", "Ready", "False", "ready: 1/1", "not promoted yet")
	s.Plugin("pause gw", 0)
	s.Plugin("promote gw", 0)
	s.Says("dp/gw", "Ready", "True")
	s.Runs(revision)
}

func TestARestartDuringTheSoakIsRolledBackAndKeepsThePeeringsData(t *testing.T) {
	t.Parallel()
	s := shared.CreatePeered(shared.In(t, "soak-restart"), rollouttest.AnyTLS(), supervised)
	stable := s.Desired()
	revision := soaks(s.Service, "crashing")
	s.Restart("gw-2")
	s.Says("dpr/"+revision, "Progressing", "False GatewayFailed", "restarted during the soak", "code 137")
	s.Runs(stable)
	s.Shares("old", "new")
}

func TestARejectedCanaryHandsOverItsPrimary(t *testing.T) {
	t.Parallel()
	s := shared.CreatePeered(shared.In(t, "soak-primary"), rollouttest.AnyTLS(), "replicas: 2",
		"rolloutGate: {autoPromote: false, timeoutSeconds: 20}")
	stable := s.Desired()
	revision := soaks(s.Service, "primary")
	canary := shared.Fleet.Instance(s.Namespace, "gw-1")
	s.DeleteRecreated("pod/gw-0")
	s.Eventually("the canary is the primary", canary.Member("shop", "sessions").IsPrimary)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	s.Shares("old", "during")

	canary.SetFaults(gateway.Faults{Only: "GET /mgmt/status/shop/ObjectStatus", Malformed: true})
	s.Plugin("promote gw", 0)
	s.Says("dpr/"+revision, "Progressing", "False ManagementLost")
	s.Runs(stable)
	s.Shares("old", "during", "after")
	assert.NotContains(t, s.There("dp/gw").GetAnnotations(), datapower.PromoteRevisionAnnotation)
}

func TestAnIdleSoakWritesAndChecksOnceAMinute(t *testing.T) {
	t.Parallel()
	s := shared.CreatePeered(shared.In(t, "soak-idle"), rollouttest.AnyTLS(),
		"rolloutGate: {autoPromote: false, requests: [{name: web, port: 8080}]}")
	awaitsPromotion(s.Service, s.Edit("shop", "b.cfg", "statistics\n")) // The canary then counts its requests.
	s.Becomes("dpm/gw", "{.status.workPending} {.status.workInProgress}", "false false")
	canary := shared.Fleet.Instance(s.Namespace, "gw-2")
	s.Event("gw", "ErrorsNotCounted", "cannot be read") // This cluster serves no logs.
	s.Becomes("dp/gw", ".status.canary.checks[1].result", "Skipped")
	mark := s.Idle(env.Operator)
	first, served := shared.Fleet.Requests().Last(), canary.Served("shop", "web")
	time.Sleep(gate.SoakPause + 10*time.Second)

	isRead := func(r env.Request) bool { return r.Verb == "get" || r.Verb == "list" || r.ObjectRef.Namespace == "" }
	writes := slices.DeleteFunc(s.Requests(env.Operator, mark), isRead)
	assert.LessOrEqual(t, len(writes), 2, "only the time of each count of the errors is stored: %v", writes)
	counts := map[string]int{}
	for _, request := range shared.Fleet.Requests().Since(first) {
		if request.Instance == canary.Name() && strings.HasPrefix(request.Path, "/mgmt/status/shop/") {
			counts[request.Path]++
		}
	}
	assert.Contains(t, []int{1, 2}, counts["/mgmt/status/shop/ObjectStatus"], counts)
	assert.Contains(t, []int{1, 2}, counts["/mgmt/status/shop/GatewayPeeringStatus"], counts)
	assert.Contains(t, []int{2, 4}, canary.Served("shop", "web")-served, "a round sends each request twice")
}
