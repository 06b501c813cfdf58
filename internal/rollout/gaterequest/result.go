// SPDX-License-Identifier: Apache-2.0

package gaterequest

import "time"

// Outcome says what became of a request.
type Outcome string

// The outcomes.
const (
	// Passed means that the response is as expected.
	Passed Outcome = "Passed"
	// NotSent means that the gateway had no chance to respond, for example because a Secret is missing.
	NotSent Outcome = "NotSent"
	// NoResponse means that the connection failed, or that no complete HTTP response arrived in time.
	NoResponse Outcome = "NoResponse"
	// HandshakeFailed means that the TLS handshake failed, or that the gateway's certificate is not as expected.
	HandshakeFailed Outcome = "HandshakeFailed"
	// WrongStatus means that the status code is not the expected one.
	WrongStatus Outcome = "WrongStatus"
	// WrongBody means that the body lacks the expected text.
	WrongBody Outcome = "WrongBody"
)

// Result is the result of one request on one gateway. The zero value has not passed.
type Result struct {
	// Name is the name of the request.
	Name    string
	Outcome Outcome
	// Status is the status code of the response, or 0 if there was no response.
	Status int
	// Problem says why the request has not passed. It names neither the request nor the pod.
	Problem string
	// Duration is how long the request took.
	Duration time.Duration
	// Response is nil if there was no response. It may contain secrets, so it belongs in no status, event or log.
	Response *Response `json:"-"`
}

// Passed reports whether the response is as expected.
func (r Result) Passed() bool { return r.Outcome == Passed }

// Message returns a sentence that names the request and its problem.
func (r Result) Message() string {
	switch r.Outcome {
	case Passed:
		return "request " + r.Name + " passed"
	case NotSent:
		return "request " + r.Name + " was not sent: " + r.Problem
	default:
		return "request " + r.Name + " failed: " + r.Problem
	}
}
