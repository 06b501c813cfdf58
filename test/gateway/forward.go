// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"time"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/internal/processing"
	"github.com/datapower-operator/datapower-operator/test/gateway/proxy"
)

const (
	// maxHops ends a request that gateways forward in a circle.
	maxHops = 8
	// backTimeout is the back-timeout of saved services.
	backTimeout = 120 * time.Second
)

// DialFunc connects a gateway to the host and port of its backend.
type DialFunc func(ctx context.Context, network, address string) (net.Conn, error)

func refuseDial(context.Context, string, string) (net.Conn, error) { return nil, proxy.ErrRefused }

// forward passes a transaction's request to a backend, and the processed response to the client. It follows no
// redirect.
func (i *Instance) forward(w http.ResponseWriter, r *http.Request, t *processing.Transaction, backend config.Backend) {
	fail := func(w http.ResponseWriter, _ *http.Request, err error) {
		t.Fail(r.Context(), processing.BackendError{URL: cmp.Or(t.RoutingURL, backend.URL), Cause: err}).Send(w)
	}
	if len(r.Header.Values("Via")) >= maxHops {
		fail(w, r, errors.New("the request has passed too many gateways"))
		return
	}
	target, err := targetURL(t, backend)
	if err != nil {
		fail(w, r, errors.New("the backend's URL is invalid"))
		return
	}
	reverse := httputil.ReverseProxy{
		Transport: i.transportTo(backend, target.Hostname()), ErrorHandler: fail, ErrorLog: i.host.server.ErrorLog,
		Rewrite: func(request *httputil.ProxyRequest) {
			request.Out.URL = target
			rewriteRequest(request.Out, t.Service, backend)
		},
		ModifyResponse: func(response *http.Response) error {
			rewriteLocation(response, t.Service, r.Host)
			return processResponse(r.Context(), t, response)
		},
	}
	ctx, cancel := context.WithTimeout(r.Context(), backTimeout)
	defer cancel()
	processed := r.Clone(ctx)
	processed.Method = t.Method
	processed.Header = t.Request.Header
	processed.Body = io.NopCloser(bytes.NewReader(t.Request.Body))
	processed.ContentLength = int64(len(t.Request.Body))
	processed.TransferEncoding = nil
	reverse.ServeHTTP(w, processed)
}

// targetURL returns the URL that the backend gets. A routing URL is complete, so propagate-uri does not change it.
func targetURL(t *processing.Transaction, backend config.Backend) (*url.URL, error) {
	if t.RoutingURL != "" {
		return url.Parse(t.RoutingURL)
	}
	target, err := url.Parse(backend.URL)
	if err != nil || !backend.PropagatesURI {
		return target, err
	}
	uri, err := url.ParseRequestURI(t.URI)
	if err != nil {
		return nil, err
	}
	target.Path, target.RawPath, target.RawQuery = uri.Path, uri.RawPath, uri.RawQuery
	return target, nil
}

// rewriteRequest sets the headers that a service adds or replaces. It follows the descriptions of the settings in
// gen/definitions/MultiProtocolGateway.yaml of ScottW514/terraform-provider-datapower, and so does [rewriteLocation].
func rewriteRequest(request *http.Request, service *config.Object, backend config.Backend) {
	request.Host = request.Header.Get("Host")
	if service.On("DoHostRewriting") {
		request.Host = request.URL.Host
	}
	keepsCacheControl := service.On("AllowCacheControlHeader") && request.Header.Get("Cache-Control") != ""
	if request.Method == http.MethodGet && !keepsCacheControl {
		request.Header.Set("Cache-Control", "no-transform")
	}
	if user, password, found := backend.Login(request.URL.String()); found {
		request.SetBasicAuth(user, password)
	}
}

// rewriteLocation replaces the backend's host and port in a redirect by those that the client has named.
func rewriteLocation(response *http.Response, service *config.Object, clientHost string) {
	if !service.On("RewriteLocationHeader") || service.On("FollowRedirects") {
		return
	}
	location, err := url.Parse(response.Header.Get("Location"))
	if err == nil && location.Host == response.Request.URL.Host {
		location.Host = clientHost
		response.Header.Set("Location", location.String())
	}
}

// processResponse replaces a backend's response by the result of the response rule.
func processResponse(ctx context.Context, t *processing.Transaction, response *http.Response) error {
	if response.StatusCode == http.StatusSwitchingProtocols {
		return errors.New("the simulator does not switch protocols")
	}
	body, err := processing.ReadBody(response.Body)
	_ = response.Body.Close()
	if err != nil {
		return err
	}
	received := processing.Message{Status: response.StatusCode, Header: response.Header, Body: body}
	result := t.ProcessResponse(ctx, received)
	response.StatusCode = result.Status
	response.Header = result.Header
	response.Body = io.NopCloser(bytes.NewReader(result.Body))
	if response.Request.Method != http.MethodHead {
		response.ContentLength = int64(len(result.Body))
		response.Header.Set("Content-Length", strconv.Itoa(len(result.Body)))
	}
	return nil
}

// transportTo returns a transport for one request. It connects only with the gateway's Dial, and uses no HTTP proxy.
func (i *Instance) transportTo(backend config.Backend, host string) *http.Transport {
	dialTLS := func(ctx context.Context, network, address string) (net.Conn, error) {
		settings, err := backend.TLS(host)
		if err != nil {
			return nil, err
		}
		conn, err := i.options.Dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return tls.Client(conn, settings), nil // The transport makes the handshake.
	}
	return &http.Transport{
		DialContext: i.options.Dial, DialTLSContext: dialTLS, DisableKeepAlives: true, DisableCompression: true,
	}
}
