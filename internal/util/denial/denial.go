// SPDX-License-Identifier: Apache-2.0

// Package denial recognises the refusal of Kubernetes' authorizer. Only the text tells that refusal from the refusal of
// a policy or a quota, because all have the status Forbidden.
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
