// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/validation"
)

// meteringPlaceholder stands for a value in the manual's example.
const meteringPlaceholder = "..."

// invalidMetering finds annotations that Kubernetes would refuse, or that would restart gateways for nothing.
func invalidMetering(values map[string]any) (problems []string) {
	for use := range mapAt(values, "metering") {
		for key, value := range mapAt(values, "metering/"+use) {
			problem := ""
			switch text, isText := value.(string); {
			case len(validation.IsQualifiedName(key)) > 0:
				problem = "the key must be the name of an annotation, such as productID"
			case !isText:
				problem = "must be text; put the value in quotes"
			case text == meteringPlaceholder:
				problem = "replace the placeholder with the value from IBM"
			default:
				continue
			}
			problems = append(problems, fmt.Sprintf("at '/metering/%s/%s': %s", use, key, problem))
		}
	}
	return problems
}
