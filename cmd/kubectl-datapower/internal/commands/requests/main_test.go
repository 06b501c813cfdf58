// SPDX-License-Identifier: Apache-2.0

package requests

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/streaming/pkg/httpstream"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// terminal returns a user whose cluster has the service gw with a spec, and other objects.
func terminal(t *testing.T, forward tunnel.Forward, spec string, others ...client.Object) *Terminal {
	t.Helper()
	service := Service()
	require.NoError(t, yaml.UnmarshalStrict([]byte(spec), &service.Spec))
	return WithCluster(cli.Scheme, func(u *Terminal) *cobra.Command {
		o := cli.Options{IOStreams: u.Streams(), Clock: Clock}
		o.Connect = func() (cli.Clients, error) {
			return cli.Clients{Objects: u.Cluster(), Namespace: "prod", Forward: forward}, nil
		}
		return cli.Group("kubectl-datapower", "", NewCommand(o))
	})(t, append(others, service, statefulSet())...)
}

func statefulSet() *appsv1.StatefulSet {
	return &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "set"}}
}

func waiting(name string) *corev1.Pod {
	pod := Pod(name, "192.0.2.1", corev1.ConditionFalse)
	pod.OwnerReferences = []metav1.OwnerReference{
		*metav1.NewControllerRef(statefulSet(), appsv1.SchemeGroupVersion.WithKind("StatefulSet")),
	}
	return pod
}

// running returns a pod whose gateway runs. The pod is not ready, like a canary.
func running(name string) *corev1.Pod {
	pod := waiting(name)
	pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	return pod
}

// echo leads every port of every pod to a server that responds with the request's header X-Client.
func echo(t *testing.T) tunnel.Forward {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Session", "hush-header")
		_, _ = io.WriteString(w, "hush-body "+r.Header.Get("X-Client"))
	}))
	t.Cleanup(server.Close)
	return func(context.Context, string, string, int) (*tunnel.Tunnel, error) {
		return &tunnel.Tunnel{Address: server.Listener.Addr().String()}, nil
	}
}

const greeter = `top; configure terminal;
action skip
  type setvar
  input INPUT
  variable var://service/mpgw/skip-backside
  value 1
exit
action hello
  type gatewayscript
  input INPUT
  gatewayscript-location local:///hello.js
  output OUTPUT
exit
rule hello
  type request-rule
  action skip
  action hello
exit
matching all
  urlmatch *
exit
stylepolicy hello
  match all hello
exit
source-http hello
  port 8080
  allowed-features HTTP-1.1+GET
exit
mpgw hello
  front-protocol hello
  xml-manager default
  type dynamic-backend
  force-policy-exec
  stylepolicy hello
exit
`

// simulated leads the pod gw-0 through an API server and a node to a simulated gateway, which greets on port 8080.
func simulated(t *testing.T) tunnel.Forward {
	t.Helper()
	host, err := gateway.NewHost()
	require.NoError(t, err)
	instance := host.NewInstance(gateway.InstanceOptions{Name: "gw-0", Address: "192.0.2.1", Files: config.Files{
		config.FolderConfig + "/auto-startup.cfg": []byte(greeter),
		config.FolderLocal + "/hello.js":          []byte(`session.output.write({"hello": "orders"});`),
	}})
	t.Cleanup(func() {
		instance.Close()
		assert.NoError(t, host.Close())
	})
	return tunnel.NewForward(APIServer(t, 100, func(_ httpstream.Connection, data httpstream.Stream) string {
		port, _ := strconv.Atoi(data.Headers().Get(corev1.PortHeader)) // Port 0 is closed.
		serve, err := instance.Route(port)
		if err != nil {
			return "dial tcp4 127.0.0.1: connect: connection refused"
		}
		near, far := net.Pipe()
		go serve(far)
		go func() { _, _ = io.Copy(near, data); _ = near.Close() }()
		_, _ = io.Copy(data, near)
		return ""
	}))
}
