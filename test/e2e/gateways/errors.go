// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/errorlog"
)

const (
	// requestsOfCase is how many requests a case sends on one connection. Each one must get its own transaction ID.
	requestsOfCase = 5
	// logDelay is the time that a line gets to reach the node.
	logDelay = 3 * time.Second

	deadBackendPort, failingBackendPort, stylesheetPort = 8081, 8082, 8083

	// failingScript fails as the header X-Case says.
	failingScript = `const headers = require("header-metadata");
const kind = headers.current.get("X-Case");
if (kind === "exception") throw new Error("a test");
if (kind === "refusal") session.reject("a test");
if (kind === "console") console.error("a test");
if (kind === "status") headers.response.statusCode = 500;
session.output.write(` + shopResponse + `);
`
	failingStylesheet = `<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">
<xsl:template match="/"><xsl:message terminate="yes">a test</xsl:message></xsl:template>
</xsl:stylesheet>
`
	stylesheetPolicy = `action "failing-stylesheet"
  type xform
  input "NULL"
  transform "local:///failing.xsl"
  output "OUTPUT"
exit
rule "failing-stylesheet"
  type request-rule
  action "failing-stylesheet"
exit
matching "failing-stylesheet"
  urlmatch "*"
exit
stylepolicy "failing-stylesheet"
  match "failing-stylesheet" "failing-stylesheet"
exit
`
)

// forwarding returns the commands of a gateway service with a backend. The settings are further commands.
func forwarding(port int, backend string, settings ...string) string {
	return fmt.Sprintf(`source-http "forward-%[1]d"
  port %[1]d
  allowed-features "HTTP-1.1+GET"
exit
mpgw "forward-%[1]d"
  front-protocol "forward-%[1]d"
  type static-backend
  backend-url %[2]q
  request-type preprocessed
  response-type preprocessed
  %[3]s
exit
`, port, backend, strings.Join(settings, "\n  "))
}

// logged are the transactions that the rollout gate would count in a log.
type logged struct{ Errors, Faults int }

// loggedErrors causes each kind of failure, and reads the log as the soak does.
func loggedErrors(r *Run) {
	const self = "http://127.0.0.1:8080"
	commands := forwarding(deadBackendPort, "http://127.0.0.1:1") +
		forwarding(failingBackendPort, self, "proxy-http-response") + stylesheetPolicy +
		forwarding(stylesheetPort, self, "force-policy-exec", `stylepolicy "failing-stylesheet"`)
	r.createShopInputs()
	r.Patch("configmap/shop-local", fmt.Sprintf(`{"binaryData": null, "data": {"hello.js": %q, "failing.xsl": %q}}`,
		failingScript, failingStylesheet))
	r.Patch(shopFiles, fmt.Sprintf(`{"data": {"with-failures.cfg": %q}}`, commands))
	r.createShopService("replicas: 1", noDrain)
	r.Ready("shop")
	r.checkCommands("shop-0")

	const all = requestsOfCase
	for _, c := range []struct {
		assumption string
		cause      func()
		want       logged
	}{
		{"a good request logs no error", r.requests(httpPort, "good"), logged{}},
		{"each uncaught exception logs a fault", r.requests(httpPort, "exception"), logged{all, all}},
		{"each request to a dead backend logs a fault", r.requests(deadBackendPort, "good"), logged{all, all}},
		{"each refused request logs an error, and no fault", r.requests(httpPort, "refusal"), logged{Errors: all}},
		{"console.error does not count", r.requests(httpPort, "console"), logged{}},
		{"connections without a request do not count", r.emptyConnections, logged{}},
	} {
		r.Check(c.assumption, func() { assert.Equal(r, c.want, r.loggedBy(c.cause)) })
	}
	r.Note("%d requests with a backend's status 500: %+v", all, r.loggedBy(r.requests(failingBackendPort, "status")))
	r.Note("%d requests with a stylesheet that stops: %+v", all, r.loggedBy(r.requests(stylesheetPort, "good")))
	r.REST("shop-0", "admin", password, "GET /mgmt/status/", "") // A newer provider may count errors.
}

// loggedBy returns what an action adds to the log of the first gateway.
func (r *Run) loggedBy(action func()) (added logged) {
	before := r.logged()
	action()
	time.Sleep(logDelay)
	after := r.logged()
	return logged{after.Errors - before.Errors, after.Faults - before.Faults}
}

func (r *Run) logged() (counted logged) {
	text := r.Kubectl("logs", "shop-0", "--container="+datapower.ContainerName, "--timestamps")
	log, err := errorlog.Parse(strings.NewReader(text), time.Time{})
	require.NoError(r, err)
	require.True(r, log.IsUnderstood, "no line of the log has the expected format")
	for _, failed := range log.Errors {
		counted.Errors++
		if failed.IsFault {
			counted.Faults++
		}
	}
	return counted
}

// requests returns an action that sends the requests of a case, on one connection if it stays open.
func (r *Run) requests(port int, kind string) func() {
	return func() {
		stop := make(chan struct{})
		defer close(stop)
		address, err := r.ForwardPort("shop-0", port, stop)
		require.NoError(r, err)
		client := &http.Client{Timeout: time.Minute, Transport: &http.Transport{}}
		defer client.CloseIdleConnections()
		for range requestsOfCase {
			request, err := http.NewRequestWithContext(r.Context(), http.MethodGet, "http://"+address, nil)
			require.NoError(r, err)
			request.Header.Set("X-Case", kind)
			response, err := client.Do(request)
			require.NoError(r, err)
			_, _ = io.Copy(io.Discard, response.Body)
			_ = response.Body.Close()
		}
	}
}

// emptyConnections acts as the TCP health check of a load balancer does.
func (r *Run) emptyConnections() {
	stop := make(chan struct{})
	defer close(stop)
	address, err := r.ForwardPort("shop-0", httpPort, stop)
	require.NoError(r, err)
	for range requestsOfCase {
		connection, err := new(net.Dialer).DialContext(r.Context(), "tcp", address)
		require.NoError(r, err)
		time.Sleep(time.Second) // The tunnel has to reach the gateway first.
		_ = connection.Close()
	}
}
