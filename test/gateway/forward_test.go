// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// through sends a request to a gateway whose service has further settings, and returns the status and the body.
func through(t *testing.T, dial DialFunc, settings string) string {
	t.Helper()
	commands := strings.Replace(config.WebService("web", 8080), "type dynamic-backend",
		"proxy-http-response; "+settings, 1)
	w := newWire(t)
	w.add("10.0.0.1", commands, func(o *InstanceOptions) { o.Dial = dial })
	transport := w.web(nil)
	defer transport.CloseIdleConnections()
	keep := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	client := &http.Client{Transport: transport, CheckRedirect: keep}
	response, body := fetch(t, client, http.MethodPost, "http://10.0.0.1:8080/a%2Fb?c=d;e", "body")
	return fmt.Sprint(response.StatusCode, " ", body)
}

func TestOnlyAStaticBackendWithAURLGetsRequests(t *testing.T) {
	fleet := newCluster(t).fleet
	fleet.ServeBackend("orders:80", nil, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		w.Header().Set("Location", "/elsewhere")
		w.WriteHeader(http.StatusFound)
		fmt.Fprintf(w, "%s %s%s %s", r.Method, r.Host, r.RequestURI, body)
	}))
	for settings, want := range map[string]string{
		"backend-url http://orders/own":                   "302 POST orders/a%2Fb?c=d;e body",
		"backend-url http://orders/own; no propagate-uri": "302 POST orders/own body",
		"backend-url http://orders; type dynamic-backend": "200 ok",
		"type static-backend":                             "200 ok",
		"backend-url https://orders:80":                   "has no TLS client profile",
	} {
		assert.Contains(t, through(t, fleet.dialFrom(namespace), settings), want)
	}
}

func TestOnlyAGatewayWithANetworkOpensASocket(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	assert.Regexp(t, "^404", through(t, new(net.Dialer).DialContext, "backend-url "+server.URL))
	for _, url := range []string{server.URL, strings.Replace(server.URL, "127.0.0.1", "localhost", 1)} {
		assert.Regexp(t, "^500", through(t, nil, "backend-url "+url))
		assert.Regexp(t, "^500", through(t, newCluster(t).fleet.dialFrom(namespace), "backend-url "+url))
	}
}

func TestARequestThatGoesInACircleFails(t *testing.T) {
	const settings = "backend-url http://10.0.0.2:8080"
	w := newWire(t)
	dial := func(ctx context.Context, _, address string) (net.Conn, error) { return w.Dial(ctx, address) }
	commands := config.WebService("web", 8080) + "mpgw web; type static-backend; proxy-http-response; " +
		settings + "; exit"
	require.Empty(t, w.add("10.0.0.2", commands, func(o *InstanceOptions) { o.Dial = dial }).Config().Errors)
	assert.Regexp(t, "^500 .*too many gateways", through(t, dial, settings))
}
