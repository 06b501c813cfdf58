// SPDX-License-Identifier: Apache-2.0

// Package processing runs the processing policy of a simulated service. It chooses a rule by its match, runs the rule's
// actions in order, and runs GatewayScript with goja. docs/reference/what-is-tested.md lists what it offers.
//
// The package never guesses a response. An API or a match that it does not understand ends the request with the status
// 500, and no script or error rule can catch that error. An action that it does not understand is skipped. In both
// cases, the log has a line of the category [Simulator].
package processing

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/netip"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// maxBody is the size of the largest request or response, in bytes.
const maxBody = 64 << 20

// lastID is the ID of the latest transaction.
var lastID atomic.Int64

// Message is a request or a response. A request has no status.
type Message struct {
	Status int
	Header http.Header
	Body   []byte
}

// Send writes a response to the client.
func (m Message) Send(w http.ResponseWriter) {
	maps.Copy(w.Header(), m.Header)
	w.Header().Del("Content-Length")
	w.WriteHeader(m.Status)
	_, _ = w.Write(m.Body)
}

// ReadBody reads the body of a request or a response.
func ReadBody(body io.Reader) ([]byte, error) {
	content, err := io.ReadAll(io.LimitReader(body, maxBody+1))
	if len(content) > maxBody {
		return nil, unsupported("a body of more than %d MiB", maxBody>>20)
	}
	return content, err
}

// direction is the type of a rule.
type direction string

const (
	requestRule  direction = "request-rule"
	responseRule direction = "response-rule"
	errorRule    direction = "error-rule"
	// bothDirections is a rule for requests and responses.
	bothDirections direction = "rule"
)

// Transaction is one request to a service, and its response.
type Transaction struct {
	Service *config.Object
	// Request, Method and URI are what the backend gets. The request rule can change them.
	Request     Message
	Method, URI string
	// RoutingURL replaces the service's backend, unless it is empty.
	RoutingURL string

	config *config.Config
	domain *config.Domain
	log    Log
	id     int64
	// timeLimit is the time that each script has.
	timeLimit time.Duration
	// client is the request as it has arrived.
	client *http.Request

	// direction is that of the running rule.
	direction direction
	// original has the headers of the message that the running rule has received.
	original     http.Header
	response     Message
	contexts     map[string]*messageContext
	skipsBackend bool
	errorMessage string
	// hasSetStatus is true if a script has set the status since the backend has responded.
	hasSetStatus bool
}

// NewTransaction begins a transaction of a service in a domain.
func NewTransaction(c *config.Config, domain string, service *config.Object, r *http.Request, log Log) *Transaction {
	id := lastID.Add(1)
	return &Transaction{
		Service: service, Request: Message{Header: requestHeader(r, id)}, Method: r.Method, URI: r.URL.RequestURI(),
		config: c, domain: c.Domain(domain), log: log, id: id, client: r, timeLimit: maxDuration,
		response: Message{Status: http.StatusOK, Header: http.Header{}},
		contexts: map[string]*messageContext{},
	}
}

// A gateway adds these headers to each request, unless a gateway before it has added them.
const (
	clientIPHeader = "X-Client-IP"
	globalIDHeader = "X-Global-Transaction-ID"
)

// requestHeader returns the client's headers, and the further headers that a script has logged in
// gatewayscript/gatewayscript-101.md of ibm-datapower/datapower-tutorials.
func requestHeader(r *http.Request, id int64) http.Header {
	header := r.Header.Clone()
	header.Set("Host", r.Host)
	header.Add("Via", "1.1 simulator")
	header.Set(clientIPHeader, cmp.Or(header.Get(clientIPHeader), clientAddress(r)))
	header.Set(globalIDHeader, cmp.Or(header.Get(globalIDHeader), strconv.FormatInt(id, 10)))
	return header
}

func clientAddress(r *http.Request) string {
	address, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return "127.0.0.1" // A connection in memory has no address.
	}
	return address.Addr().String()
}

// HasPolicy reports whether the service has a processing policy other than the firmware's default.
func (t *Transaction) HasPolicy() bool { return t.policy() != nil }

func (t *Transaction) policy() *config.Object {
	return t.domain.Object(config.ClassPolicy, t.Service.Text("StylePolicy"))
}

// ProcessRequest runs the request rule. The response is final if the rule has failed or has set skip-backside.
// Otherwise the request must go to the backend.
func (t *Transaction) ProcessRequest(ctx context.Context, body io.Reader) (response Message, isFinal bool) {
	if err := t.processRequest(ctx, body); err != nil {
		return t.Fail(ctx, err), true
	}
	return Message{Status: t.response.Status, Header: t.response.Header, Body: t.Request.Body}, t.skipsBackend
}

func (t *Transaction) processRequest(ctx context.Context, body io.Reader) (err error) {
	if t.Request.Body, err = ReadBody(body); err != nil {
		return fmt.Errorf("failed to read the request: %w", err)
	}
	requestType := t.Service.Text("RequestType")
	isMalformed := requestType == "json" && len(t.Request.Body) > 0 && !json.Valid(t.Request.Body)
	switch {
	case isMalformed:
		return errors.New("the request is not valid JSON, but the service has request-type json")
	case requestType == "unprocessed", !t.HasPolicy():
		return nil
	}
	rule, err := t.chooseRule(requestRule)
	if err != nil {
		return err
	}
	if rule == nil {
		t.warn("No request rule matches, so the simulator leaves the request unchanged")
		return nil
	}
	return t.runRule(ctx, rule, requestRule, &t.Request)
}

// ProcessResponse runs the response rule on the backend's response, and returns what the client gets.
func (t *Transaction) ProcessResponse(ctx context.Context, received Message) Message {
	maps.Copy(received.Header, t.response.Header) // The request rule may have set headers of the response.
	t.response = received
	t.hasSetStatus = false
	if t.Service.Text("ResponseType") == "unprocessed" {
		return t.response
	}
	rule, err := t.chooseRule(responseRule)
	if rule != nil {
		err = t.runRule(ctx, rule, responseRule, &t.response)
	}
	if err != nil {
		return t.Fail(ctx, err)
	}
	t.replaceStatus()
	return t.response
}

// replaceStatus responds with 200 for any status of the backend, as IBM's technote swg21635555 describes. The setting
// proxy-http-response keeps the backend's status, and a script can set another.
func (t *Transaction) replaceStatus() {
	keepsStatus := t.hasSetStatus || t.Service.On("ProxyHTTPResponse")
	if keepsStatus || t.response.Status == http.StatusOK {
		return
	}
	const format = "The client gets the status 200 instead of %d, because the mpgw %s lacks proxy-http-response"
	t.warn(fmt.Sprintf(format, t.response.Status, t.Service.Name))
	t.response.Status = http.StatusOK
}
