package defaults

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// minimumCores is the minimum CPU request of v1beta1, in cores.
const minimumCores = 4

// fillResources sets requests and limits by license.use. Defaults never contradict the user's values: a default request
// is at most the user's limit, a default limit is at least the request, and a limit without a default equals the
// request. The default limit for a user's CPU request is at least the minimum of the CRD.
func fillResources(version string, spec map[string]any, d Defaults) {
	use, _ := at(spec, "license", "use").(string)
	defaults, known := at(d.raw, "resources", use).(map[string]any)
	given, isMap := spec["resources"].(map[string]any)
	if !known || spec["resources"] != nil && !isMap {
		return
	}
	if given == nil {
		given = map[string]any{}
	}
	for _, name := range []string{"cpu", "memory"} {
		request, limit := pair(given, defaults, name)
		setResource(given, "requests", name, request, version)
		setResource(given, "limits", name, limit, version)
	}
	if len(given) > 0 {
		spec["resources"] = given
	}
}

// pair returns the effective request and limit of a resource. Both are nil if a value is not a quantity, because it
// cannot be compared with defaults.
func pair(given, defaults map[string]any, name string) (request, limit any) {
	request, limit = at(given, "requests", name), at(given, "limits", name)
	if !quantityOrUnset(request) || !quantityOrUnset(limit) {
		return nil, nil
	}
	isUsersCPURequest := name == "cpu" && !isUnset(request)
	if isUnset(request) {
		request = at(defaults, "requests", name)
		if !isUnset(limit) && less(limit, request) {
			request = limit
		}
	}
	if isUnset(limit) {
		limit = at(defaults, "limits", name)
		if isUnset(limit) || less(limit, request) {
			limit = request
		}
		if isUsersCPURequest && less(limit, config.MinimumCPULimit) {
			limit = config.MinimumCPULimit
		}
	}
	return request, limit
}

// keepsCPULimitUnset reports whether an update keeps the CPU request of a service without a CPU limit, and so must add
// no limit. A manifest in an older version could not raise that limit again. And the chart sets a missing limit to the
// request, even below the minimum of the CRD, so writing that minimum would restart the gateways.
func keepsCPULimitUnset(object, old map[string]any) bool {
	cpu := func(service map[string]any, half string) any { return at(service, "spec", "resources", half, "cpu") }
	hasLimit := cpu(object, "limits") != nil || cpu(old, "limits") != nil
	return !hasLimit && isSameQuantity(cpu(object, "requests"), cpu(old, "requests"))
}

// isSameQuantity ignores the notation, because a client may send 4000m back as 4.
func isSameQuantity(a, b any) bool {
	left, errLeft := parse(a)
	right, errRight := parse(b)
	if errLeft != nil || errRight != nil {
		return textOf(a) == textOf(b)
	}
	return left.Cmp(right) == 0
}

// setResource sets an absent request or limit in the form of the version. If the version cannot express it, the chart
// sets the default.
func setResource(resources map[string]any, half, name string, value any, version string) {
	switch {
	case at(resources, half, name) != nil || isUnset(value):
		return
	case version != "v1beta3" && half == "limits" && name == "cpu":
		return
	case version != "v1beta3" && name == "memory":
		value = textOf(value)
	case version == "v1beta1" && name == "cpu":
		quantity, _ := parse(value)
		cores := quantity.Value() // rounded up
		if cores < minimumCores || quantity.CmpInt64(cores) != 0 {
			return
		}
		value = cores
	}
	if quantities := child(resources, half); quantities != nil {
		setDefault(quantities, name, value)
	}
}

// isUnset reports whether the chart's templates treat a value as "not set".
func isUnset(value any) bool {
	_, isNumber := number(value)
	text, isText := value.(string)
	return !isNumber && (!isText || text == "")
}

func quantityOrUnset(value any) bool {
	_, err := parse(value)
	return err == nil || isUnset(value)
}

func less(a, b any) bool {
	left, errLeft := parse(a)
	right, errRight := parse(b)
	return errLeft == nil && errRight == nil && left.Cmp(right) < 0
}

// parse reads a quantity from a JSON string or number.
func parse(value any) (resource.Quantity, error) { return resource.ParseQuantity(textOf(value)) }

// textOf returns the text of a quantity that is a JSON string or number, else "".
func textOf(value any) string {
	if text, ok := value.(string); ok {
		return text
	}
	if _, isNumber := number(value); !isNumber {
		return ""
	}
	text, err := json.Marshal(value)
	if err != nil {
		return ""
	}
	return string(text)
}
