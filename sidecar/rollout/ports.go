package rollout

import (
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// ReasonPortClosed means that the rollout gate rejected the revision, because it closes a target port of spec.expose.
const ReasonPortClosed = datapower.ReasonPortClosed

// describeClosedPorts returns the message for [ReasonPortClosed].
func describeClosedPorts(ports []int32) string {
	return "the gateway no longer listens on " + namePorts(ports) + ", to which spec.expose sends clients " +
		"(restore the listener, or correct spec.expose)"
}

func namePorts(ports []int32) string {
	const maxNamed = 10
	names := make([]string, len(ports))
	for at, port := range ports {
		names[at] = "port " + strconv.Itoa(int(port))
	}
	return strings.Join(text.First(names, maxNamed), ", ")
}
