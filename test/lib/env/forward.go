package env

import (
	"fmt"
	"io"
	"net/http"
	"net/url"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
)

// ForwardPort returns a local address for a port of a pod, as kubectl port-forward does. Closing stop ends the tunnel.
func (e *Env) ForwardPort(pod string, port int, stop <-chan struct{}) (string, error) {
	e.Helper()
	transport, upgrader, err := spdy.RoundTripperFor(e.Config)
	require.NoError(e, err)
	server, err := url.Parse(e.Config.Host + "/")
	require.NoError(e, err)
	target := server.JoinPath("api/v1/namespaces", e.Namespace, "pods", pod, "portforward")
	dialer := spdy.NewDialer(upgrader, &http.Client{Transport: transport}, http.MethodPost, target)
	ready, ended := make(chan struct{}), make(chan error, 1)
	forwarder, err := portforward.NewOnAddresses(dialer,
		[]string{"127.0.0.1"}, []string{fmt.Sprintf("0:%d", port)}, stop, ready, io.Discard, io.Discard)
	require.NoError(e, err)
	go func() { ended <- forwarder.ForwardPorts() }()
	select {
	case err := <-ended:
		return "", fmt.Errorf("forwarding to %s: %w", pod, err)
	case <-ready:
	}
	ports, err := forwarder.GetPorts()
	require.NoError(e, err)
	return fmt.Sprintf("127.0.0.1:%d", ports[0].Local), nil
}
