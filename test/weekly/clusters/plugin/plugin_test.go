// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package plugin_test runs the kubectl plugin against a real API server. No operator runs there.
package plugin_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// user runs the plugin against the API server.
type user struct {
	t                   *testing.T
	objects             client.Client
	program, kubeconfig string
}

func newUser(t *testing.T) *user {
	e := env.New(t, cluster.Options{ControllerManagerArgs: []string{"--controllers=serviceaccount-controller"},
		// The test's own kubelet listens on loopback, so the API server connects to it directly.
		APIServerArgs: []string{"--disable-admission-plugins=ServiceAccount", "--egress-selector-config-file="}})
	program := filepath.Join(env.NeedPrograms(t), "kubectl-datapower")
	return &user{t: t, objects: e.Kube, program: program, kubeconfig: e.Kubeconfig}
}

// run runs the plugin in an empty folder. The error contains its standard error.
func (u *user) run(args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(u.t.Context(), u.program, args...)
	cmd.Dir, cmd.Stderr = u.t.TempDir(), &stderr
	cmd.Env = []string{"KUBECONFIG=" + u.kubeconfig, "HOME=" + cmd.Dir, env.CoverageVariable()}
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%w: %s", err, &stderr)
	}
	return string(out), err
}

func (u *user) must(args ...string) string {
	u.t.Helper()
	out, err := u.run(args...)
	require.NoError(u.t, err, out)
	return out
}

func (u *user) file(replicas string) string {
	u.t.Helper()
	file := filepath.Join(u.t.TempDir(), "service.yaml")
	require.NoError(u.t, os.WriteFile(file, []byte(`apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gw}
spec:
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  version: 10.6-lts
  replicas: `+replicas+`
  users:
    - {name: admin, accessLevel: privileged, passwordSecret: gw-admin}
`), 0o600))
	return file
}

// create stores a service.
func (u *user) create(name string) *v1beta3.DataPowerService {
	u.t.Helper()
	service := &v1beta3.DataPowerService{}
	text, err := os.ReadFile(u.file("2"))
	require.NoError(u.t, err)
	require.NoError(u.t, yaml.Unmarshal(text, service))
	service.Namespace, service.Name = "default", name
	require.NoError(u.t, u.objects.Create(u.t.Context(), service))
	return service
}

// apply stores the objects of a manifest as the operator would.
func (u *user) apply(list string, owner string) {
	u.t.Helper()
	var decoded struct{ Items []map[string]any }
	require.NoError(u.t, yaml.Unmarshal([]byte(list), &decoded))
	require.NotEmpty(u.t, decoded.Items)
	for _, item := range decoded.Items {
		o := &unstructured.Unstructured{Object: item}
		o.SetNamespace("default")
		require.NoError(u.t, u.objects.Apply(u.t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(owner)))
	}
}

func TestThePluginAgainstARealAPIServer(t *testing.T) {
	u := newUser(t)
	ctx := t.Context()

	_, err := u.run("render", "-f", u.file("2"))
	require.ErrorContains(t, err, `Secret "gw-admin" not found (spec.users[0].passwordSecret)`)
	_, err = u.run("render", "-f", u.file("many"))
	require.ErrorContains(t, err, "the API server refuses DataPowerService default/gw")

	_, err = u.run("render", "--nothing")
	require.ErrorContains(t, err, "exit status 2")

	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "gw-admin"}, StringData: map[string]string{"password": "hush"},
	}
	require.NoError(t, u.objects.Create(ctx, secret))
	rendered := u.must("render", "-f", u.file("2"), "-o", "json")
	assert.NotContains(t, rendered, "hush")
	secret.Data["password"] = []byte("hush-hush")
	require.NoError(t, u.objects.Update(ctx, secret))
	assert.Equal(t, rendered, u.must("render", "-f", u.file("2"), "-o", "json"), "no hash lets a reader test passwords")
	assert.Contains(t, u.must("render", "--diff", "-f", u.file("2")), "+++ rendered/default/StatefulSet/gw")

	_, err = u.run("status", "gw")
	require.ErrorContains(t, err, `no DataPowerService "gw" in namespace "default"`, "a dry run must store nothing")

	u.apply(rendered, datapower.HelmFieldManager)
	assert.Equal(t, "No differences.\n", u.must("render", "--diff", "-f", u.file("2")))
	diff := u.must("render", "--diff", "-f", u.file("3"))
	assert.Contains(t, diff, "-  replicas: 2\n+  replicas: 3\n")
	assert.NotContains(t, diff, "/ConfigMap/", "an object that stays as it is")

	monitor := &v1beta2.DataPowerMonitor{}
	key := client.ObjectKey{Namespace: "default", Name: "gw"}
	require.NoError(t, u.objects.Get(ctx, key, monitor), "the chart renders the default monitor")
	_, err = u.run("reset-peering", "gw", "--yes")
	require.ErrorContains(t, err, "peering is not monitored")
	monitor.Spec.MonitorGatewayPeering = ptr.To(true)
	require.NoError(t, u.objects.Update(ctx, monitor))
	u.must("reset-peering", "gw", "--yes")
	require.NoError(t, u.objects.Get(ctx, key, monitor))
	first := monitor.Annotations[datapower.InspectAnnotation]
	u.must("reset-peering", "gw", "--yes")
	require.NoError(t, u.objects.Get(ctx, key, monitor))
	assert.NotEqual(t, first, monitor.Annotations[datapower.InspectAnnotation], "the monitor inspects when the annotation changes")

	t.Run("gateways are reached through the API server", func(t *testing.T) { checkGateways(t, u) })
	t.Run("a rollout is paused, resumed and undone", func(t *testing.T) { checkRollout(t, u) })
	t.Run("a pause survives a reconcile of Flux", func(t *testing.T) { checkFlux(t, u) })
}

func checkRollout(t *testing.T, u *user) {
	ctx, objects := t.Context(), u.objects
	service := u.create("shop")
	spec, err := json.Marshal(service.Spec)
	require.NoError(t, err)
	rollout := &v1beta1.DataPowerRollout{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "shop-1", Labels: map[string]string{datapower.ServiceLabel: "shop"},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))},
		Annotations:     map[string]string{datapower.RevisionAnnotation: "1", datapower.ServiceSpecAnnotation: string(spec)},
	}, Spec: v1beta1.DataPowerRolloutSpec{NextPartition: 1}}
	require.NoError(t, objects.Create(ctx, rollout))
	rollout.Status.WorkComplete = true
	require.NoError(t, objects.Status().Update(ctx, rollout))

	service.Spec.Image, service.Spec.Env, service.Spec.Replicas = "registry.example/bad", []corev1.EnvVar{{Name: "A", Value: "b"}}, ptr.To[int32](3)
	require.NoError(t, objects.Update(ctx, service))
	get := func() *v1beta3.DataPowerService {
		require.NoError(t, objects.Get(ctx, client.ObjectKeyFromObject(service), service))
		return service
	}
	u.must("rollout", "pause", "shop")
	assert.Equal(t, "true", get().Annotations[datapower.PauseRolloutAnnotation])
	assert.Contains(t, u.must("rollout", "undo", "shop", "--yes"), "-image: registry.example/bad")
	assert.Empty(t, get().Spec.Image)
	assert.Empty(t, service.Spec.Env)
	assert.EqualValues(t, 3, *service.Spec.Replicas)
	u.must("rollout", "resume", "shop")
	assert.NotContains(t, get().Annotations, datapower.PauseRolloutAnnotation)
	assert.Contains(t, u.must("rollout", "status", "shop"), "the operator has not applied the latest change yet")
}
