package gateway

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/load"
)

var serving = onePeering + config.WebService("web", 8080)

// web is a client of HTTP handlers. Connections to the host "service" go to each address in turn, as with a Service.
func (w *wire) web(addresses func() []string) *http.Transport {
	var connections atomic.Int32
	return &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) {
		if host, port, _ := net.SplitHostPort(address); host == "service" {
			ready := addresses()
			address = net.JoinHostPort(ready[int(connections.Add(1))%len(ready)], port)
		}
		return w.Dial(ctx, address)
	}}
}

func fetch(t *testing.T, client *http.Client, method, url, body string) (*http.Response, string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	require.NoError(t, err)
	response, err := client.Do(request)
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return response, string(text)
}

func TestHTTPHandlersServeEntriesOfPeerings(t *testing.T) {
	w := newWire(t)
	w.add("10.0.0.1", serving)
	w.add("10.0.0.2", serving)
	eventually(t, w.client(t, "10.0.0.2"), "10.0.0.1 ok primary, 10.0.0.2 ok")
	transport := w.web(nil)
	defer transport.CloseIdleConnections()
	client := &http.Client{Transport: transport}
	response, _ := fetch(t, client, http.MethodPost, "http://10.0.0.2:8080/gateway-peering/gwd", "one")
	assert.Equal(t, http.StatusOK, response.StatusCode)
	response, _ = fetch(t, client, http.MethodPost, "http://10.0.0.2:8080/gateway-peering/gwd", "two words")
	assert.Equal(t, http.StatusBadRequest, response.StatusCode)
	_, entries := fetch(t, client, http.MethodGet, "http://10.0.0.1:8080/gateway-peering/gwd", "")
	assert.Equal(t, "one", entries)
	_, text := fetch(t, client, http.MethodGet, "http://10.0.0.1:8080/gateway-peering/none", "")
	assert.Equal(t, "ok", text, "every other path")
}

func TestAQuiescedGatewayFinishesWhatItHasBegun(t *testing.T) {
	w := newWire(t)
	instance := w.add("10.0.0.1", serving)
	transport := w.web(nil)
	defer transport.CloseIdleConnections()
	client := &http.Client{Transport: transport}
	state := func() any {
		return w.ask(t, "10.0.0.1", admin, adminPassword, "GET /mgmt/status/default/DomainStatus", "").at("DomainStatus", 1, "QuiesceState")
	}
	response, _ := fetch(t, client, http.MethodGet, "http://10.0.0.1:8080/", "")
	assert.False(t, response.Close)
	idle, err := w.Dial(t.Context(), "10.0.0.1:8080")
	require.NoError(t, err)
	defer func() { _ = idle.Close() }()
	handler := service{"apiconnect", "web"}
	request := instance.begin(handler)
	w.finish(t, "default", `{"QuiesceDP":{"timeout":60}}`)
	assert.Equal(t, "quiescing", state())
	_, err = w.Dial(t.Context(), "10.0.0.1:8080")
	require.Error(t, err, "nothing new is taken")
	response, _ = fetch(t, client, http.MethodGet, "http://10.0.0.1:8080/", "")
	assert.True(t, response.Close, "the connection from before ends with its next answer")
	instance.end(handler, request)
	require.Eventually(t, func() bool { return state() == "quiesced" }, time.Minute, 100*time.Millisecond)
	_, err = idle.Read(make([]byte, 1))
	require.ErrorIs(t, err, io.EOF, "a handler that is down keeps no connection")
	response, _ = fetch(t, client, http.MethodGet, "http://10.0.0.1:7879/", "")
	assert.Equal(t, http.StatusOK, response.StatusCode, "the health check is in the default domain, which goes on")
	w.finish(t, "default", `{"UnquiesceDP":{}}`)
	assert.Empty(t, state())
}

// What an operator has to do to replace gateways under load, by hand.
func TestGatewaysCanBeReplacedWithoutLoss(t *testing.T) {
	w := newWire(t)
	var mutex sync.Mutex
	var ready []string
	transport := w.web(func() []string {
		mutex.Lock()
		defer mutex.Unlock()
		return slices.Clone(ready)
	})
	join := func(address string) {
		w.add(address, serving)
		client := w.client(t, address)
		require.Eventually(t, func() bool {
			rows, err := client.PeeringStatus(t.Context(), "apiconnect")
			return err == nil && slices.ContainsFunc(rows, func(row gateway.PeeringStatus) bool { return row.Primary && row.Up() })
		}, 30*time.Second, time.Millisecond)
		mutex.Lock()
		defer mutex.Unlock()
		ready = append(ready, address)
	}
	for i := range 3 {
		join(fmt.Sprintf("10.0.0.%d", i+1))
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	reports := make(chan load.Report)
	go func() {
		report, err := load.Run(ctx, load.Options{
			URL: "http://service:8080/?take=20ms", Rate: 100, Entries: []string{"http://service:8080/gateway-peering/gwd"}, Writes: 50,
			Transport: transport, Patience: 30 * time.Second,
		})
		assert.NoError(t, err)
		reports <- report
	}()
	for i := range 3 {
		old := fmt.Sprintf("10.0.0.%d", i+1)
		mutex.Lock()
		ready = ready[1:]
		next := ready[0]
		mutex.Unlock()
		if w.instance(old).Member("apiconnect", "gwd").IsPrimary() {
			_, err := w.client(t, next).Action(t.Context(), "apiconnect", json.RawMessage(`{"GatewayPeeringSwitchPrimary":{"ObjectName":"gwd"}}`))
			require.NoError(t, err)
		}
		require.Equal(t, http.StatusAccepted, w.ask(t, old, admin, adminPassword, "POST /mgmt/actionqueue/default", `{"QuiesceDP":{"timeout":60}}`).status)
		require.Eventually(t, func() bool {
			return w.ask(t, old, admin, adminPassword, "GET /mgmt/status/apiconnect/DomainSummary", "").at("DomainSummary", "Quiesce") == "quiesced"
		}, 30*time.Second, time.Millisecond)
		w.kill(old)
		join(fmt.Sprintf("10.0.0.%d", i+4))
	}
	stop()
	report := <-reports
	t.Logf("%+v", report)
	assert.Positive(t, report.New.Sent)
	assert.Positive(t, report.Kept.Sent)
	assert.Positive(t, report.Writes.Sent)
	assert.Empty(t, report.Errors)
	assert.Empty(t, report.Lost)
}
