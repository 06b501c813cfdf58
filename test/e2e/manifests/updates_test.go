//go:build e2e

package manifests_test

import (
	"encoding/json"
	"fmt"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/load"
)

// The simulator's image has these names, too.
const gatewayImage, otherImage = "localhost/simulator:1", "localhost/simulator:2"

// underLoad sends requests and writes to the peers while something happens to them, and returns what failed or is lost.
func (w *journey) underLoad(happens func()) (report load.Report) {
	w.Helper()
	web := "http://" + w.Field("service/web", ".spec.clusterIP") + ":8080" // a lookup for each request would load DNS more than the gateways
	w.Kubectl("run", "load", "--image="+gatewayImage, "--image-pull-policy=IfNotPresent", "--restart=Never",
		// Without a CPU request, the client itself stalls on a busy node until its requests time out.
		"--override-type=strategic", `--overrides={"spec":{"containers":[{"name":"load","resources":{"requests":{"cpu":"100m"}}}]}}`,
		"--command", "--", "/gateway", "load", "--url="+web+"/?take=50ms", "--rate=100", "--writes=40",
		"--entries="+web+"/gateway-peering/sessions,"+web+"/gateway-peering/limits")
	w.Kubectl("wait", "--for=condition=Ready", "pod/load", "--timeout=120s")
	happens()
	w.Kubectl("exec", "load", "--", "/bin/sh", "-c", "kill 1")
	w.Becomes("pod/load", ".status.phase", "Succeeded")
	require.NoError(w, json.Unmarshal([]byte(w.Kubectl("logs", "load")), &report))
	w.Delete("pod/load")
	return report
}

// updated waits until all peers have the newest revision and the first one is the primary.
func (w *journey) updated(shown certificate) {
	w.Helper()
	w.Ready("peers")
	w.Becomes("dpr/"+w.Field("statefulset/peers", ".status.updateRevision"), ".status.workComplete", "true")
	w.peered(shown)
}

// rollsOut does something that the gateways need, and waits until all have it.
func (w *journey) rollsOut(shown certificate, change func()) {
	w.Helper()
	const revision = ".status.updateRevision"
	before := w.Field("statefulset/peers", revision)
	change()
	w.Changes("statefulset/peers", revision, before)
	w.updated(shown)
}

// planned runs a phase in which something is done to the peers under load. The pods wait for clients to leave as they do by default.
func (w *journey) planned(what string, happens func()) {
	w.Phase(what+", and nothing is lost", func() {
		report := w.underLoad(happens)
		w.Logf("%+v", report)
		w.nothingLost(report)
	})
}

// updateAndScale changes the spec of peers.
func (w *journey) updateAndScale(shown certificate) {
	w.startPeers("updated", shown)
	w.planned("environment and image change", func() {
		w.rollsOut(shown, func() {
			w.Patch("dp/peers", `{"spec":{"env":[{"name":"TZ","value":"Europe/Berlin"},`+pausing+`],"image":"`+otherImage+`"}}`)
		})
	})
	w.planned("a gateway comes, becomes the primary and goes", func() {
		w.Kubectl("scale", "dp/peers", "--replicas=4")
		w.peered(shown)
		w.lead(shown, "peers-3")
		w.Kubectl("scale", "dp/peers", "--replicas=3")
		w.Gone("pod/peers-3")
		w.peered(shown)
	})
	w.Phase("a corrected image gets through", func() { w.correctImage(shown) })
	w.Kubectl("delete", "namespace", w.Namespace)
}

// rotateAndEvict does to peers what leaves their spec as it is.
func (w *journey) rotateAndEvict(shown certificate) {
	w.startPeers(shop, shown)
	w.planned("the password changes", func() {
		w.rollsOut(shown, func() {
			w.password = "changed-meanwhile"
			w.Patch("secret/peers-admin", `{"stringData":{"password":"`+w.password+`"}}`)
		})
	})
	w.planned("the primary is evicted, and the next one deleted", func() {
		w.ends(shown, "peers-0", func() {
			_, err := w.TryKubectl(`{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"peers-0"}}`,
				"create", "--raw=/api/v1/namespaces/"+w.Namespace+"/pods/peers-0/eviction", "--filename=-")
			require.NoError(w, err)
		})
		w.ends(shown, "peers-1", func() { w.Delete("pod/peers-1") })
	})
	w.Delete("service/web")
}

