// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/proxy"
)

func TestTheKubeletOfSimulatedNodesForwardsPorts(t *testing.T) {
	c := newCluster(t)
	egress, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	c.fleet.ServeKubelet(egress)
	c.configure("gw", config.WebService("web", 8080))
	c.run("gw", "gw-0", "10.0.0.1")
	hasStarted := func() bool { return c.fleet.Instance(namespace, "gw-0") != nil }
	require.Eventually(t, hasStarted, time.Minute, time.Millisecond)

	_, err = proxy.Dial(t.Context(), egress.Addr().String(), "10.0.0.1:8080")
	require.ErrorIs(t, err, proxy.ErrTunnel, "the API server reaches only the kubelet")
	transport, upgrader, err := spdy.RoundTripperFor(&rest.Config{
		TLSClientConfig: rest.TLSClientConfig{Insecure: true},
		Proxy:           http.ProxyURL(&url.URL{Scheme: "http", Host: egress.Addr().String()}),
	})
	require.NoError(t, err)
	dialer := spdy.NewDialer(upgrader, &http.Client{Transport: transport}, http.MethodPost,
		&url.URL{Scheme: "https", Host: KubeletAddress, Path: "/portForward/" + namespace + "/gw-0"})
	ready, ended := make(chan struct{}), make(chan error, 1)
	forwarder, err := portforward.NewOnAddresses(dialer, []string{"127.0.0.1"}, []string{"0:8080", "0:8081"},
		t.Context().Done(), ready, io.Discard, io.Discard)
	require.NoError(t, err)
	go func() { ended <- forwarder.ForwardPorts() }()
	select {
	case <-ready:
	case err := <-ended:
		require.FailNow(t, "the session did not begin", err)
	}
	ports, err := forwarder.GetPorts()
	require.NoError(t, err)
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	_, body := fetch(t, client, http.MethodGet, fmt.Sprint("http://127.0.0.1:", ports[0].Local), "")
	assert.Equal(t, "ok", body)

	closedPort := fmt.Sprint("http://127.0.0.1:", ports[1].Local)
	closed, err := http.NewRequestWithContext(t.Context(), http.MethodGet, closedPort, nil)
	require.NoError(t, err)
	_, err = client.Do(closed)
	require.Error(t, err)
	assert.ErrorIs(t, <-ended, portforward.ErrLostConnectionToPod, "kubectl ends when the node reports an error")
}
