// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/internal/rollouttest"
)

// oldSet imitates the StatefulSet of IBM's operator. Its gateways have no management interface.
const oldSet = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: gw}, spec: {replicas: 2, serviceName: gw,
  selector: {matchLabels: {app: gw}},
  template: {metadata: {labels: {app: gw}, annotations: {productName: "IBM's $(gateway)"}},
    spec: {containers: [{name: datapower, image: old, resources: {requests: {cpu: 1}}}]}},
  volumeClaimTemplates: [{metadata: {name: storage-data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`

const (
	oldVolume   = "storage: [{type: persistent, path: /data, size: 1Gi}]"
	oldMetering = "annotations: {productName: gateway}"
)

// startOld returns a service that has the ready gateways of another operator.
func startOld(t *testing.T, namespace string, isPaused bool, spec ...string) *env.Env {
	t.Helper()
	t.Parallel()
	e := shared.In(t, namespace)
	e.Apply(oldSet)
	e.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	service := env.Service("gw", append([]string{"replicas: 2", oldVolume}, spec...)...)
	pause := fmt.Sprintf("metadata:\n  annotations: {datapower.ibm.com/pause: '%t'}\n", isPaused)
	e.Apply(strings.Replace(service, "metadata:\n", pause, 1))
	e.Says("dp/gw", "Pending", "True ForeignGateways", "gw-0", "kubectl datapower migrate gw -n "+namespace)
	e.Says("dp/gw", "Available", "True GatewaysReady")
	return e
}

func plugin(ctx context.Context, e *env.Env, args ...string) *exec.Cmd {
	program := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	return exec.CommandContext(ctx, program, append(args, "-n", e.Namespace)...)
}

func migrate(e *env.Env, answer string) (string, error) {
	return e.Exec(plugin(e.Context(), e, "migrate", "gw", "--operator-namespace="+e.Namespace), answer)
}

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
		if r.Method == http.MethodGet || r.URL.Query().Has("dryRun") || strings.Contains(r.URL.Path, "authorization") {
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
	out, _ := plugin(ctx, e, "migrate", "gw", "--yes", "--operator-namespace="+e.Namespace,
		"--kubeconfig=/dev/null", "--server="+proxy.URL, "--cache-dir="+e.TempDir()).CombinedOutput()
	require.Len(e, writes, 1, "%s", out)
	return <-writes
}

// follow pastes the only command of a refusal that begins in a certain way.
func follow(e *env.Env, refusal error, begin string) {
	e.Helper()
	require.Error(e, refusal)
	commands := regexp.MustCompile(`kubectl (`+begin+`.*)`).FindAllStringSubmatch(refusal.Error(), -1)
	require.Len(e, commands, 1, "%v", refusal)
	_, err := e.Exec(exec.CommandContext(e.Context(), "sh", "-c", e.KubectlPath()+" "+commands[0][1]), "")
	require.NoError(e, err)
}

func TestAMoveContinuesAfterAKillAtEachStep(t *testing.T) {
	e := startOld(t, "move-killed", true, oldMetering, "resources: {requests: {cpu: 1}}")
	// The quota has no room for a third pod.
	e.Kubectl("create", "quota", "cpu", "--hard=requests.cpu=2")
	e.Becomes("resourcequota/cpu", `.status.used.requests\.cpu`, "2")
	s := &rollouttest.Service{Env: e}
	pods, claims := s.UIDs("pod/gw-0", "pod/gw-1"), s.UIDs("pvc/storage-data-gw-0", "pvc/storage-data-gw-1")
	screen, err := e.Exec(plugin(e.Context(), e, "status", "gw"), "")
	require.NoError(t, err)
	assert.Regexp(t, `(?s)Serving +yes.*Next step +.*kubectl datapower migrate gw.*gw-1 +true`, screen)
	assert.NotContains(t, screen, "pause")

	for _, step := range []string{"PATCH pods/gw-0", "PATCH pods/gw-1", "DELETE statefulsets/gw"} {
		require.Equal(t, step, migrateOneStep(e))
		assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	}
	e.Gone("statefulset/gw")
	require.Equal(t, "PATCH datapowerservices/gw", migrateOneStep(e))
	out, err := migrate(e, "")
	require.NoError(t, err)
	assert.Contains(t, out, "gw: complete")
	assert.NotContains(t, pods, s.UIDs("pod/gw-0")[0])
	assert.Equal(t, claims, s.UIDs("pvc/storage-data-gw-0", "pvc/storage-data-gw-1"))
	assert.Empty(t, e.Kubectl("get", "events", "--field-selector=reason=Outage", "--output=name"))
}

func TestTheCommandsOfARefusedMoveLeadToARolloutThatKeepsUninspectedGateways(t *testing.T) {
	const peering = "gateway-peering sessions\n local-address eth0_ipv4_1\n enable-ssl off\nexit\n"
	e := startOld(t, "move-refused", false, "domains: [{name: shop, dpApp: {config: [shop]}}]")
	e.Apply(rollouttest.ConfigMap("shop", peering))
	e.Apply(env.Monitor("gw", "lifecycleDebounceMs: 1000"))
	s := &rollouttest.Service{Env: e}
	before := s.UIDs("statefulset/gw", "pod/gw-0", "pod/gw-1")
	e.Says("dp/gw", "ReleaseFailed", "True")

	_, refusal := migrate(e, "y\n")
	for _, command := range []string{"annotate", "patch dp ", "patch dpm "} {
		follow(e, refusal, command)
	}
	assert.Equal(t, "IBM's $(gateway)", e.Field("dp/gw", ".spec.annotations.productName"))
	_, err := migrate(e, "n\n")
	require.ErrorContains(t, err, "cannot return")
	require.ErrorContains(t, err, "not confirmed")
	assert.Equal(t, before, s.UIDs("statefulset/gw", "pod/gw-0", "pod/gw-1"))
	assert.Empty(t, e.Kubectl("get", "pods", "--selector=datapower.ibm.com/service", "--output=name"))

	_, err = migrate(e, "y\n")
	require.ErrorContains(t, err, "GatewaysNotInspected")
	assert.Equal(t, before[1:], s.UIDs("pod/gw-0", "pod/gw-1"))
}

func TestTheRolloutGateChecksTheFirstGatewayOfAMove(t *testing.T) {
	e := startOld(t, "move-gated", true, oldMetering, rollouttest.QuickGate,
		"domains: [{name: default, dpApp: {config: [management]}}, {name: shop, dpApp: {config: [shop]}}]")
	e.Apply(rollouttest.ConfigMap("management", rollouttest.Management))
	e.Apply(rollouttest.ConfigMap("shop", rollouttest.MissingFile))
	s := &rollouttest.Service{Env: e}
	first := s.UIDs("pod/gw-0")
	_, err := migrate(e, "y\n")
	require.ErrorContains(t, err, "ObjectsDown")
	assert.Equal(t, first, s.UIDs("pod/gw-0"))
	e.Says("dp/gw", "Available", "True")

	e.Apply(rollouttest.ConfigMap("shop", ""))
	e.Ready("gw")
}
