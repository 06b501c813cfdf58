// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package migrate_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/bymanifests"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/ibm"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// services are the user's own. They select the pods by the labels that both operators document.
const services = `
{apiVersion: v1, kind: Service, metadata: {name: web},
 spec: {selector: {app.kubernetes.io/instance: %[1]s-legacy}, ports: [{port: 8080}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: members},
 spec: {selector: {app.kubernetes.io/instance: %[1]s-legacy}, clusterIP: None, ports: [{port: 16380}]}}`

const peering = `gateway-peering %q
  local-address eth0_ipv4_1
  local-port %d
  monitor-port %d
  enable-ssl off
# OTHER-MEMBERS
exit
`

// addPeers is the start script of the guide, which writes the addresses of the ready pods into the peerings.
const addPeers = `getent ahostsv4 members | sed -n 's/^\([0-9.]*\) .*STREAM.*/  peer \1/p' >/tmp/peers; ` +
	`sed -i '/^# OTHER-MEMBERS/r /tmp/peers' /opt/ibm/datapower/drouter/config/shop/shop.cfg`

const savedFile = "/opt/ibm/datapower/drouter/local/saved.txt"

var pods = []string{"legacy-0", "legacy-1", "legacy-2"}

type journey struct{ *bymanifests.Site }

func TestThreePeeredGatewaysWithVolumesMoveUnderLoad(t *testing.T) {
	j := journey{bymanifests.New(t)}
	image := os.Getenv("E2E_IMAGE")
	j.Phase("the operator is installed", func() { installation.Install(j.Env, j.Current.Root, image) })
	j.Phase("an imitation of IBM's StatefulSet runs the gateways", j.imitate)
	j.Phase("the status names the move", func() {
		j.Says("dp/legacy", "Pending", "True ForeignGateways")
		j.Says("dp/legacy", "Available", "True")
		j.Log(j.plugin("status", "legacy"))
	})
	j.Phase("the gateways move, and no request fails", j.move)
	j.Phase("the objects of the test are removed", func() {
		j.Kubectl("delete", "dp/legacy", "statefulset/legacy", "--ignore-not-found")
		j.Kubectl("delete", "pods", "--all", "--now")
		j.Kubectl("delete", "namespace", j.Namespace)
		installation.Remove(j.Env, j.Current.Root, image)
	})
}

func legacy(replicas int) string {
	return env.Service("legacy", fmt.Sprint("replicas: ", replicas), fmt.Sprintf("initCmds: [%q]", addPeers),
		"image: "+bymanifests.GatewayImage, "annotations: {productID: imitated}",
		"env: ["+bymanifests.Pausing+"]", // The other kinds of switchover lose the latest writes.
		"resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: 1, memory: 2Gi}}",
		"storage: [{type: persistent, size: 1Gi, path: /opt/ibm/datapower/drouter/local}]",
		"domains: [{name: default, dpApp: {config: [management]}}, {name: shop, dpApp: {config: [shop]}}]")
}

// imitate lets the operator render a pod that starts a gateway. It then removes all of this operator's marks from that
// pod, and runs the pod in a StatefulSet with IBM's labels.
func (j journey) imitate() {
	j.Kubectl("create", "namespace", j.Namespace)
	j.Apply(fmt.Sprintf(services, j.Namespace))
	j.Apply(rollouttest.ConfigMap("management", rollouttest.Management))
	peerings := fmt.Sprintf(peering+peering, "sessions", 16380, 26380, "limits", 16381, 26381)
	j.Apply(rollouttest.ConfigMap("shop", config.WebService("web", 8080)+peerings))
	j.Apply(legacy(0))
	j.There("statefulset/legacy")
	set := &appsv1.StatefulSet{}
	require.NoError(j, j.Kube.Get(j.Context(), client.ObjectKey{Namespace: j.Namespace, Name: "legacy"}, set))
	j.disguise(&set.Spec.Template)
	renameVolume(set)
	j.Kubectl("delete", "dp/legacy", "--cascade=foreground")

	const pause = "metadata:\n  annotations: {datapower.ibm.com/pause: 'true'}\n"
	j.Apply(strings.Replace(legacy(len(pods)), "metadata:\n", pause, 1))
	j.Apply(env.Monitor("legacy", "{monitorGatewayPeering: true, lifecycleDebounceMs: 2000}"))
	owner := metav1.NewControllerRef(j.Get("dp/legacy"), v1beta3.GroupVersion.WithKind("DataPowerService"))
	require.NoError(j, j.Kube.Create(j.Context(), &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: j.Namespace, Name: "legacy", OwnerReferences: []metav1.OwnerReference{*owner},
		},
		Spec: appsv1.StatefulSetSpec{
			Replicas: new(int32(3)), ServiceName: ibm.Subdomain("legacy"), Template: set.Spec.Template,
			Selector:             &metav1.LabelSelector{MatchLabels: set.Spec.Template.Labels},
			VolumeClaimTemplates: set.Spec.VolumeClaimTemplates,
		},
	}))
	j.Becomes("statefulset/legacy", ".status.readyReplicas", "3")
}

