// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"

	"github.com/datapower-operator/datapower-operator/test/gateway/proxy"
)

// simulatedNodeAnnotation marks the nodes of kwok. The API server looks for their kubelet on localhost.
const simulatedNodeAnnotation = "kwok.x-k8s.io/node"

// startKubelet serves port forwarding for the simulated nodes until the fleet ends. Real nodes stay as they are.
func (f *Fleet) startKubelet(ctx context.Context) error {
	nodes, err := f.options.Client.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("reading the nodes: %w", err)
	}
	listener, err := tls.Listen("tcp", "127.0.0.1:0",
		&tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{f.host.certificate}})
	if err != nil {
		return fmt.Errorf("starting the kubelet: %w", err)
	}
	routes := http.NewServeMux()
	routes.HandleFunc("/portForward/{namespace}/{pod}", f.forwardPorts)
	routes.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "a simulated pod has no logs and runs no commands", http.StatusNotImplemented)
	})
	server := &http.Server{Handler: routes, ReadHeaderTimeout: 10 * time.Second, ErrorLog: log.New(io.Discard, "", 0)}
	f.running.Go(func() { _ = server.Serve(listener) }) // It ends with ErrServerClosed.
	context.AfterFunc(f.ended, func() { _ = server.Close() })

	_, port, _ := net.SplitHostPort(listener.Addr().String())
	patch := []byte(`{"status":{"daemonEndpoints":{"kubeletEndpoint":{"Port":` + port + `}}}}`)
	for i := range nodes.Items {
		if node := &nodes.Items[i]; metav1.HasAnnotation(node.ObjectMeta, simulatedNodeAnnotation) {
			_, err := f.options.Client.CoreV1().Nodes().Patch(ctx, node.Name, types.MergePatchType, patch,
				metav1.PatchOptions{}, "status")
			if err != nil {
				return fmt.Errorf("giving node %s the port of the kubelet: %w", node.Name, err)
			}
		}
	}
	return nil
}

// forwardPorts serves one session of port forwarding. For each connection, the client opens a stream for errors and
// then a stream for data.
func (f *Fleet) forwardPorts(w http.ResponseWriter, r *http.Request) {
	if _, err := httpstream.Handshake(r, w, []string{portforward.PortForwardProtocolV1Name}); err != nil {
		return // Handshake has sent the response.
	}
	var errorStreams sync.Map // by the ID of the connection
	accept := func(stream httpstream.Stream, replied <-chan struct{}) error {
		id := stream.Headers().Get(corev1.PortForwardRequestIDHeader)
		if stream.Headers().Get(corev1.StreamType) == corev1.StreamTypeError {
			errorStreams.Store(id, stream)
			return nil
		}
		stored, _ := errorStreams.LoadAndDelete(id)
		failures, found := stored.(httpstream.Stream)
		if !found {
			return errors.New("the connection has no stream for errors")
		}
		go func() {
			<-replied
			if err := f.relay(r.PathValue("namespace"), r.PathValue("pod"), stream); err != nil {
				_, _ = io.WriteString(failures, err.Error())
			}
			_, _ = stream.Close(), failures.Close()
		}()
		return nil
	}
	session := spdy.NewResponseUpgrader().UpgradeResponse(w, r, accept)
	if session == nil {
		return
	}
	select {
	case <-session.CloseChan():
	case <-f.ended.Done():
	}
	_ = session.Close()
}

// relay connects a stream to the port of a pod's gateway, until one side ends the connection.
func (f *Fleet) relay(namespace, pod string, stream httpstream.Stream) error {
	instance := f.Instance(namespace, pod)
	port, err := strconv.Atoi(stream.Headers().Get(corev1.PortHeader))
	if instance == nil || err != nil {
		return proxy.ErrRefused
	}
	answer, err := instance.Route(port)
	if err != nil {
		return err
	}
	near, far := net.Pipe()
	answer(far)
	go func() {
		_, _ = io.Copy(near, stream)
		_ = near.Close()
	}()
	_, _ = io.Copy(stream, near)
	return near.Close()
}
