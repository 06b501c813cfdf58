// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package production_test causes each failure that docs/production.md lists, and checks that the service survives.
package production_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
	"github.com/datapower-operator/datapower-operator/test/lib/productionsite"
)

const podUID = ".metadata.uid"

// production is the service of docs/production.md. It has its own cluster, because the failures affect all namespaces.
type production struct {
	*productionsite.Site
	// folder is the project that init has written.
	folder string
}

// TestTheProductionServiceSurvivesEachFailure has one step for each row of the table in docs/production.md.
func TestTheProductionServiceSurvivesEachFailure(t *testing.T) {
	p := startProduction(t)
	for _, failure := range []struct {
		name  string
		cause func()
	}{
		{"a wrong script", p.wrongScript},
		{"a wrong chart value", p.wrongChartValue},
		{"a lost pod", p.lostPod},
		{"a drained node", p.drainedNode},
		{"the operator is down", p.operatorDown},
		{"the API server is down", p.apiServerDown},
		{"a lost node", p.lostNode},
	} {
		t.Log(failure.name)
		failure.cause()
		p.Ready("shop")
		p.serve("shop-0", "shop-1", "shop-2")
	}
}

func startProduction(t *testing.T) *production {
	p := &production{Site: productionsite.Start(t)}
	p.followPage()
	p.Ready("shop")
	p.Says("dp/shop", "Warning", "False")
	zones := map[string]bool{}
	for _, pod := range []string{"shop-0", "shop-1", "shop-2"} {
		zones[p.Field(p.nodeOf(pod), `.metadata.labels.topology\.kubernetes\.io/zone`)] = true
	}
	assert.Len(t, zones, 3)
	assert.Equal(t, p.Field("service/shop", ".spec.ports[*].targetPort"),
		p.Field("dp/shop", ".spec.rolloutGate.requests[*].port"), "the gate checks the port that clients use")
	p.edit(guide.ServiceFile, "timeoutSeconds: 120", "timeoutSeconds: 5") // 120 would only lengthen the test.
	return p
}

// followPage runs the commands of the page that write a new project and apply it. The project gets the name shop.
func (p *production) followPage() {
	p.Helper()
	commands := guide.FirstBlock(p, productionsite.Page, "Start a new project")
	cmd := exec.Command("sh", "-ec", strings.ReplaceAll(commands, "billing", "shop"))
	cmd.Dir = p.TempDir()
	p.folder = filepath.Join(cmd.Dir, "shop")
	p.Kubectl("config", "set-context", "--current", "--namespace="+p.Namespace)
	cmd.Env = []string{guide.PathVariable(p.Env), "ENTITLEMENT_KEY=simulated"}
	_, err := p.Exec(cmd, "")
	require.NoError(p, err)
}

// edit replaces a text in a file of the project, and applies the project.
func (p *production) edit(file, old, replacement string) {
	p.Helper()
	path := filepath.Join(p.folder, file)
	text := env.ReadFile(p, path)
	require.Contains(p, text, old)
	require.NoError(p, os.WriteFile(path, []byte(strings.Replace(text, old, replacement, 1)), 0o600))
	p.Kubectl("apply", "--warnings-as-errors", "--kustomize", p.folder)
}

func (p *production) nodeOf(pod string) string {
	return "node/" + p.Field("pod/"+pod, ".spec.nodeName")
}

func (p *production) uidsOf(pods ...string) string {
	return p.Kubectl(append([]string{"get", "pods", "--output=jsonpath={..metadata.uid}"}, pods...)...)
}

// serve waits until exactly these pods are the endpoints of the Service, and checks the response of each pod.
func (p *production) serve(pods ...string) {
	p.Helper()
	p.Eventually(fmt.Sprint("the endpoints are ", pods), func() bool {
		return slices.EqualFunc(p.ReadyEndpoints("shop"), pods, func(endpoint, pod string) bool {
			return endpoint == pod+":8080"
		})
	})
	p.respond(pods...)
}

// respond checks the response of each gateway, without the API server.
func (p *production) respond(pods ...string) {
	p.Helper()
	for _, pod := range pods {
		serve, err := p.Fleet.Instance(p.Namespace, pod).Route(8080)
		require.NoError(p, err, pod)
		dial := func(context.Context, string, string) (net.Conn, error) {
			near, far := net.Pipe()
			go serve(far)
			return near, nil
		}
		request, err := http.NewRequestWithContext(p.Context(), http.MethodGet, "http://shop/hello", nil)
		require.NoError(p, err)
		response, err := (&http.Transport{DialContext: dial, DisableKeepAlives: true}).RoundTrip(request)
		require.NoError(p, err, pod)
		body, err := io.ReadAll(response.Body)
		require.NoError(p, err, pod)
		require.NoError(p, response.Body.Close())
		assert.Contains(p, string(body), "hello", pod)
	}
}

