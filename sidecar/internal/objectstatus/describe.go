// SPDX-License-Identifier: Apache-2.0

package objectstatus

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/text"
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

// Limits of a description: the number of objects, and the bytes of each.
const (
	maxNamed     = 10
	maxNameBytes = 400
)

// Describe returns the first findings as one message. Each error comes before the name of its object.
func Describe(findings []Finding) string {
	texts := make([]string, len(findings))
	for at, f := range findings {
		object := fmt.Sprintf("%s %s/%s", f.Class, f.Domain, f.Name)
		switch f.Error {
		case errorMissing, errorNotCreated, errorNone:
			texts[at] = object + " is " + f.Error
		default:
			texts[at] = f.Error + " (" + object + " is down)"
		}
	}
	return text.Join(texts, maxNamed, maxNameBytes)
}
