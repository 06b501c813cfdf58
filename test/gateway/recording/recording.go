// SPDX-License-Identifier: Apache-2.0

// Package recording records the responses of a gateway to the operator's REST calls, and replays them.
//
// The conformance run makes the [Calls] against a real gateway, and stores the [Recording] in its report. A test then
// makes the same calls against that recording. Both use the operator's own client.
package recording

import (
	"bytes"
	"compress/gzip"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// Removed replaces a secret value, and the content of each file.
const Removed = "REDACTED"

const (
	// maxResponses limits the responses that are kept for one request.
	maxResponses = 9
	// statusNotRecorded is the status of a replayed request that the recording lacks. No gateway sends this status.
	statusNotRecorded = http.StatusTeapot
)

// Send sends a request such as "GET /mgmt/" with a body. Without a response, it returns 0 and the reason.
type Send func(request, body string) (status int, response string)

// Exchange is a request to a gateway, and the response.
type Exchange struct {
	Pod string `json:"pod"`
	// Request has the method, the path and the name of an action. The body is left out, because it may be secret.
	Request string `json:"request"`
	Status  int    `json:"status"`
	// Response is a body in JSON. Text is any other body.
	Response json.RawMessage `json:"response,omitempty"`
	Text     string          `json:"text,omitempty"`
}

func (e Exchange) body() string { return string(e.Response) + e.Text }

// Recording has exchanges in their order.
type Recording struct {
	mutex     sync.Mutex
	Exchanges []Exchange `json:"exchanges"`
}

// Record returns a function that sends requests to the gateway of a pod, and records the responses.
func (r *Recording) Record(pod string, send Send) Send {
	return func(request, body string) (int, string) {
		status, response := send(request, body)
		exchange := Exchange{Pod: pod, Request: nameOf(request, body), Status: status}
		if json.Valid([]byte(response)) {
			exchange.Response = json.RawMessage(response)
		} else {
			exchange.Text = response
		}
		if status != 0 {
			r.add(exchange)
		}
		return status, response
	}
}

// add keeps the different responses to a request. Of many responses, it keeps the first ones and the last one.
func (r *Recording) add(exchange Exchange) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	earlier := r.find(exchange.Pod, exchange.Request)
	if len(earlier) > 0 {
		last := earlier[len(earlier)-1]
		if r.Exchanges[last].body() == exchange.body() || len(earlier) == maxResponses {
			r.Exchanges = slices.Delete(r.Exchanges, last, last+1)
		}
	}
	r.Exchanges = append(r.Exchanges, exchange)
}

// find returns the indexes of a request's exchanges.
func (r *Recording) find(pod, request string) (found []int) {
	for i, exchange := range r.Exchanges {
		if exchange.Pod == pod && exchange.Request == request {
			found = append(found, i)
		}
	}
	return found
}

// Replay returns a function that gives the recorded responses to each request in their order, and then repeats the last
// response.
func (r *Recording) Replay(pod string) Send {
	sent := map[string]int{}
	return func(request, body string) (int, string) {
		r.mutex.Lock()
		defer r.mutex.Unlock()
		request = nameOf(request, body)
		recorded := r.find(pod, request)
		if len(recorded) == 0 {
			return statusNotRecorded, `{"error": "the report has no response to this request"}`
		}
		at := recorded[min(sent[request], len(recorded)-1)]
		sent[request]++
		return r.Exchanges[at].Status, withFile(r.Exchanges[at].body(), at)
	}
}

// IsNotRecorded reports whether a replayed call has failed only because the recording lacks one of its requests.
func IsNotRecorded(err error) bool {
	response, isResponse := errors.AsType[*gateway.APIError](err)
	return isResponse && response.Status == statusNotRecorded
}

// nameOf adds the name of an action to its request, because all actions of a domain have the same path.
func nameOf(request, body string) string {
	var fields map[string]json.RawMessage
	if strings.HasPrefix(request, http.MethodPost) && json.Unmarshal([]byte(body), &fields) == nil && len(fields) == 1 {
		for action := range fields {
			return request + " " + action
		}
	}
	return request
}

// withFile gives a response whose file was removed a compressed file. The file differs for each number, because
// the client waits for an error report that differs from the previous one.
func withFile(response string, number int) string {
	var fields map[string]any
	if json.Unmarshal([]byte(response), &fields) != nil || fields["file"] != Removed {
		return response
	}
	var file bytes.Buffer
	zip := gzip.NewWriter(&file)
	_, _ = fmt.Fprint(zip, "file ", number) // A buffer accepts every write.
	_ = zip.Close()
	return fmt.Sprintf(`{"file": %q}`, base64.StdEncoding.EncodeToString(file.Bytes()))
}

// Client returns the operator's client for the gateway behind a function. The client waits for an action for at most
// the given time.
func Client(t testing.TB, send Send, actionTimeout time.Duration) *gateway.Client {
	t.Helper()
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // The gateway refuses an incomplete body.
		status, response := send(r.Method+" "+r.URL.RequestURI(), string(body))
		if status == 0 {
			status, response = http.StatusBadGateway, fmt.Sprintf(`{"error": %q}`, response)
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = io.WriteString(w, response)
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0) // The client abandons connections that it no longer needs.
	server.StartTLS()
	t.Cleanup(server.Close)
	client, err := gateway.New(gateway.Options{
		Address: server.URL, Username: "unused", Password: "the sender logs in", KeepConnection: true,
		MaxAnswerBytes: 32 << 20, Timeout: time.Minute, // These are the limits of must-gather.
		ActionTimeout: actionTimeout, PollInterval: min(actionTimeout/100, gateway.DefaultPollInterval),
		TLS: gateway.TLSOptions{Pinned: []*x509.Certificate{server.Certificate()}},
	})
	require.NoError(t, err)
	return client
}
