// Package server serves HTTPS to the API server and shuts down without losing a request.
package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
)

// Timeouts of a connection. The API server waits at most 30 s for a webhook.
const (
	readHeaderTimeout = 10 * time.Second
	requestTimeout    = 30 * time.Second
	idleTimeout       = 5 * time.Minute
	maxHeaderBytes    = 64 << 10
)

// Options configure a [Server].
type Options struct {
	// Address is the host:port to listen on; the host is optional. Port 0 takes a free port.
	Address string
	// Handler handles the requests.
	Handler http.Handler
	// Certificate returns the certificate for a new connection.
	Certificate func(*tls.ClientHelloInfo) (*tls.Certificate, error)
	// Drain is how long the server accepts new connections after the stop signal. The cluster sends requests until it
	// notices that the pod is terminating.
	Drain time.Duration
	// Finish bounds how long pending requests may take after that.
	Finish time.Duration
	// Logger logs the shutdown and connection errors.
	Logger logr.Logger
}

// Server is an HTTPS server.
type Server struct {
	options     Options
	listener    net.Listener
	http        *http.Server
	stopping    atomic.Bool
	connections connections
}

// Listen opens the port. Call Serve or Close afterwards.
func Listen(ctx context.Context, options Options) (*Server, error) {
	var config net.ListenConfig
	listener, err := config.Listen(ctx, "tcp", options.Address)
	if err != nil {
		return nil, fmt.Errorf("listening for webhooks: %w", err)
	}
	s := &Server{options: options, listener: listener, connections: connections{open: map[net.Conn]*connection{}}}
	s.http = &http.Server{
		Handler: http.HandlerFunc(s.handle), ConnState: s.connections.track,
		TLSConfig:         tlsConfig(options.Certificate),
		ReadHeaderTimeout: readHeaderTimeout, ReadTimeout: requestTimeout, WriteTimeout: requestTimeout,
		IdleTimeout: idleTimeout, MaxHeaderBytes: maxHeaderBytes,
		ErrorLog: log.New(debug{options.Logger}, "", 0),
	}
	return s, nil
}

// handle closes HTTP/1.1 connections during the shutdown, so that the next requests go to another replica.
func (s *Server) handle(response http.ResponseWriter, request *http.Request) {
	if s.stopping.Load() && request.ProtoMajor == 1 {
		response.Header().Set("Connection", "close")
	}
	s.options.Handler.ServeHTTP(response, request)
}

// Port returns the port that the server listens on.
func (s *Server) Port() int {
	if address, ok := s.listener.Addr().(*net.TCPAddr); ok {
		return address.Port
	}
	return 0
}

// LocalAddress returns the server's address for this process: loopback if it listens on all addresses.
func (s *Server) LocalAddress() string {
	address, ok := s.listener.Addr().(*net.TCPAddr)
	if !ok || !address.IP.IsUnspecified() {
		return s.listener.Addr().String()
	}
	return net.JoinHostPort("127.0.0.1", fmt.Sprint(address.Port))
}

// Close closes the port without serving.
func (s *Server) Close() error { return s.listener.Close() }

// Serve handles requests until ctx ends, continues for Options.Drain, then accepts no more and finishes pending
// requests. It returns an error if the listener fails or requests exceed Options.Finish.
func (s *Server) Serve(ctx context.Context) error {
	served := make(chan error, 1)
	go func() { served <- s.http.ServeTLS(s.listener, "", "") }()
	select {
	case err := <-served:
		return fmt.Errorf("serving webhooks: %w", err)
	case <-ctx.Done():
	}
	s.stopping.Store(true)
	if s.options.Drain > 0 {
		s.options.Logger.V(1).Info("draining: webhooks accept requests until the cluster stops sending them", "for", s.options.Drain.String())
		drained := time.NewTimer(s.options.Drain)
		defer drained.Stop()
		select {
		case err := <-served:
			return fmt.Errorf("serving webhooks: %w", err)
		case <-drained.C:
		}
	}
	finish, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.options.Finish)
	defer cancel()
	_ = s.listener.Close() // served reports a listener that failed
	failure := <-served
	if errors.Is(failure, net.ErrClosed) {
		failure = nil
	}
	s.connections.dismiss(finish)
	if err := errors.Join(failure, s.http.Shutdown(finish)); err != nil {
		return fmt.Errorf("stopping the webhooks: %w", err)
	}
	return nil
}

// debug logs the connection errors of net/http, which clients cause all the time.
type debug struct{ logger logr.Logger }

func (d debug) Write(line []byte) (int, error) {
	d.logger.V(1).Info("connection of a webhook", "message", strings.TrimSpace(string(line)))
	return len(line), nil
}
