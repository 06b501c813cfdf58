// Package proxy is an HTTP proxy on loopback that knows the method CONNECT only. It does not pass connections on: it
// hands each accepted one to whoever answers for the address that the client asked for, so a tunnel costs one socket.
package proxy

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"
)

// Reasons why nobody answers for an address.
var (
	// ErrRefused is for an address where nothing listens. The client gets an answer at once.
	ErrRefused = errors.New("connection refused")
	// ErrSilence is for an address that does not answer at all, as when its host is gone. The client waits until it gives
	// up.
	ErrSilence = errors.New("no answer")
	// ErrTunnel says that the proxy did not open a tunnel for [Dial].
	ErrTunnel = errors.New("the proxy opened no tunnel")
)

// Route finds who answers for "host:port". The function that it returns gets the connection and must close it; it may
// keep the goroutine as long as it likes. Errors are ErrRefused or ErrSilence.
type Route func(address string) (func(net.Conn), error)

// Server is a running proxy.
type Server struct {
	listener net.Listener
	http     *http.Server
	route    Route
	running  sync.WaitGroup
}

// Listen starts a proxy on an address such as "127.0.0.1:0".
func Listen(address string, route Route) (*Server, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("starting the proxy: %w", err)
	}
	return Serve(listener, route), nil
}

// Serve starts a proxy on a listener.
func Serve(listener net.Listener, route Route) *Server {
	s := &Server{listener: listener, route: route}
	s.http = &http.Server{
		Handler: http.HandlerFunc(s.connect), ReadHeaderTimeout: 10 * time.Second, ErrorLog: log.New(io.Discard, "", 0),
		ConnState: func(_ net.Conn, state http.ConnState) {
			switch state { // a hijacked connection ends with its tunnel
			case http.StateNew:
				s.running.Add(1)
			case http.StateClosed:
				s.running.Done()
			}
		},
	}
	s.running.Go(func() { _ = s.http.Serve(listener) }) // ends with ErrServerClosed
	return s
}

// Address is where the proxy listens.
func (s *Server) Address() string { return s.listener.Addr().String() }

// URL is the proxy's address as HTTPS_PROXY wants it.
func (s *Server) URL() *url.URL { return &url.URL{Scheme: "http", Host: s.Address()} }

// Close ends the proxy. It waits for the functions that answer, so whoever they belong to must be closed before.
func (s *Server) Close() error {
	err := s.http.Close()
	s.running.Wait()
	if err != nil {
		return fmt.Errorf("closing the proxy: %w", err)
	}
	return nil
}

// connect finds who answers for the address of a request, and gives it the connection.
func (s *Server) connect(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodConnect {
		http.Error(w, "this proxy only opens tunnels", http.StatusMethodNotAllowed)
		return
	}
	answer, err := s.route(r.Host)
	switch {
	case errors.Is(err, ErrSilence):
		<-r.Context().Done() // until the client goes, or the proxy ends
		return
	case err != nil:
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	conn, buffer, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	s.running.Go(func() { // so that the server's buffers are free
		defer s.running.Done()
		_, _ = io.WriteString(conn, "HTTP/1.1 200 Connection established\r\n\r\n")
		answer(unread(conn, buffer.Reader))
	})
}

// buffered is a connection of which something was read already.
type buffered struct {
	net.Conn
	reader *bufio.Reader
}

// Read implements [net.Conn].
func (b *buffered) Read(p []byte) (int, error) { return b.reader.Read(p) }

// unread is a connection with what a reader has already taken of it.
func unread(conn net.Conn, reader *bufio.Reader) net.Conn {
	if reader.Buffered() == 0 {
		return conn
	}
	return &buffered{conn, reader}
}

// Dial opens a tunnel through a proxy. The context bounds it.
func Dial(ctx context.Context, proxy, address string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", proxy)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrTunnel, err)
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })
	reader := bufio.NewReader(conn)
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address}
	var response *http.Response
	if err = request.Write(conn); err == nil {
		response, err = http.ReadResponse(reader, request)
	}
	if !stop() && err == nil {
		err = ctx.Err()
	}
	if err == nil && response.StatusCode != http.StatusOK {
		err = errors.New(response.Status)
	}
	if err != nil {
		_ = conn.Close()
		return nil, fmt.Errorf("%w to %s: %w", ErrTunnel, address, err)
	}
	return unread(conn, reader), nil
}
