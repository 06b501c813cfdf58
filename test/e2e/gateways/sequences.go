package gateways

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	shopFiles = "configmap/shop-config"
	exposed   = "expose: {ports: [{name: http, port: 8080}]}"
	// noGate removes the gate that the guide's service has.
	noGate = "rolloutGate: null"
	// shortDrain gives the nodes five seconds to remove a pod from the Service, and its quiesced gateway five more.
	shortDrain  = "lifecycle: {preStop: {sleep: {seconds: 10}}}"
	podRevision = ".metadata.labels.controller-revision-hash"
	summary     = `.status.conditions[?(@.type=="Ready")].message`
)

// missingFile has commands that the rollout gate rejects.
const missingFile = "crypto\n certificate partner cert:///missing.pem\nexit\n"

func (r *Run) nameMissingFile() {
	r.Patch(shopFiles, fmt.Sprintf(`{"data": {"zz.cfg": %q}}`, missingFile))
}

// serves waits until a pod is ready with a revision.
func (r *Run) serves(pod, revision string) {
	r.Helper()
	r.Becomes("pod/"+pod, "{"+podRevision+"} {"+podReady+"}", revision+" True")
}

// rollsOut makes a change, and waits until all gateways serve its revision.
func (r *Run) rollsOut(change func()) {
	r.Helper()
	before := r.Field("pod/shop-0", podRevision)
	change()
	r.Changes("pod/shop-0", podRevision, before)
	r.Ready("shop")
}

// plugin runs kubectl datapower, and returns what it prints. An error contains the output too.
func (r *Run) plugin(args ...string) (string, error) {
	r.Helper()
	path := filepath.Join(env.NeedPrograms(r), "kubectl-datapower")
	return r.Exec(exec.CommandContext(r.Context(), path, append(args, "--namespace", r.Namespace)...), "")
}

func (r *Run) undo() {
	r.Helper()
	_, err := r.plugin("rollout", "undo", "shop", "--yes")
	require.NoError(r, err)
}

// Sequences lets a second event meet a change while clients send requests. No sequence may cost a request.
// setChartValues replaces the operator's chart values for DataPowerService, so the cluster must be the test's own.
func Sequences(t *testing.T, cluster *env.Env, options Options, setChartValues func(yaml string)) {
	t.Helper()
	for _, sequence := range []struct {
		name string
		run  func(*Run)
	}{
		{"second-events", secondEvents},
		{"ordered-first-pod", orderedFirstPod},
		{"gate-as-chart-value", func(r *Run) { gateAsChartValue(r, setChartValues) }},
	} {
		t.Run(sequence.name, func(t *testing.T) {
			unwritten := &report{options: options, stopped: func() error { return nil }}
			r := newRun(t, cluster.At(sequence.name), unwritten, step{name: sequence.name})
			t.Cleanup(func() { r.Kubectl("delete", "namespace", r.Namespace) })
			r.prepare()
			sequence.run(r)
			r.Check("no request has failed", r.noRequestFailed)
			t.Log(unwritten.text())
		})
	}
}

func secondEvents(r *Run) {
	r.createShop("replicas: 3", "rolloutGate: {timeoutSeconds: 20}", shortDrain)
	r.Ready("shop")
	r.Patch("dp/shop", `{"spec": {"expose": {"ports": [{"name": "http", "port": 8080}]}}}`)
	service := r.There("service/shop").GetUID()
	r.startLoad()
	stable := r.Field("pod/shop-0", podRevision)

	r.Check("a pod that is lost during the check returns with the stable revision", func() {
		r.nameMissingFile()
		r.Becomes("dp/shop", "{.status.canary.pod} {.status.canary.checks[*].result}", "shop-2 Retrying")
		r.replace("shop-0")
		assert.Equal(r, stable, r.Field("pod/shop-0", podRevision))
		r.Says("dp/shop", "Ready", "False", "ready: 3/3", "the rollout is stopped")
	})
	r.Check("a new StatefulSet keeps the rejected revision from all pods", func() {
		before := r.Field("statefulset/shop", ".metadata.uid")
		r.DeleteRecreated("statefulset/shop", "--cascade=orphan")
		r.Changes("statefulset/shop", ".metadata.uid", before)
		r.replace("shop-1")
		for ordinal := range 3 {
			r.serves(fmt.Sprint("shop-", ordinal), stable)
		}
	})
	r.Check("rollout undo keeps a Service that an earlier edit added", func() {
		r.undo()
		r.Ready("shop")
		assert.Equal(r, service, r.There("service/shop").GetUID())
	})
	r.Check("a rejection during a rollout returns to the new revision, and not to the one before", func() {
		r.Patch("dp/shop", `{"spec": {"env": [{"name": "TZ", "value": "UTC"}]}}`)
		promoted := r.Changes("pod/shop-2", podRevision, stable)
		r.serves("shop-2", promoted)
		r.nameMissingFile()
		r.Says("dp/shop", "Ready", "False", "ready: 3/3", "the rollout is stopped")
		r.replace("shop-0")
		assert.Equal(r, promoted, r.Field("pod/shop-0", podRevision))
	})
}

// orderedFirstPod loses the first pod while its template cannot be scheduled, and then corrects the template.
func orderedFirstPod(r *Run) {
	const label = "example.com/gateways"
	r.Kubectl("label", "nodes", "--all", label+"=true")
	r.createShop("replicas: 3", "podManagementPolicy: OrderedReady", noGate, exposed, shortDrain,
		"nodeSelector: {"+label+": 'true'}")
	r.Ready("shop")
	r.startLoad()
	r.Check("a first pod that cannot start gets the correction", func() {
		r.Kubectl("label", "nodes", "--all", label+"-")
		r.Delete("pod/shop-0")
		r.Becomes("pod/shop-0", `.status.conditions[?(@.type=="PodScheduled")].reason`, "Unschedulable")
		r.Patch("dp/shop", `{"spec": {"nodeSelector": null}}`)
		r.Ready("shop")
	})
}

func gateAsChartValue(r *Run, setChartValues func(yaml string)) {
	r.createShop("replicas: 2", noGate, exposed, shortDrain)
	r.Ready("shop")
	r.startLoad()
	before := r.Field("pod/shop-0", podRevision)
	setChartValues("rolloutGate: {timeoutSeconds: 5}")
	defer setChartValues("")
	r.Check("the gate reaches all pods, and rejects a mistake", func() {
		gated := r.Changes("pod/shop-0", podRevision, before)
		r.Ready("shop")
		r.nameMissingFile()
		r.Says("dp/shop", "Ready", "False", "ready: 2/2", "the rollout is stopped")
		r.serves("shop-1", gated)
		r.Note("%s", r.Field("dp/shop", summary))
	})
}
