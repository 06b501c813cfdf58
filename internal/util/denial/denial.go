// SPDX-License-Identifier: Apache-2.0

// Package denial recognises the refusal of Kubernetes' authorizer. A policy and a quota refuse with the status
// Forbidden too, so the package has to read the text of the error.
package denial

import "regexp"

// Denial says which permission a user lacks.
type Denial struct {
	// Text is the authorizer's message. It has nothing from the content of an object.
	Text           string
	Verb, Resource string
}

var pattern = regexp.MustCompile(`\S+ (?:"\S+" )?is forbidden: User ".*" cannot (\w+) resource "([^"]*)".*`)

// Find returns the first denial in the text of an error.
func Find(message string) (_ Denial, found bool) {
	match := pattern.FindStringSubmatch(message)
	if match == nil {
		return Denial{}, false
	}
	return Denial{Text: match[0], Verb: match[1], Resource: match[2]}, true
}
