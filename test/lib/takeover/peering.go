// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// restartsOnlyPeeredGateways upgrades a service with spec.peering, and one without.
func restartsOnlyPeeredGateways(t *testing.T, r release) {
	e := r.cluster(t)
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	proxy := env.GatewayProxy(fleet.ProxyURL().String())
	stop := r.start(t, e, proxy...)
	deployPeering(e, fleet)
	stop()
	rollsOnlyThePeers(e, fleet, func() { upgradeWith(e, proxy) })
}

// firstWithPresentPeers is the first release whose services with spec.peering keep their pods in an upgrade.
var firstWithPresentPeers = version.MajorMinor(0, 8)

// keepsPortsAndPeering upgrades the same services, and those of [beginPortMoves]. No gateway without spec.peering
// restarts, and all services take changes afterwards.
func keepsPortsAndPeering(t *testing.T, r release) {
	e := r.cluster(t)
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	proxy := env.GatewayProxy(fleet.ProxyURL().String())
	stop := r.start(t, e, proxy...)
	deployPeering(e, fleet)
	beginPortMoves(e)
	deployUncheckedMistakes(e)
	stop()

	services := []string{"plain", "moving", "early", "rejected", "saved", "supplied"}
	restartsPeers := version.MustParse(r.Version).LessThan(firstWithPresentPeers)
	prediction := `peered +restart +3 of 3 `
	if !restartsPeers {
		services, prediction = append(services, "peered"), `peered +(nothing|update) +0 of 3 `
	}
	fields := map[string]string{"ingress/rejected-web": uidAndSpec, "svc/saved": uidAndSpec}
	for _, name := range services {
		fields["sts/"+name] = "{.metadata.uid} {.spec.template} {.status.updateRevision}"
	}
	kept, keptPorts := snapshot(e, fields), watchPorts(e)
	peerings := stableRevision(e, "peered").Peerings
	require.NotEmpty(t, peerings)

	plugin := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	predicted, err := e.Exec(exec.CommandContext(e.Context(), plugin, "plan", "--all-namespaces"), "")
	require.NoError(e, err)
	assert.Regexp(e, prediction+`.*\n.* plain +(nothing|update) `, predicted)

	rollsOnlyThePeers(e, fleet, func() {
		upgradeWith(e, proxy)
		for _, name := range services { // Only the new operator runs with the short list of versions.
			running := e.Field("pod/"+name+"-0", versionLabel)
			e.Becomes("dp/"+name, ".status.versions.available.versions[0].name", running)
		}
		e.Ready("plain")
		servesOnTheOldPorts(e)
		kept()
		if !restartsPeers {
			e.Patch("dp/peered", `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`)
		}
	})
	assert.Equal(t, peerings, stableRevision(e, "peered").Peerings)
	keptPorts()
	keepsUncheckedMistakes(e)
	finishPortMoves(e)
}

// deployPeering adds a service whose peering has data, and a service without a peering.
func deployPeering(e *env.Env, fleet *gateway.Fleet) {
	e.Apply(env.Service("peered", "{replicas: 3, domains: [{name: shop}], peering: [{name: sessions, domain: shop}]}"))
	e.Apply(env.Service("plain", "{replicas: 1, domains: [{name: shop}]}"))
	e.There("dpm/peered")
	e.Patch("dpm/peered", `{"spec":{"lifecycleDebounceMs":1000}}`)
	e.Ready("plain")
	e.Ready("peered")
	fleettest.WaitHealed(e, fleet, e.Namespace, "peered", 3, e.Patience)
	require.NoError(e, fleet.Instance(e.Namespace, "peered-1").Member("shop", "sessions").Write("order-17"))
}

// upgradeWith starts this version. Its variables can name the proxy of the simulated gateways.
func upgradeWith(e *env.Env, variables []string) {
	env.InstallCRDs(e, e.Config)
	e.Start(env.Command{Program: "helm-operator", Env: variables})
	e.Start(env.Command{Program: "sidecar", Args: withoutWebhooks, Env: variables})
}

// rollsOnlyThePeers checks that a change replaces each peer once and no other pod, and that the peering keeps its data.
func rollsOnlyThePeers(e *env.Env, fleet *gateway.Fleet, change func()) {
	kept := snapshot(e, map[string]string{"sts/plain": "{.spec.template} {.status.updateRevision}"})
	released, created := e.Field("sts/peered", ".status.updateRevision"), recordNewPods(e)
	change()
	e.Becomes("dpr/"+e.Changes("sts/peered", ".status.updateRevision", released), ".status.workComplete", "true")
	e.Ready("peered")
	fleettest.WaitHealed(e, fleet, e.Namespace, "peered", 3, e.Patience)

	kept()
	assert.ElementsMatch(e, []string{"peered-0", "peered-1", "peered-2"}, created())
	for _, instance := range fleet.ServiceInstances(e.Namespace, "peered") {
		assert.Equal(e, []string{"order-17"}, instance.Member("shop", "sessions").Entries(), instance.Name())
	}
}

func stableRevision(e *env.Env, service string) *rolloutrecord.Revision {
	record := recordOf(e, service)
	require.NotNil(e, record.Stable, service)
	return record.Stable
}

// recordNewPods returns a function that ends the recording, and returns the name of each pod that was created.
func recordNewPods(e *env.Env) func() []string {
	return recordEvents(e, &corev1.PodList{}, func(event watch.Event) string {
		if pod, isPod := event.Object.(*corev1.Pod); isPod && event.Type == watch.Added {
			return pod.Name
		}
		return ""
	})
}

// recordEvents watches a kind. It returns a function that ends the watch, and returns each non-empty description.
func recordEvents(e *env.Env, list client.ObjectList, describe func(watch.Event) string) func() []string {
	inNamespace := client.InNamespace(e.Namespace)
	require.NoError(e, e.Kube.List(e.Context(), list, inNamespace))
	since := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: list.GetResourceVersion()}}
	watching, err := e.Kube.Watch(e.Context(), list, inNamespace, since)
	require.NoError(e, err)
	recorded := make(chan []string, 1)
	go func() {
		var descriptions []string
		for event := range watching.ResultChan() {
			if description := describe(event); description != "" {
				descriptions = append(descriptions, description)
			}
		}
		recorded <- descriptions
	}()
	return func() []string {
		watching.Stop()
		return <-recorded
	}
}
