// SPDX-License-Identifier: Apache-2.0

package datapower

import "time"

// minimumPause is the shortest duration that PauseAnnotation accepts.
const minimumPause = time.Minute

// Pause is what PauseAnnotation and PauseExpirationAnnotation of a resource say. The zero value means no pause.
type Pause struct {
	// Indefinite is true for a pause without an end.
	Indefinite bool
	// Duration is the length of a pause that ends by itself, and 0 otherwise.
	Duration time.Duration
	// Expiration is the end of a pause with a Duration, in RFC 3339. It is empty until the helm-operator writes it.
	Expiration string
	// Invalid is true if PauseAnnotation is neither "true", "false" nor a duration of at least one minute. The operator
	// ignores such an annotation.
	Invalid bool
}

// PauseOf reads the pause from the annotations of a resource.
func PauseOf(annotations map[string]string) Pause {
	value, isSet := annotations[PauseAnnotation]
	if !isSet || value == "true" || value == "false" {
		return Pause{Indefinite: value == "true"}
	}
	duration, err := time.ParseDuration(value)
	if err != nil || duration < minimumPause {
		return Pause{Invalid: true}
	}
	return Pause{Duration: duration, Expiration: annotations[PauseExpirationAnnotation]}
}

// Active reports whether the operator must change nothing. It needs no clock, because the helm-operator removes the
// annotations when the pause expires.
func (p Pause) Active() bool { return p.Indefinite || p.Expiration != "" }
