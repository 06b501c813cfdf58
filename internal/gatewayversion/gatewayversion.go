// Package gatewayversion recognises the versions of DataPower Gateway.
package gatewayversion

import "regexp"

// Exact matches exact versions, for example 10.6.0.1 or 10.0.4.0sr1. The chart has the same pattern in _version.tpl.
var Exact = regexp.MustCompile(`^[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+(sr[0-9]+|\.[0-9]+)?$`)
