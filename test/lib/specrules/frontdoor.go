// SPDX-License-Identifier: Apache-2.0

package specrules

import (
	"fmt"
	"strings"
)

const (
	needsNodes = "needs the type NodePort or LoadBalancer: set spec.expose.type, or remove the field"
	qualified  = "must be an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'"
	repeated   = "must differ from the other constraints in topologyKey or whenUnsatisfiable"
	onlyOnce   = "must occur only once in labelSelector and matchLabelKeys together"

	hard, soft = "DoNotSchedule", "ScheduleAnyway"
)

// exposed returns spec.expose with further fields for the Service and for its port.
func exposed(serviceType, fields, portFields string) string {
	return fmt.Sprintf("expose: {type: %s, ports: [{name: a, port: 80, %s}], %s}", serviceType, portFields, fields)
}

func spread(constraints ...string) string {
	return "topologySpreadConstraints: [" + strings.Join(constraints, ", ") + "]"
}

func constraint(skew int, key, action, fields string) string {
	return fmt.Sprintf("{maxSkew: %d, topologyKey: %s, whenUnsatisfiable: %s, %s}", skew, key, action, fields)
}
