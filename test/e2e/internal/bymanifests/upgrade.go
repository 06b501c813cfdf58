//go:build e2e

package bymanifests

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/e2e/gateways"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// InstallAndUpgrade starts gateways with the previous version, and upgrades the operator under load.
func (w *Site) InstallAndUpgrade(shown Certificate) {
	w.Phase("the previous version is installed", func() {
		smallrequests.Install(w.Env)
		w.install(w.Previous)
	})
	w.Phase("gateways run", func() { w.startGateways(shown) })
	if w.Previous != w.Current {
		if Full && !w.Previous.hasRevisions() {
			w.Phase("the previous version fails on IBM's layout and commands", w.previousFaults)
		}
		var pair *Site
		if w.WithPair && w.Previous.hasRevisions() {
			w.Phase("a peering of two gateways has data", func() { pair = w.startPair(shown) })
		}
		w.Phase("the operator is upgraded, and no request fails", func() {
			w.NothingLost(w.UnderLoad(func() { w.Upgrade(w.Current, "gateway", "editor", "peers") }))
			w.Peered(shown)
		})
		if pair != nil {
			w.Phase("the peering of two gateways has kept its data", func() { w.endPair(pair, shown) })
		}
	}
}

// Upgrade installs another version. The gateways of a service are replaced once if the two versions render different
// pods. No other gateway restarts, and nothing is lost. From release 0.1.0 on, all versions render the same pods,
// except that release 0.8.0 has changed those with spec.peering.
func (w *Site) Upgrade(to Tree, services ...string) {
	const write = "umask 007; cd /opt/ibm/datapower/drouter/local; mkdir -p own; printf . >>own/file; cat own/file"
	before, revisions, starts := w.byPod(Identity), w.byPod(template), w.podStarts()
	written := w.Kubectl("exec", "editor-0", "--", "/bin/sh", "-ec", write)
	w.install(to)
	w.Eventually("the replicas of the other version have exited", func() bool {
		return w.Operator().Kubectl("get", "pods", "--output=jsonpath={.items[*].metadata.deletionTimestamp}") == ""
	})
	for _, service := range services { // Ready is then what this version says
		binding := map[bool]string{true: "never", false: "automatic"}[to == w.Current]
		w.Patch("dp/"+service, fmt.Sprintf(`{"spec":{"createServiceBinding":%q}}`, binding))
		w.Ready(service)
		if to == w.Current {
			w.Becomes("dp/"+service, ".status.rolloutState", "Stable") // A service is Ready while it waits for a place.
			w.Ready(service)
			assert.Empty(w, gateways.CommandErrors(w.Kubectl("logs", service+"-0")), service)
		}
	}
	assert.Equal(w, written+".", w.Kubectl("exec", "editor-0", "--", "/bin/sh", "-ec", write), "a file on the volume")

	after, nowRevisions, nowStarts := w.byPod(Identity), w.byPod(template), w.podStarts()
	assert.Len(w, after, len(before), "pods")
	for pod := range before {
		if w.Previous.namesFounders() {
			isDue := strings.HasPrefix(pod, "peers-") && !w.Previous.hasPresentPeers()
			assert.Equal(w, isDue, revisions[pod] != nowRevisions[pod], "whether %s was replaced", pod)
		}
		if revisions[pod] == nowRevisions[pod] {
			assert.Equal(w, before[pod], after[pod], "%s was restarted, although its template is the same", pod)
			continue
		}
		w.Logf("the versions render %s differently, so it was replaced", pod)
		if w.Previous.hasRevisions() {
			assert.Equal(w, 1, nowStarts[pod]-starts[pod], "replacements of %s", pod)
			assert.Contains(w, pod, "peers-", "only gateways with spec.peering may restart")
		}
	}
}

// hasRevisions reports whether the version assembles revisions. These versions also have spec.peering.
func (t Tree) hasRevisions() bool { return t.has("internal/gatewayconfig") }

// namesFounders reports whether the sidecar names the founder of a peering, as it does from release 0.1.0 on.
func (t Tree) namesFounders() bool {
	return t.has("internal/peeringstart") || t.has("internal/rollout")
}

// hasPresentPeers reports whether the version renders the present pods for spec.peering, as from release 0.8.0 on.
func (t Tree) hasPresentPeers() bool { return t.has("sidecar/monitor/hold.go") }

func (t Tree) has(folder string) bool {
	_, err := os.Stat(filepath.Join(t.Root, folder))
	return err == nil
}

// byPod returns fields of each pod by the pod's name.
func (w *Site) byPod(fields string) map[string]string {
	w.Helper()
	found := map[string]string{}
	for line := range strings.Lines(w.Pods(fields)) {
		name, values, _ := strings.Cut(strings.TrimSpace(line), " ")
		found[name] = values
	}
	return found
}

// podStarts counts how many pods of each name have been scheduled.
func (w *Site) podStarts() map[string]int {
	w.Helper()
	counts := map[string]int{}
	for name := range strings.FieldsSeq(w.Kubectl("get", "events", "--field-selector=reason=Scheduled",
		"--output=jsonpath={.items[*].involvedObject.name}")) {
		counts[name]++
	}
	return counts
}

// previousFaults shows that the simulator notices what an operator without revisions gets wrong.
func (w *Site) previousFaults() {
	s := w.In(w.TB, "previous")
	s.Apply(env.Service("layout", "image: "+GatewayImage))
	s.Apply(env.Service("commands", "domains: [{name: shop, settings: {passphrase: {generate: true}}}]"))
	// The image has no /start.sh.
	s.Becomes("pod/layout-0", ".status.containerStatuses[0].lastState.terminated.exitCode", "127")
	assert.Equal(w, "101", s.Field("pod/layout-0", ".spec.securityContext.runAsUser"), "drouter is 1000")
	s.Ready("commands")
	refused := strings.Join(gateways.CommandErrors(s.Kubectl("logs", "commands-0")), "\n")
	assert.Contains(w, refused, "logging category takes a name")
	assert.Contains(w, refused, "passphrase must have 8 to 24 characters")
	s.Delete("dp/layout", "dp/commands", "namespace/previous")
}
