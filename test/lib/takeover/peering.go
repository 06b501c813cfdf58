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

// restartsNoGateway upgrades the same services, and those of [beginPortMoves]. All of them take changes afterwards.
func restartsNoGateway(t *testing.T, r release) {
	e := r.cluster(t)
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	proxy := env.GatewayProxy(fleet.ProxyURL().String())
	stop := r.start(t, e, proxy...)
	deployPeering(e, fleet)
	beginPortMoves(e)
	stop()

	services := []string{"peered", "plain", "moving", "early", "rejected"}
	fields := map[string]string{"ingress/rejected-web": uidAndSpec}
	for _, name := range services {
		fields["sts/"+name] = "{.metadata.uid} {.spec.template} {.status.updateRevision}"
	}
	kept, created, keptPorts := snapshot(e, fields), recordNewPods(e), watchPorts(e)
	peerings := stableRevision(e, "peered").Peerings
	require.NotEmpty(t, peerings)

	plugin := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	predicted, err := e.Exec(exec.CommandContext(e.Context(), plugin, "plan", "--all-namespaces"), "")
	require.NoError(e, err)
	assert.Regexp(e, `peered +(nothing|update) +0 of 3 .*\n.* plain +(nothing|update) `, predicted)

	upgradeWith(e, proxy)
	for _, name := range services { // Only the new operator runs with the short list of versions.
		e.Becomes("dp/"+name, ".status.versions.available.versions[0].name", e.Field("pod/"+name+"-0", versionLabel))
	}
	e.Ready("peered", "plain")
	servesOnTheOldPorts(e)
	kept()
	assert.Empty(t, created(), "the upgrade has replaced gateways")
	assert.Equal(t, peerings, stableRevision(e, "peered").Peerings)

	rollsOnlyThePeers(e, fleet, func() { e.Patch("dp/peered", `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`) })
	keptPorts()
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
