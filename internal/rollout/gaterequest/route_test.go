// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bufio"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestPlainHTTPGoesThroughATunnelOfTheProxy(t *testing.T) {
	for status, outcome := range map[string]Outcome{"200": Passed, "502": NoResponse, "407": NotSent} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			assert.Equal(t, "CONNECT "+podIP+":8080", r.Method+" "+r.Host)
			assert.Equal(t, "Basic dTpw", r.Header.Get("Proxy-Authorization"))
			tunnel, _, _ := http.NewResponseController(w).Hijack()
			defer func() { _ = tunnel.Close() }()
			_, _ = io.WriteString(tunnel, "HTTP/1.1 "+status+" Tunnel\r\n\r\n")
			if request, err := http.ReadRequest(bufio.NewReader(tunnel)); err == nil {
				assert.Empty(t, request.Header.Get("Proxy-Authorization"))
				_, _ = io.WriteString(tunnel, ok+"\r\n")
			}
		}))
		via := &url.URL{Scheme: "http", Host: server.Listener.Addr().String(), User: url.UserPassword("u", "p")}
		assert.Equal(t, outcome, send(t, v1beta3.GateRequest{}, nil, Through(http.ProxyURL(via))).Outcome, status)
		server.Close()
	}
}