// disguise gives a pod template IBM's labels, and copies of the files of its revision.
func (j journey) disguise(template *corev1.PodTemplateSpec) {
	template.Labels = map[string]string{
		"app.kubernetes.io/component": "datapower", "app.kubernetes.io/instance": j.Namespace + "-legacy",
	}
	template.Annotations = map[string]string{"productID": "imitated"}
	template.Spec.ServiceAccountName, template.Spec.DeprecatedServiceAccount = "", ""
	for _, volume := range template.Spec.Volumes {
		switch volume.Name {
		case revision.SnapshotVolume:
			volume.Projected.Sources = nil
		case revision.Volume:
			for at, source := range volume.Projected.Sources {
				secret := &corev1.Secret{}
				key := client.ObjectKey{Namespace: j.Namespace, Name: source.Secret.Name}
				require.NoError(j, j.Kube.Get(j.Context(), key, secret))
				source.Secret.Name = fmt.Sprint("old-files-", at)
				secret.ObjectMeta = metav1.ObjectMeta{Namespace: j.Namespace, Name: source.Secret.Name}
				require.NoError(j, j.Kube.Create(j.Context(), secret))
			}
		}
	}
}

// renameVolume gives the only claim template a name that this operator would not choose.
func renameVolume(set *appsv1.StatefulSet) {
	claim := &set.Spec.VolumeClaimTemplates[0]
	mounts := set.Spec.Template.Spec.Containers[0].VolumeMounts
	at := slices.IndexFunc(mounts, func(mount corev1.VolumeMount) bool { return mount.Name == claim.Name })
	claim.Name = ibm.VolumeName(mounts[at].MountPath)
	mounts[at].Name = claim.Name
}

func (j journey) move() {
	const entries = "http://localhost:8080/gateway-peering/sessions"
	j.Until("the peering takes an entry", func() error {
		_, err := j.TryKubectl("", "exec", pods[0], "--", "curl", "--silent", "--fail", "--data", "order-17", entries)
		return err
	})
	var before []string
	for _, pod := range pods {
		j.Kubectl("exec", pod, "--", "/bin/sh", "-c", "echo "+pod+" >"+savedFile)
		before = append(before, j.Field("pod/"+pod, ".metadata.uid"))
	}
	report := j.UnderLoad(func() { j.Log(j.plugin("migrate", "legacy", "--yes", "--timeout=10m")) })
	j.Logf("%+v", report)
	j.NothingLost(report)
	for _, pod := range pods {
		assert.NotContains(j, before, j.Field("pod/"+pod, ".metadata.uid"))
		assert.Equal(j, pod, j.Kubectl("exec", pod, "--", "cat", savedFile))
		assert.Contains(j, j.Kubectl("exec", pod, "--", "curl", "--silent", entries), "order-17", pod)
	}
	j.Says("dpm/legacy", "PeeringHealthy", "True")
}

// plugin returns both outputs of a command that succeeds.
func (j journey) plugin(args ...string) string {
	j.Helper()
	args = append(args, "--kubeconfig", j.Kubeconfig, "-n", j.Namespace)
	program := filepath.Join(env.NeedPrograms(j), "kubectl-datapower")
	out, err := exec.CommandContext(j.Context(), program, args...).CombinedOutput()
	require.NoError(j, err, "%s", out)
	return string(out)
}
