//go:build e2e

package manifests_test

import (
	"fmt"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/bymanifests"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// otherImage is a second name of the simulator's image.
const otherImage = "localhost/simulator:2"

// updated waits until all peers have the newest revision and the first one is the primary.
func (w *journey) updated(shown bymanifests.Certificate) {
	w.Helper()
	w.Ready("peers")
	w.Becomes("dpr/"+w.Field("statefulset/peers", ".status.updateRevision"), ".status.workComplete", "true")
	w.Peered(shown)
}

// rollsOut does something that the gateways need, and waits until all have it.
func (w *journey) rollsOut(shown bymanifests.Certificate, change func()) {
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
		report := w.UnderLoad(happens)
		w.Logf("%+v", report)
		w.NothingLost(report)
	})
}

// updateAndScale changes the spec of peers.
func (w *journey) updateAndScale(shown bymanifests.Certificate) {
	w.StartPeers("updated", shown)
	w.planned("environment and image change", func() {
		w.rollsOut(shown, func() {
			w.Patch("dp/peers", `{"spec":{"env":[{"name":"TZ","value":"Europe/Berlin"},`+
				bymanifests.Pausing+`],"image":"`+otherImage+`"}}`)
		})
	})
	w.planned("a gateway comes, becomes the primary and goes", func() {
		w.Kubectl("scale", "dp/peers", "--replicas=4")
		w.Peered(shown)
		w.Lead(shown, "peers-3")
		w.Kubectl("scale", "dp/peers", "--replicas=3")
		w.Gone("pod/peers-3")
		w.Peered(shown)
	})
	w.Phase("a corrected image gets through", func() { w.correctImage(shown) })
	w.Kubectl("delete", "namespace", w.Namespace)
}

// rotateAndEvict does to peers what leaves their spec as it is.
func (w *journey) rotateAndEvict(shown bymanifests.Certificate) {
	w.StartPeers(bymanifests.Shop, shown)
	w.planned("the password changes", func() {
		w.rollsOut(shown, func() {
			w.Password = "changed-meanwhile"
			w.Patch("secret/peers-admin", `{"stringData":{"password":"`+w.Password+`"}}`)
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

func (w *journey) removePeers() {
	w.Kubectl("delete", "dp/peers", "--ignore-not-found", "--cascade=foreground")
}

// ends makes a gateway the primary, ends its pod and waits for the successor.
func (w *journey) ends(shown bymanifests.Certificate, pod string, end func()) {
	w.Helper()
	w.Lead(shown, pod)
	uid := w.Field("pod/"+pod, ".metadata.uid")
	end()
	w.Changes("pod/"+pod, ".metadata.uid", uid)
	w.Peered(shown)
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
func (w *journey) correctImage(shown bymanifests.Certificate) {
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
	for _, image := range []string{otherImage, badImage, bymanifests.GatewayImage} {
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
