// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// meteringPlaceholder stands for a value in the manual's example.
const meteringPlaceholder = "..."

// invalidMetering finds annotations with an invalid key or value, or that would restart gateways for nothing.
func invalidMetering(values map[string]any) (problems []string) {
	for use := range mapAt(values, "metering") {
		for key, value := range mapAt(values, "metering/"+use) {
			if problem := meteringProblem(key, value); problem != "" {
				problems = append(problems, fmt.Sprintf("at '/metering/%s/%s': %s", use, key, problem))
			}
		}
	}
	return problems
}

// meteringProblem says what is wrong with an annotation. It returns "" for a valid annotation, and for null, which
// removes the key.
func meteringProblem(key string, value any) string {
	switch text, isText := value.(string); {
	case value == nil:
	case len(validation.IsQualifiedName(strings.ToLower(key))) > 0:
		return "the key must be the name of an annotation, such as productID"
	case strings.HasPrefix(key, datapower.Group+"/"):
		return "this annotation belongs to the operator; remove it"
	case !isText:
		return "must be text; put the value in quotes"
	case text == meteringPlaceholder, key == "productID" && text == "":
		return "must be the value from IBM; replace the placeholder"
	}
	return ""
}