// rejectsAndRecovers checks that a wrong change and its correction replace only the canary.
func (p *production) rejectsAndRecovers(change, correct func()) {
	p.Helper()
	before := p.uidsOf("shop-0", "shop-1")
	change()
	p.Becomes("dp/shop", ".status.rolloutState", "Rejected")
	p.serve("shop-0", "shop-1", "shop-2")
	correct()
	p.Becomes("dp/shop", ".status.rolloutState", "Stable")
	assert.Equal(p, before, p.uidsOf("shop-0", "shop-1"))
}

func (p *production) wrongScript() {
	p.rejectsAndRecovers(
		func() { p.edit(guide.ScriptFile, "hello", "oops") },
		func() { p.edit(guide.ScriptFile, "oops", "hello") })
}

func (p *production) wrongChartValue() {
	write := func(values string) func() {
		return func() {
			p.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
				config.ChartValuesConfigMap, config.ServiceValuesKey, values))
		}
	}
	p.rejectsAndRecovers(write("nodeSelector: {pool: absent}"), func() {
		p.Says("dp/shop", "Ready", "False", "revert the chart values")
		write("{}")()
	})
}

func (p *production) lostPod() {
	const revision = ".metadata.labels.controller-revision-hash"
	before := p.Field("pod/shop-1", podUID)
	p.Kubectl("delete", "pod/shop-1", "--force", "--wait=false")
	p.respond("shop-0", "shop-2")
	p.Changes("pod/shop-1", podUID, before)
	assert.Equal(p, p.Field("pod/shop-0", revision), p.Field("pod/shop-1", revision))
}

func (p *production) drainedNode() {
	assert.Equal(p, "1", p.Field("pdb/shop", ".spec.maxUnavailable"))
	node := p.nodeOf("shop-1")
	p.Kubectl("drain", node, "--timeout=2m")
	p.Eventually("the gateway runs on another node", func() bool {
		return !slices.Contains([]string{"node/", node}, p.nodeOf("shop-1"))
	})
	p.Kubectl("uncordon", node)
}

func (p *production) operatorDown() {
	for _, command := range p.Commands {
		p.Program(command.Program).Stop(syscall.SIGKILL)
	}
	_, err := p.TryKubectl("", "patch", "dp/shop", "--type=merge", `--patch={"spec":{"debug":true}}`)
	require.ErrorContains(p, err, "failed calling webhook")
	p.serve("shop-0", "shop-1", "shop-2")
	p.lostPod()
	p.Says("pod/shop-1", "ContainersReady", "True")
	p.serve("shop-0", "shop-2")
	p.StartOperator()
}

func (p *production) apiServerDown() {
	before, processes := p.uidsOf("shop-0", "shop-1", "shop-2"), p.Cluster.Processes()
	apiServer := processes[slices.IndexFunc(processes, func(candidate *process.Process) bool {
		return candidate.Name() == "kube-apiserver"
	})]
	func() {
		require.NoError(p, syscall.Kill(apiServer.Pid(), syscall.SIGSTOP))
		defer func() { assert.NoError(p, syscall.Kill(apiServer.Pid(), syscall.SIGCONT)) }()
		for range 10 {
			p.respond("shop-0", "shop-1", "shop-2")
			time.Sleep(time.Second)
		}
	}()
	p.DeleteRecreated("service/shop-headless")
	p.There("service/shop-headless")
	assert.Equal(p, before, p.uidsOf("shop-0", "shop-1", "shop-2"))
}

// lostNode reports the pod as Kubernetes' node controller does, because a simulated node cannot fall silent.
func (p *production) lostNode() {
	node, before := p.nodeOf("shop-2"), p.Field("pod/shop-2", podUID)
	p.Fleet.Instance(p.Namespace, "shop-2").SetFaults(gateway.Faults{Unreachable: true})
	p.PatchStatus("pod/shop-2",
		`{"status":{"reason":"NodeLost","conditions":[{"type":"Ready","status":"False","reason":"NodeLost"}]}}`)
	p.serve("shop-0", "shop-1")
	p.Says("dp/shop", "Available", "True")
	assert.Equal(p, before, p.Field("pod/shop-2", podUID))
	p.Delete(node)
	p.Changes("pod/shop-2", podUID, before)
}
