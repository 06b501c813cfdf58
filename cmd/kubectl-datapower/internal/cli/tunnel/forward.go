// SPDX-License-Identifier: Apache-2.0

package tunnel

import (
	"context"
	"fmt"
	"net/http"
	"net/url"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/streaming/pkg/httpstream"
)

// Forward opens a tunnel to a port of a pod. The tunnel stays open until the context ends.
type Forward func(ctx context.Context, namespace, pod string, port int) (*Tunnel, error)

// NewForward returns a Forward that goes through the API server, like kubectl port-forward.
func NewForward(config *rest.Config, core kubernetes.Interface) Forward {
	return func(ctx context.Context, namespace, pod string, port int) (*Tunnel, error) {
		request := core.CoreV1().RESTClient().Post().Resource("pods").Namespace(namespace).Name(pod)
		dialer, err := newDialer(config, request.SubResource("portforward").URL())
		var tunnel *Tunnel
		if err == nil {
			tunnel, err = openTunnel(ctx, dialer, port)
		}
		if err != nil {
			return nil, fmt.Errorf("forward port %d of pod %s: %w", port, pod, err)
		}
		return tunnel, nil
	}
}

// newDialer returns a dialer that uses a WebSocket, or SPDY where the API server or a proxy refuses WebSockets.
func newDialer(config *rest.Config, to *url.URL) (httpstream.Dialer, error) {
	transport, upgrader, err := spdy.RoundTripperFor(config)
	if err != nil {
		return nil, err
	}
	webSocket, err := portforward.NewSPDYOverWebsocketDialerForStreaming(to, config)
	if err != nil {
		return nil, err
	}
	fallback := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, to)
	return portforward.NewFallbackDialerForStreaming(webSocket, fallback,
		func(err error) bool { return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err) }), nil
}
