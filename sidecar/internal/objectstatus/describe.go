// SPDX-License-Identifier: Apache-2.0

package objectstatus

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Errors of findings for which the gateway has no text.
const (
	errorMissing    = "missing"
	errorNotCreated = "missing, although the configuration declares it"
	errorNone       = "down"
)

// Texts of the gateway that do not say what is wrong.
const (
	errorNoDependency = "A dependent object could not be found"
	errorNotStarted   = "Operation state transition to up failed"
)

// consequences are the errors that usually follow from another error. The least informative error is the last.
var consequences = []string{errorNoDependency, errorNotStarted, errorNone}

// causesFirst sorts findings, so that specific errors come before their consequences.
func causesFirst(findings []Finding) []Finding {
	slices.SortStableFunc(findings, func(a, b Finding) int {
		return cmp.Compare(slices.Index(consequences, a.Error), slices.Index(consequences, b.Error))
	})
	return findings
}

// maxCauseBytes limits the description of one object.
const maxCauseBytes = 400

// Describe names the first finding, and counts the rest. The error comes before the name of its object.
func Describe(findings []Finding) string {
	if len(findings) == 0 {
		return ""
	}
	first := findings[0]
	object := fmt.Sprintf("%s %s/%s", first.Class, first.Domain, first.Name)
	message := first.Error + " (" + object + " is down)"
	if slices.Contains([]string{errorMissing, errorNotCreated, errorNone}, first.Error) {
		message = object + " is " + first.Error
	}
	message = text.OneLine(message, maxCauseBytes)
	switch more := len(findings) - 1; more {
	case 0:
		return message
	case 1:
		return message + "; 1 more object is down"
	default:
		return fmt.Sprintf("%s; %d more objects are down", message, more)
	}
}
