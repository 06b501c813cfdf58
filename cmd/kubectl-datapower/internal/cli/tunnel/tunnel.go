// SPDX-License-Identifier: Apache-2.0

// Package tunnel connects a local port to a port of a pod, through the API server.
package tunnel

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/streaming/pkg/httpstream"
)

// ErrPortClosed means that the tunnel works, and the node has reported that nothing listens on the pod's port.
var ErrPortClosed = errors.New("the pod refused the connection")

// Tunnel is a local port that leads to a port of a pod. It opens a new session with the API server whenever the
// previous session has ended.
//
// client-go's PortForwarder does not fit here. It closes its local port after the first failed connection, and it does
// not return the node's error. A caller could not distinguish a broken tunnel from a closed port in the pod.
type Tunnel struct {
	// Address is the local address, as host:port.
	Address string

	dialer   httpstream.Dialer
	port     int
	requests atomic.Int64
	failure  atomic.Pointer[error]

	mutex   sync.Mutex
	session httpstream.Connection
}

// openTunnel opens a tunnel to a port of the dialer's pod. The tunnel stays open until the context ends.
func openTunnel(ctx context.Context, dialer httpstream.Dialer, port int) (*Tunnel, error) {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	t := &Tunnel{Address: listener.Addr().String(), dialer: dialer, port: port}
	opened := make(chan error, 1)
	go func() { // Dial has no context, so it must not run in the caller's goroutine.
		_, err := t.liveSession(ctx)
		opened <- err
	}()
	select {
	case err = <-opened:
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	go t.accept(ctx, listener)
	return t, nil
}

// Failure returns why the latest connection through the tunnel failed. It returns nil if no reason is known.
func (t *Tunnel) Failure() error {
	if failure := t.failure.Load(); failure != nil {
		return *failure
	}
	return nil
}

func (t *Tunnel) accept(ctx context.Context, listener net.Listener) {
	for {
		local, err := listener.Accept()
		if err != nil {
			return
		}
		request := t.requests.Add(1)
		t.failure.Store(nil)
		go func() {
			// The failure is stored before the connection is closed, so the client finds it when its call returns.
			defer local.Close()
			if failure := t.relay(ctx, local, request); request == t.requests.Load() {
				t.failure.Store(&failure)
			}
		}()
	}
}

// liveSession returns the session with the API server. It opens a new one if there is none, or if it has ended.
func (t *Tunnel) liveSession(ctx context.Context) (httpstream.Connection, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.session != nil {
		select {
		case <-t.session.CloseChan():
		default:
			return t.session, nil
		}
	}
	session, _, err := t.dialer.Dial(portforward.PortForwardProtocolV1Name)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = session.Close() })
	t.session = session
	return session, nil
}

// relay copies data between a local connection and the pod, until the pod's side ends. It returns the node's error.
func (t *Tunnel) relay(ctx context.Context, local net.Conn, request int64) error {
	session, err := t.liveSession(ctx)
	if err != nil {
		return err
	}
	errorStream, err := t.openStream(session, corev1.StreamTypeError, request)
	if err != nil {
		return err
	}
	defer session.RemoveStreams(errorStream)
	_ = errorStream.Close() // This closes only the sending direction.
	reported := make(chan error, 1)
	go func() { reported <- nodeError(errorStream) }()

	data, err := t.openStream(session, corev1.StreamTypeData, request)
	if err != nil {
		return err
	}
	defer session.RemoveStreams(data)
	go func() {
		_, _ = io.Copy(data, local)
		_ = data.Close()
	}()
	_, _ = io.Copy(local, data)
	_ = data.Reset() // Unread data would block the error stream.
	return <-reported
}

// openStream opens one of the two streams of a connection. After a failure it gives up the session.
func (t *Tunnel) openStream(session httpstream.Connection, kind string, request int64) (httpstream.Stream, error) {
	headers := http.Header{}
	headers.Set(corev1.StreamType, kind)
	headers.Set(corev1.PortHeader, strconv.Itoa(t.port))
	headers.Set(corev1.PortForwardRequestIDHeader, strconv.FormatInt(request, 10))
	stream, err := session.CreateStream(headers)
	if err != nil {
		_ = session.Close()
		return nil, fmt.Errorf("open a stream: %w", err)
	}
	return stream, nil
}

// nodeError reads the error stream of a connection to its end. Container runtimes report a closed port only as text.
func nodeError(stream io.Reader) error {
	text, err := io.ReadAll(stream)
	switch {
	case strings.Contains(strings.ToLower(string(text)), "connection refused"):
		return ErrPortClosed
	case len(text) > 0:
		return errors.New(string(text))
	}
	return err
}
