// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"context"
	"errors"
	"fmt"
	"html"
	"net/http"
)

// ErrNoBackend is the error of a request that has neither a backend nor a response.
var ErrNoBackend = errors.New("the service has no backend, and no action has set skip-backside or routing-url")

// BackendError is a failed request to a backend.
type BackendError struct {
	URL   string
	Cause error
}

func (e BackendError) Error() string { return "Failed to establish a backside connection to " + e.URL }

func (e BackendError) Unwrap() error { return e.Cause }

// simulatorError ends a request that a real gateway might have served.
type simulatorError string

func (e simulatorError) Error() string { return string(e) }

func unsupported(format string, args ...any) simulatorError {
	return simulatorError("The simulator does not support " + fmt.Sprintf(format, args...))
}

// scriptError is an exception that a script has not caught.
type scriptError string

func (e scriptError) Error() string { return "GatewayScript processing Error " + string(e) }

// rejection is the reason that a script has given to session.reject.
type rejection string

func (e rejection) Error() string { return string(e) }

// soapFault is the response to an error that no rule handles.
const soapFault = `<env:Envelope xmlns:env="http://schemas.xmlsoap.org/soap/envelope/">
<env:Body><env:Fault><faultcode>env:Client</faultcode>
<faultstring>%s</faultstring></env:Fault></env:Body></env:Envelope>
`

// Fail logs an error, and returns the response of the error rule, or else the gateway's fault.
func (t *Transaction) Fail(ctx context.Context, cause error) Message {
	fault := t.report(cause)
	// After a simulatorError, a stopped script may still be changing the transaction.
	if _, isOurs := errors.AsType[simulatorError](cause); isOurs {
		return fault
	}
	t.errorMessage = cause.Error()
	t.response = fault
	rule, err := t.chooseRule(errorRule)
	if rule != nil {
		err = t.runRule(ctx, rule, errorRule, &t.response)
	}
	if err != nil {
		return t.report(err)
	}
	return t.response
}

// report logs an error, and returns its fault. The fault of an exception does not name the cause.
func (t *Transaction) report(cause error) Message {
	contentType, body := "text/xml", fmt.Sprintf(soapFault, "Internal Error")
	ours, isOurs := errors.AsType[simulatorError](cause)
	failure, isBackend := errors.AsType[BackendError](cause)
	_, isException := errors.AsType[scriptError](cause)
	switch {
	case isOurs:
		contentType, body = "text/plain; charset=utf-8", fmt.Sprintln(ours)
		t.log(Line{Category: Simulator, Level: "error", Message: ours.Error()})
	case isBackend:
		contentType, body = "text/plain; charset=utf-8", fmt.Sprintln("failed to reach the backend:", failure.Cause)
		t.direction = errorRule
		t.logAs(idNoBackend, "mpgw", "error", cause.Error())
	case isException: // One failure logs several lines.
		t.logAs(idActionFailed, "multistep", "error", "An action of the rule has failed")
		t.logAs(idException, "gatewayscript", "error", cause.Error())
	default:
		t.logAs(idActionFailed, "multistep", "error", cause.Error())
	}
	if reason, isRejection := errors.AsType[rejection](cause); isRejection {
		body = fmt.Sprintf(soapFault, html.EscapeString(string(reason)))
	}
	header := http.Header{"Content-Type": {contentType}}
	return Message{Status: http.StatusInternalServerError, Header: header, Body: []byte(body)}
}
