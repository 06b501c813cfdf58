// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/ibm"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// migrateOneStep kills the command when the API server has answered its first write. It returns that write.
func migrateOneStep(e *env.Env) string {
	e.Helper()
	target, err := url.Parse(e.Config.Host)
	require.NoError(e, err)
	apiServer := httputil.NewSingleHostReverseProxy(target)
	apiServer.Transport, err = rest.TransportFor(e.Config)
	require.NoError(e, err)
	ctx, kill := context.WithCancel(e.Context())
	defer kill()
	writes := make(chan string, 1)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request, _ := httputil.DumpRequest(r, true) // A deletion has its options in the body.
		isDryDeletion := r.Method == http.MethodDelete && bytes.Contains(request, []byte(metav1.DryRunAll))
		isDryRun := r.URL.Query().Has("dryRun") || isDryDeletion
		if r.Method == http.MethodGet || isDryRun || strings.Contains(r.URL.Path, "authorization") {
			apiServer.ServeHTTP(w, r)
			return
		}
		apiServer.ServeHTTP(httptest.NewRecorder(), r)
		_, object, _ := strings.Cut(r.URL.Path, e.Namespace+"/")
		writes <- r.Method + " " + object
		kill()
		<-r.Context().Done()
	}))
	defer proxy.Close()
	out, _ := rollouttest.PluginCommand(ctx, e, "migrate", "gw", "--yes", "--operator-namespace="+e.Namespace,
		"--kubeconfig=/dev/null", "--server="+proxy.URL, "--cache-dir="+e.TempDir()).CombinedOutput()
	require.Len(e, writes, 1, "%s", out)
	return <-writes
}

func TestAMoveContinuesAfterAKillAtEachStep(t *testing.T) {
	old := shared.StartForeign(t, "move-killed", true, rollouttest.Metering, "resources: {requests: {cpu: 1}}",
		"domains: [{name: shop, passwordMap: [{alias: db, generate: true}]}]")
	e := old.Env
	// The quota has no room for a third pod.
	e.Kubectl("create", "quota", "cpu", "--hard=requests.cpu=2")
	e.Becomes("resourcequota/cpu", `.status.used.requests\.cpu`, "2")
	s := &rollouttest.Service{Env: e}
	pods, volumes := s.UIDs("pod/gw-0", "pod/gw-1"), old.Volumes()
	screen, err := e.Exec(rollouttest.PluginCommand(e.Context(), e, "status", "gw"), "")
	require.NoError(t, err)
	assert.Regexp(t, `(?s)Serving +yes.*Next step +.*kubectl datapower migrate gw.*gw-1 +true`, screen)
	assert.NotContains(t, screen, "pause")
	progress := s.Plugin("status gw", 0)
	assert.Regexp(t, `ForeignGateways.*kubectl datapower .*migrate gw`, progress)
	assert.NotContains(t, progress, "Kubernetes")

	mark := "PATCH persistentvolumeclaims/" + ibm.VolumeName("/data")
	for _, step := range []string{
		mark + "-gw-0", mark + "-gw-1", "POST secrets", "PATCH pods/gw-0", "PATCH pods/gw-1", "DELETE statefulsets/gw",
	} {
		require.Equal(t, step, migrateOneStep(e))
		assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	}
	e.Gone("statefulset/gw")
	require.Equal(t, "PATCH datapowerservices/gw", migrateOneStep(e))
	assert.Equal(t, "true", e.Get("dp/gw").GetAnnotations()[datapower.PauseAnnotation], "the pause ends last")
	// Flux removes the annotations of each manager whose name begins with kubectl.
	assert.Contains(t, e.Kubectl("get", "dp/gw", "--show-managed-fields", "--output=yaml"),
		"manager: datapower-plugin-handed-over")
	require.Equal(t, "PATCH datapowerservices/gw", migrateOneStep(e))
	out, err := rollouttest.Migrate(e, "")
	require.NoError(t, err)
	assert.Contains(t, out, "gw: complete")
	assert.NotContains(t, pods, s.UIDs("pod/gw-0")[0])
	assert.Equal(t, volumes, old.Volumes())
	old.HasItsPasswords()
	assert.Empty(t, e.Kubectl("get", "events", "--field-selector=reason=Outage", "--output=name"))
}

