package env

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

// GatewayProxy returns the [Command.Env] that sends the requests for gateways to a proxy, such as that of a simulator's fleet.
func GatewayProxy(url string) []string {
	return []string{"DATAPOWER_GATEWAY_PROXY=" + url}
}

// noGateways starts a proxy that refuses every connection, and returns its URL. The address of a simulated pod may belong to a
// real host of the developer's network, so no program may dial it.
func noGateways(t testing.TB) string {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "this test simulates no gateways", http.StatusBadGateway)
	}))
	t.Cleanup(proxy.Close)
	return proxy.URL
}
