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

	"github.com/datapower-operator/datapower-operator/test/lib/env"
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
	e := shared.StartForeign(t, "move-killed", true, rollouttest.Metering, "resources: {requests: {cpu: 1}}")
	// The quota has no room for a third pod.
	e.Kubectl("create", "quota", "cpu", "--hard=requests.cpu=2")
	e.Becomes("resourcequota/cpu", `.status.used.requests\.cpu`, "2")
	s := &rollouttest.Service{Env: e}
	pods, claims := s.UIDs("pod/gw-0", "pod/gw-1"), s.UIDs("pvc/storage-data-gw-0", "pvc/storage-data-gw-1")
	screen, err := e.Exec(rollouttest.PluginCommand(e.Context(), e, "status", "gw"), "")
	require.NoError(t, err)
	assert.Regexp(t, `(?s)Serving +yes.*Next step +.*kubectl datapower migrate gw.*gw-1 +true`, screen)
	assert.NotContains(t, screen, "pause")

	for _, step := range []string{"PATCH pods/gw-0", "PATCH pods/gw-1", "DELETE statefulsets/gw"} {
		require.Equal(t, step, migrateOneStep(e))
		assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	}
	e.Gone("statefulset/gw")
	require.Equal(t, "PATCH datapowerservices/gw", migrateOneStep(e))
	out, err := rollouttest.Migrate(e, "")
	require.NoError(t, err)
	assert.Contains(t, out, "gw: complete")
	assert.NotContains(t, pods, s.UIDs("pod/gw-0")[0])
	assert.Equal(t, claims, s.UIDs("pvc/storage-data-gw-0", "pvc/storage-data-gw-1"))
	assert.Empty(t, e.Kubectl("get", "events", "--field-selector=reason=Outage", "--output=name"))
}
