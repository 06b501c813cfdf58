// SPDX-License-Identifier: Apache-2.0

package plugintest

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
)

// Node is the far end of a tunnel. It serves one connection, and returns the text for the error stream.
type Node func(session httpstream.Connection, data httpstream.Stream) string

// APIServer returns the clients of an API server that supports only SPDY and knows only the pod gw-0. The API server
// accepts the given number of sessions.
func APIServer(t *testing.T, sessions int32, far Node) (*rest.Config, kubernetes.Interface) {
	var opened atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method != http.MethodPost:
			http.Error(w, "no WebSockets", http.StatusBadRequest)
		case r.URL.Path != "/api/v1/namespaces/prod/pods/gw-0/portforward", opened.Add(1) > sessions:
			http.Error(w, "no such pod", http.StatusNotFound)
		default:
			serveSession(w, r, far)
		}
	}))
	t.Cleanup(server.Close)
	config := &rest.Config{Host: server.URL}
	core, err := kubernetes.NewForConfig(config)
	require.NoError(t, err)
	return config, core
}

func serveSession(w http.ResponseWriter, r *http.Request, far Node) {
	if _, err := httpstream.Handshake(r, w, []string{portforward.PortForwardProtocolV1Name}); err != nil {
		return
	}
	streams := make(chan httpstream.Stream, 100)
	session := spdy.NewResponseUpgrader().UpgradeResponse(w, r,
		func(stream httpstream.Stream, replied <-chan struct{}) error {
			go func() { <-replied; streams <- stream }()
			return nil
		})
	pairs := map[string]map[string]httpstream.Stream{}
	for {
		select {
		case <-session.CloseChan():
			return
		case stream := <-streams:
			id := stream.Headers().Get(corev1.PortForwardRequestIDHeader)
			if pairs[id] == nil {
				pairs[id] = map[string]httpstream.Stream{}
			}
			pairs[id][stream.Headers().Get(corev1.StreamType)] = stream
			data, failures := pairs[id][corev1.StreamTypeData], pairs[id][corev1.StreamTypeError]
			if data == nil || failures == nil {
				continue
			}
			go func() {
				if text := far(session, data); text != "" {
					_, _ = io.WriteString(failures, text)
				}
				_, _ = data.Close(), failures.Close()
			}()
		}
	}
}
