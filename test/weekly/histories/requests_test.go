// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	gatewayconfig "github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const (
	// greeterFile is the key of the ConfigMap shop that defines the listener for the gate's requests.
	greeterFile = "greeter.cfg"
	// wrongCategory and the number of an event name a log category in a greeterFile with a wrong response.
	wrongCategory = "logging category wrong-"
)

// scripts is the content of the ConfigMap scripts, which never changes.
var scripts = map[string]string{"hello.js": gatewayconfig.Script("hello"), "wrong.js": gatewayconfig.Script("wrong")}

// requests has the requests of the gate for each subject of [histories.EditRequests].
var requests = map[string][]v1beta3.GateRequest{
	histories.StrictRequests: {{
		Name: histories.StrictRequests, Port: histories.GreeterPort,
		Expect: &v1beta3.ExpectedResponse{BodyContains: "hello"},
	}},
	histories.LenientRequests: {{Name: histories.LenientRequests, Port: histories.GreeterPort}},
}

// greeter returns the content of greeterFile. With the number of an event, the response is wrong.
func greeter(number string) string {
	commands := gatewayconfig.HTTPHandler("greeter", histories.GreeterPort, "GET+POST") +
		gatewayconfig.ScriptedService("hello", "greeter")
	if number == "" {
		return commands
	}
	return strings.Replace(commands, "hello.js", "wrong.js", 1) + wrongCategory + number + "\n"
}

// wrongResponseIn returns the number of the event that made the response of a greeterFile wrong, or "".
func wrongResponseIn(file string) string {
	_, rest, _ := strings.Cut(file, wrongCategory)
	return digits.FindString(rest)
}

// firstGate returns the field rolloutGate of the installation. With requests, it keeps the default timeout until the
// service has started: a simulated node reports ready containers while the gateways still wait for their peering's
// founder, so on a busy machine, the first requests can fail for longer than gateTimeout.
func firstGate(shape histories.Shape) map[string]any {
	if shape.FirstRequests() == histories.NoRequests {
		return gate
	}
	return map[string]any{"requests": requests[shape.FirstRequests()]}
}

func startsWrong(shape histories.Shape) bool {
	return shape.WrongStart && shape.FirstRequests() == histories.StrictRequests && !shape.Manual()
}

// correctWrongStart lets the first pods fail the gate's requests for a while, and then corrects their response.
func (r *run) correctWrongStart() {
	if !startsWrong(r.history.Shape) {
		return
	}
	r.waitFor(func() bool { return !r.disturbed && r.pods.hasUnreadyPod() })
	r.pass(2 * grace)
	r.writeFile(greeterFile, greeter(""))
	r.readWishes()
}

// requestsIn reads the requests back from the spec, because an undo may change them.
func requestsIn(service *v1beta3.DataPowerService) string {
	for subject := range requests {
		hasName := func(request v1beta3.GateRequest) bool { return request.Name == subject }
		if gate := service.Spec.RolloutGate; gate != nil && slices.ContainsFunc(gate.Requests, hasName) {
			return subject
		}
	}
	return histories.NoRequests
}

func (r *run) editRequests(subject string) {
	if r.history.Shape.Gate {
		r.editService(func(service *v1beta3.DataPowerService) { service.Spec.RolloutGate.Requests = requests[subject] })
	}
}

// repeatsCheck reports whether an event, which has not happened yet, makes the gate check a rejected change again.
func (r *run) repeatsCheck(event histories.Event) bool {
	if event.Kind == histories.EditRequests {
		return r.history.Shape.Gate && requestsIn(r.service()) != event.Subject
	}
	return event.Kind == histories.Retry
}
