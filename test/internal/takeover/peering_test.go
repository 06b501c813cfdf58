// SPDX-License-Identifier: Apache-2.0

//go:build slow

package takeover_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/fleettest"
)

// restartsOnlyPeeredGateways upgrades a service with spec.peering, and one without.
func restartsOnlyPeeredGateways(t *testing.T, r release) {
	e := r.cluster(t)
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	proxy := env.GatewayProxy(fleet.ProxyURL().String())
	stop := r.start(t, e, proxy...)
	e.Apply(env.Service("peered", "{replicas: 3, domains: [{name: shop}], peering: [{name: sessions, domain: shop}]}"))
	e.Apply(env.Service("plain", "{replicas: 1, domains: [{name: shop}]}"))
	e.There("dpm/peered")
	e.Patch("dpm/peered", `{"spec":{"lifecycleDebounceMs":1000}}`)
	e.Ready("plain")
	e.Ready("peered")
	fleettest.WaitHealed(t, fleet, e.Namespace, "peered", 3, e.Patience)
	require.NoError(t, fleet.Instance(e.Namespace, "peered-1").Member("shop", "sessions").Write("order-17"))
	stop()

	kept := snapshot(e, map[string]string{"sts/plain": "{.spec.template} {.status.updateRevision}"})
	released, created := e.Field("sts/peered", ".status.updateRevision"), recordNewPods(e)
	env.InstallCRDs(e, e.Config)
	e.Start(env.Command{Program: "helm-operator"})
	e.Start(env.Command{Program: "sidecar", Args: []string{"--webhooks=false"}, Env: proxy})
	e.Becomes("dpr/"+e.Changes("sts/peered", ".status.updateRevision", released), ".status.workComplete", "true")
	e.Ready("peered")
	fleettest.WaitHealed(t, fleet, e.Namespace, "peered", 3, e.Patience)

	kept()
	assert.ElementsMatch(t, []string{"peered-0", "peered-1", "peered-2"}, created())
	for _, instance := range fleet.ServiceInstances(e.Namespace, "peered") {
		assert.Equal(t, []string{"order-17"}, instance.Member("shop", "sessions").Entries(), instance.Name())
	}
}

// recordNewPods returns a function that ends the recording, and returns the name of each pod that was created.
func recordNewPods(e *env.Env) func() []string {
	pods, inNamespace := &corev1.PodList{}, client.InNamespace(e.Namespace)
	require.NoError(e, e.Kube.List(e.Context(), pods, inNamespace))
	since := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: pods.ResourceVersion}}
	watching, err := e.Kube.Watch(e.Context(), pods, inNamespace, since)
	require.NoError(e, err)
	recorded := make(chan []string, 1)
	go func() {
		var names []string
		for event := range watching.ResultChan() {
			if pod, isPod := event.Object.(*corev1.Pod); isPod && event.Type == watch.Added {
				names = append(names, pod.Name)
			}
		}
		recorded <- names
	}()
	return func() []string {
		watching.Stop()
		return <-recorded
	}
}
