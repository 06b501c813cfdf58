// SPDX-License-Identifier: Apache-2.0

package objectstatus

import (
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// state is a row of ObjectStatus.
type state struct {
	enabled, up bool
	// isUnusedBuiltIn is true for a built-in object of peering, in a domain whose peering manager is not enabled.
	isUnusedBuiltIn bool
	// code and text are the columns EventCode and ErrorCode.
	code, text string
}

// objects are the rows of one domain.
type objects map[Key]state

// codeNotConfigured is "The object has not processed any configuration".
const codeNotConfigured = 0x00350022

// hasError reports whether the code names an error. Healthy gateways have default objects that are down without one.
func (s state) hasError() bool {
	code, err := strconv.ParseUint(s.code, 0, 64)
	return err == nil && code != 0 && code != codeNotConfigured
}

// configured reports whether a command has configured the object. Every domain has default objects without one.
func (s state) configured() bool {
	code, _ := strconv.ParseUint(s.code, 0, 64)
	return code != codeNotConfigured
}

// judgement says whether the state of an object is a fault.
type judgement int

const (
	noFault judgement = iota
	downWithError
	// downWithoutError is an object that is up on the old gateway.
	downWithoutError
)

// judge decides for the rollout gate and for the metrics whether an object's state is a fault. was is the object's
// state on the old gateway, or the zero value.
func judge(is, was state) judgement {
	wasAlreadyDown := was.enabled && !was.up
	switch {
	case !is.enabled, is.up, wasAlreadyDown:
		return noFault
	case is.isUnusedBuiltIn && !was.up:
		return noFault
	case is.hasError():
		return downWithError
	case was.up:
		return downWithoutError
	}
	return noFault
}

// FaultyRows returns the rows of one domain's ObjectStatus whose objects are down with an error.
func FaultyRows(rows []gateway.Row) []gateway.Row {
	states := objectsOf("", rows)
	return slices.DeleteFunc(slices.Clone(rows), func(row gateway.Row) bool {
		return judge(states[keyOf("", row)], state{}) == noFault
	})
}

// classPeeringManager has one object in each domain, gateway-peering-manager.
const classPeeringManager = "GatewayPeeringManager"

// isPeeringBuiltIn reports whether an object is rate-limit-config, gateway-peering-manager or default-gateway-peering.
// Files that firmware 10.0.4 and 10.6 have saved show these objects in each domain. The first object is enabled and
// refers to the disabled second object, so a healthy gateway may report an error for the first.
func isPeeringBuiltIn(key Key) bool {
	isDefaultPeering := key.Class == "GatewayPeering" && key.Name == "default-gateway-peering"
	return isDefaultPeering || key.Class == classPeeringManager || key.Class == "RateLimitConfiguration"
}

// objectsOf returns the states of a domain's objects, without those of the operator's health service.
func objectsOf(domain string, rows []gateway.Row) objects {
	usesManager := slices.ContainsFunc(rows, func(row gateway.Row) bool {
		return row.Text("Class") == classPeeringManager && isEnabled(row)
	})
	found := make(objects, len(rows))
	for _, row := range rows {
		key := keyOf(domain, row)
		if gatewayconfig.IsHealthObject(key.Name) {
			continue
		}
		found[key] = state{
			enabled: isEnabled(row), up: strings.EqualFold(row.Text("OpState"), "up"),
			isUnusedBuiltIn: !usesManager && isPeeringBuiltIn(key),
			code:            column(row, "EventCode"), text: column(row, "ErrorCode"),
		}
	}
	return found
}

func keyOf(domain string, row gateway.Row) Key {
	return Key{domain, column(row, "Class"), column(row, "Name")}
}

func isEnabled(row gateway.Row) bool { return strings.EqualFold(row.Text("AdminState"), "enabled") }

// column returns a bounded copy of a column, which does not keep the gateway's response in memory.
func column(row gateway.Row, name string) string {
	return strings.Clone(text.Cut(row.Text(name), maxField))
}