func TestASingleGatewayMovesWithoutAnOutageOnlyWithTheExtraPod(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "move-single")
	rollouttest.DeployForeign(e, ibm.Traits{})

	_, err := rollouttest.Migrate(e, "n\n")
	require.ErrorContains(t, err, "clients have an outage")

	e.Patch("dp/gw", `{"spec":{"updateStrategy":{"mode":"automatic","maxSurge":1}}}`)
	_, err = rollouttest.Migrate(e, "n\n")
	require.ErrorContains(t, err, "not confirmed")
	assert.NotContains(t, err.Error(), "outage")
	s := &rollouttest.Service{Env: e}
	old := s.UIDs("pod/gw-0")
	wasDown := s.WatchOutage()
	_, err = rollouttest.Migrate(e, "y\n")
	require.NoError(t, err)
	assert.NotEqual(t, old, s.UIDs("pod/gw-0"))
	assert.False(t, wasDown.Load())
}

func TestAMovedServiceKeepsItsFirmwarePasswordsAndVolumesForGood(t *testing.T) {
	t.Parallel()
	spec := []string{
		"replicas: 2", "storage: [{type: persistent, path: /opt/ibm/datapower/drouter/config, size: 1Gi}]",
		"domains: [{name: shop, settings: {passphrase: {generate: true}}, passwordMap: [{alias: db, generate: true}]}]",
		"updateStrategy: {mode: manual, partition: 1}",
	}
	traits := ibm.Traits{Version: "10.6.0.3", IsNotPaused: true}
	old := rollouttest.DeployForeign(shared.In(t, "move-kept"), traits, spec...)
	volumes := old.Volumes()
	require.Len(t, volumes, 2)
	old.Says("dp/gw", "Deployed", "False ForeignGateways")
	assert.NotContains(t, old.Kubectl("get", "secrets", "--output=name"), "gw-shop-")

	transcript := old.Migrate()
	assert.Contains(t, transcript, "from 10.6.0.3 (")
	assert.Contains(t, transcript, "NetworkPolicy gw-allow-all stays")
	assert.NotContains(t, transcript, "complete")
	assert.NotContains(t, transcript, "of-ibm")
	old.Becomes("dp/gw", ".status.rolloutState", "Paused")
	assert.Contains(t, transcript, "keeps the old pods gw-0.")
	_, next, _ := strings.Cut(transcript, "lower the partition in Git, or run: ")
	next, _, _ = strings.Cut(next, "\n")
	_, err := old.Paste(next)
	require.NoError(t, err, transcript)
	assert.Contains(t, old.Migrate(), "gw: complete")
	for _, pod := range old.Pods() {
		assert.Equal(t, old.Image, pod.Spec.Containers[0].Image)
	}
	isKept := func() {
		t.Helper()
		assert.Equal(t, volumes, old.Volumes())
		old.HasItsPasswords()
	}
	isKept()

	// Only the record has the name now, as after the user has replaced the PVCs without their labels.
	old.Kubectl("annotate", "dp/gw", datapower.HibernateAnnotation+"=true")
	old.Gone("statefulset/gw", "pod/gw-0", "pod/gw-1")
	old.Kubectl("label", "pvc", "--all", datapower.StorageLabel+"-", datapower.ServiceLabel+"-")
	old.Kubectl("annotate", "dp/gw", datapower.HibernateAnnotation+"-")
	old.Becomes("dp/gw", ".status.gateways", "2/2")
	isKept()

	manifest := env.Service("gw", spec...)
	old.Apply(manifest)
	old.Ready("gw")
	isKept()
	old.Recreate(env.Objects(t, manifest)[1])
	isKept()
}
