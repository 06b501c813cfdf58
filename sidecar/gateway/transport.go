package gateway

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"github.com/hashicorp/go-retryablehttp"

	"github.com/datapower-operator/datapower-operator/sidecar/internal/inmemory"
)

// errProxy is returned when the proxy refused the tunnel, so that the request never reached the gateway.
var errProxy = errors.New("the proxy did not open a tunnel")

// newHTTPClient returns the client for single attempts. By default, each request has its own connection and closes it
// properly, because gateways log an error when a client drops a connection.
func newHTTPClient(options Options, host string) (*http.Client, error) {
	tlsConfig, err := options.TLS.config(host)
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{
		Proxy:                  quietProxy(options.Proxy),
		OnProxyConnectResponse: checkTunnel,
		DialContext:            (&net.Dialer{Timeout: options.Timeout, KeepAlive: -1}).DialContext,
		TLSClientConfig:        tlsConfig,
		TLSHandshakeTimeout:    options.Timeout,
		ResponseHeaderTimeout:  options.Timeout,
		MaxResponseHeaderBytes: 64 << 10,
		MaxConnsPerHost:        8,
		MaxIdleConnsPerHost:    8, // concurrent calls keep theirs
		DisableKeepAlives:      !options.KeepConnection,
		DisableCompression:     true, // a small compressed answer can be a large one
	}
	return &http.Client{
		Transport: &bufferingTransport{next: transport, limit: options.MaxAnswerBytes},
		Timeout:   options.Timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error {
			return http.ErrUseLastResponse // never send the credentials to another host
		},
	}, nil
}

// quietProxy hides the text of an error, because it contains the proxy's address, which may contain a password.
func quietProxy(proxy func(*http.Request) (*url.URL, error)) func(*http.Request) (*url.URL, error) {
	return func(request *http.Request) (*url.URL, error) {
		chosen, err := proxy(request)
		if err != nil {
			return nil, fmt.Errorf("%w: the proxy settings are invalid", errProxy)
		}
		return chosen, nil
	}
}

func checkTunnel(_ context.Context, _ *url.URL, _ *http.Request, answer *http.Response) error {
	switch answer.StatusCode {
	case http.StatusOK:
		return nil
	case http.StatusBadGateway, http.StatusServiceUnavailable: // a proxy's response when the gateway refuses the connection
		return fmt.Errorf("%w: it responded with status %d: %w", errProxy, answer.StatusCode, ErrRefused)
	}
	return fmt.Errorf("%w: it responded with status %d", errProxy, answer.StatusCode)
}

// bufferingTransport reads the whole response, up to a limit, so that an incomplete response counts as a failed
// attempt.
type bufferingTransport struct {
	next  *http.Transport
	limit int64
}

// CloseIdleConnections is for [http.Client.CloseIdleConnections].
func (t *bufferingTransport) CloseIdleConnections() { t.next.CloseIdleConnections() }

// RoundTrip implements [http.RoundTripper].
func (t *bufferingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := inmemory.Or(request.Context(), t.next).RoundTrip(request)
	if err != nil {
		return nil, err
	}
	body, err := io.ReadAll(io.LimitReader(response.Body, t.limit+1))
	closeErr := response.Body.Close()
	switch {
	case err != nil:
		return nil, fmt.Errorf("reading the response: %w", err)
	case int64(len(body)) > t.limit:
		return nil, fmt.Errorf("%w: more than %d bytes", ErrAnswerTooLarge, t.limit)
	case closeErr != nil:
		return nil, fmt.Errorf("closing the response: %w", closeErr)
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	return response, nil
}

// newRetryingClient returns a client that retries failed requests. Requests that change something each time they arrive
// are not idempotent.
func newRetryingClient(single *http.Client, options Options, idempotent bool) *retryablehttp.Client {
	return &retryablehttp.Client{
		HTTPClient:   single,
		Logger:       leveledLogger{options.Log},
		RetryMax:     options.Retries,
		RetryWaitMin: options.RetryWait,
		RetryWaitMax: 10 * options.RetryWait,
		CheckRetry:   retryPolicy(idempotent),
		Backoff:      backoff,
		ErrorHandler: lastAttempt,
	}
}

// lastAttempt returns either the response or the error of the last attempt. An attempt has both if its context ended
// when the response arrived. The response must then be closed here, or its timer would keep running.
func lastAttempt(response *http.Response, err error, _ int) (*http.Response, error) {
	if err != nil && response != nil {
		return nil, errors.Join(err, response.Body.Close())
	}
	return response, err
}

// backoff hides the response from retryablehttp, which would obey a header Retry-After without any limit.
func backoff(lowest, highest time.Duration, attempt int, _ *http.Response) time.Duration {
	return retryablehttp.DefaultBackoff(lowest, highest, attempt, nil)
}

// retryPolicy retries after a connection error or a status of 500 and above. It retries a request that is not
// idempotent only if it never reached the gateway.
func retryPolicy(idempotent bool) retryablehttp.CheckRetry {
	return func(ctx context.Context, response *http.Response, err error) (bool, error) {
		switch {
		case ctx.Err() != nil:
			return false, ctx.Err()
		case err != nil:
			lasting := isCertificateError(err) || errors.Is(err, ErrAnswerTooLarge)
			return !lasting && (idempotent || neverSent(err)), nil
		}
		fault := response.StatusCode >= http.StatusInternalServerError && response.StatusCode != http.StatusNotImplemented
		return idempotent && fault, nil
	}
}

// isConnectionRefused reports whether nothing listens at the gateway's address.
func isConnectionRefused(err error) bool {
	var operation *net.OpError
	return errors.Is(err, ErrRefused) ||
		errors.Is(err, syscall.ECONNREFUSED) && errors.As(err, &operation) && operation.Op == "dial"
}

// neverSent reports whether a request failed before any of it was sent.
func neverSent(err error) bool {
	var operation *net.OpError
	if errors.As(err, &operation) && (operation.Op == "dial" || operation.Op == "proxyconnect") {
		return true
	}
	return errors.Is(err, errProxy)
}

// leveledLogger passes retryablehttp's messages to a logr.Logger: failed attempts at V(1), everything else at V(2),
// because the failure of a single attempt is not an error of the program. The messages contain method, URL and error,
// never headers or bodies.
type leveledLogger struct{ log logr.Logger }

var _ retryablehttp.LeveledLogger = leveledLogger{}

// Error implements [retryablehttp.LeveledLogger].
func (l leveledLogger) Error(message string, pairs ...any) { l.write(1, message, pairs) }

// Warn implements [retryablehttp.LeveledLogger].
func (l leveledLogger) Warn(message string, pairs ...any) { l.write(1, message, pairs) }

// Info implements [retryablehttp.LeveledLogger].
func (l leveledLogger) Info(message string, pairs ...any) { l.write(2, message, pairs) }

// Debug implements [retryablehttp.LeveledLogger].
func (l leveledLogger) Debug(message string, pairs ...any) { l.write(2, message, pairs) }

func (l leveledLogger) write(level int, message string, pairs []any) {
	l.log.V(level).Info("REST management: "+message, pairs...)
}
