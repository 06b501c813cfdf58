// SPDX-License-Identifier: Apache-2.0

package rolloutstate

// Place says how a service takes part in a site change.
type Place string

// The places. The values appear in a label of the record, and in the status of the service.
const (
	// NoPlace means that the service has no unfinished site change, or that its change does not wait.
	NoPlace Place = ""
	// PlaceAwaited means that the candidate is a site change, and that no pod may start from the candidate yet.
	PlaceAwaited Place = "Waiting"
	// PlaceHeld means that the service is one of the few that may have an unfinished site change.
	PlaceHeld Place = "Updating"
)
