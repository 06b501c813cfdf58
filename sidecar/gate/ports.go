// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// describeClosedPorts returns the message for [datapower.ReasonPortClosed].
func describeClosedPorts(ports []int32) string {
	return "the gateway no longer listens on " + NamePorts(ports) + ", to which spec.expose sends clients " +
		"(restore the listener, or correct spec.expose)"
}

// NamePorts lists the first ports for a message.
func NamePorts(ports []int32) string {
	const maxNamed = 10
	names := make([]string, len(ports))
	for at, port := range ports {
		names[at] = "port " + strconv.Itoa(int(port))
	}
	return strings.Join(text.First(names, maxNamed), ", ")
}
