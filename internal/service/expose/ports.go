// SPDX-License-Identifier: Apache-2.0

package expose

import "maps"

// WithPortsOf returns the value of spec.expose for a return to an earlier revision. The ports are those of earlier,
// because they belong to that revision's listeners. All other settings are those of present, so that the return admits
// no client that the user has since locked out. If either value is absent, the result is earlier.
//
// The arguments are decoded JSON, and WithPortsOf does not change them.
func WithPortsOf(present, earlier any) any {
	now, _ := present.(map[string]any)
	before, _ := earlier.(map[string]any)
	if now == nil || before == nil {
		return earlier
	}
	result := maps.Clone(now)
	switch ports := before["ports"]; {
	case ports == nil:
		delete(result, "ports") // The chart values have the ports.
	case now["type"] != before["type"]:
		result["ports"] = withoutNodePorts(ports) // The present type may allow none.
	default:
		result["ports"] = ports
	}
	return result
}

func withoutNodePorts(ports any) (result []any) {
	list, _ := ports.([]any)
	for _, port := range list {
		fields, _ := port.(map[string]any)
		fields = maps.Clone(fields)
		delete(fields, "nodePort")
		result = append(result, fields)
	}
	return result
}
