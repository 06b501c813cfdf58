// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"

	"golang.org/x/net/proxy"
)

var (
	// errProxy means that the proxy failed, so nothing is known about the gateway.
	errProxy = errors.New("the proxy to the gateways did not open a tunnel")
	// errBehindProxy means that the proxy could not connect to the gateway.
	errBehindProxy = errors.New("the proxy could not connect to the gateway")
)

// Through returns the route that an [http.Transport] with this function Proxy takes for HTTPS. So the requests take the
// same route as those for REST management. Plain HTTP goes through a tunnel too. A nil function means direct
// connections, and the environment is never read.
func Through(choose func(*http.Request) (*url.URL, error)) Dial {
	if choose == nil {
		choose = http.ProxyURL(nil)
	}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		via, err := choose(&http.Request{URL: &url.URL{Scheme: "https", Host: address}})
		switch {
		case err != nil:
			return nil, errProxy
		case via == nil:
			return (&net.Dialer{}).DialContext(ctx, network, address)
		case via.Scheme == "socks5":
			return dialSOCKS(ctx, via, address)
		}
		return dialTunnel(ctx, via, address)
	}
}

func dialSOCKS(ctx context.Context, via *url.URL, address string) (net.Conn, error) {
	dialer, err := proxy.FromURL(via, proxy.Direct)
	cancellable, is := dialer.(proxy.ContextDialer)
	if err != nil || !is {
		return nil, errProxy
	}
	connection, err := cancellable.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, errBehindProxy
	}
	return connection, nil
}

// dialTunnel opens a tunnel through an HTTP or HTTPS proxy.
func dialTunnel(ctx context.Context, via *url.URL, address string) (net.Conn, error) {
	dial, port := (&net.Dialer{}).DialContext, "80"
	if via.Scheme == "https" {
		dial, port = (&tls.Dialer{}).DialContext, "443"
	}
	connection, err := dial(ctx, "tcp", net.JoinHostPort(via.Hostname(), cmp.Or(via.Port(), port)))
	if err != nil {
		return nil, errProxy
	}
	defer context.AfterFunc(ctx, func() { _ = connection.Close() })()
	if err := connect(connection, via.User, address); err != nil {
		if ctx.Err() != nil { // The proxy still waits for the gateway.
			err = errBehindProxy
		}
		return nil, errors.Join(err, connection.Close())
	}
	return connection, nil
}

// connect asks a proxy for a tunnel. A gateway sends nothing before the request, so the buffer can be dropped.
func connect(connection net.Conn, user *url.Userinfo, address string) error {
	request := &http.Request{
		Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address, Header: http.Header{},
	}
	if user != nil {
		password, _ := user.Password()
		credentials := base64.StdEncoding.EncodeToString([]byte(user.Username() + ":" + password))
		request.Header.Set("Proxy-Authorization", "Basic "+credentials)
	}
	if request.Write(connection) != nil {
		return errProxy
	}
	reader := bufio.NewReader(io.LimitReader(connection, maxHeaders))
	response, err := http.ReadResponse(reader, request) //nolint:bodyclose // The body is the tunnel.
	if err != nil {
		return errProxy
	}
	switch response.StatusCode {
	case http.StatusOK:
		return nil
	case http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return errBehindProxy
	}
	return fmt.Errorf("%w: it responded with status %d", errProxy, response.StatusCode)
}