// ends makes a gateway the primary, ends its pod and waits for the successor.
func (w *journey) ends(shown certificate, pod string, end func()) {
	w.Helper()
	w.lead(shown, pod)
	uid := w.Field("pod/"+pod, ".metadata.uid")
	end()
	w.Changes("pod/"+pod, ".metadata.uid", uid)
	w.peered(shown)
}

func (w *journey) nothingLost(report load.Report) {
	w.Helper()
	assert.Zero(w, report.New.Failed, "requests on new connections: %v", report.Errors)
	assert.Zero(w, report.Kept.Failed, "requests on kept connections: %v", report.Errors)
	assert.Empty(w, report.Lost, "writes")
	// A gateway refuses writes until it has joined. Without a primary, all would refuse them for seconds.
	assert.Less(w, 20*report.Writes.Failed, report.Writes.Sent, "writes: %v", report.Errors)
}

// startSlowly starts a gateway that needs longer than its liveness probe would wait, and then lets it hang.
func (w *journey) startSlowly() {
	const restarts = ".status.containerStatuses[*].restartCount"
	w.Patch("dp/gateway", `{"spec":{"env":[{"name":"GATEWAY_BOOT_TIME","value":"30s"}]}}`)
	w.Ready("gateway")
	assert.Equal(w, "0", w.Field("pod/gateway-0", restarts), "it was killed while it started")
	w.Kubectl("exec", "gateway-0", "--", "/bin/sh", "-c", "kill -USR1 1")
	w.Becomes("pod/gateway-0", restarts, "1")
	w.Ready("gateway")
}

const badImage = "registry.invalid/no-such:1"

// correctImage names an image that does not exist, and then the former one.
func (w *journey) correctImage(shown certificate) {
	before := w.Field("pod/peers-0", ".metadata.uid")
	w.Patch("dp/peers", `{"spec":{"image":"`+badImage+`"}}`)
	w.Says("dp/peers", "Warning", "True", "pod peers-2 cannot start, and the other gateways are kept")
	w.Patch("dp/peers", `{"spec":{"image":"`+otherImage+`"}}`)
	w.updated(shown)
	assert.Equal(w, before, w.Field("pod/peers-0", ".metadata.uid"), "the others kept their revision, which is the newest again")
}

// correctImages does the same with services of both podManagementPolicies: at their start, and when they run. Nothing but the image is
// changed.
func (w *journey) correctImages(monitored bool) {
	w.Env = w.In(w.TB, fmt.Sprint("monitored-", monitored))
	names := []string{"parallel", "ordered"}
	for name, policy := range map[string]string{"parallel": "Parallel", "ordered": "OrderedReady"} {
		w.Apply(env.Monitor(name, fmt.Sprintf("{lifecycleDebounceMs: 1000, monitorGatewayPeering: %t}", monitored)))
		w.Apply(env.Service(name, "peering: [{name: sessions, domain: default}]",
			"replicas: 2", "podManagementPolicy: "+policy, "image: "+badImage,
			"lifecycle: {preStop: {sleep: {seconds: 1}}}"))
	}
	for _, image := range []string{otherImage, badImage, gatewayImage} {
		for _, name := range names {
			if image == badImage {
				w.Ready(name)
			} else {
				w.Says("dp/"+name, "Ready", "False", badImage)
			}
			w.Patch("dp/"+name, `{"spec":{"image":"`+image+`"}}`)
		}
	}
	w.Ready(names...)
	w.Kubectl("delete", "namespace", w.Namespace)
}
