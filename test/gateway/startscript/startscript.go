// SPDX-License-Identifier: Apache-2.0

// Package startscript is a model of the decision in the operator's script peers.sh. Simulated pods use it, and a test
// in internal/gatewayconfig compares it with the script.
package startscript

import (
	"time"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
)

// Limits are the times for which the script waits.
type Limits struct{ Grace, Timeout time.Duration }

// Real has the limits of the script.
var Real = Limits{Grace: peeringstart.Grace, Timeout: peeringstart.Timeout}

// Situation is what the script observes.
type Situation struct {
	Ordinal int
	// Word is from the sign for the running container. Silence is the time since that sign arrived, or else since the
	// script began.
	Word    peeringstart.Word
	Silence time.Duration
	// MemberResponds is true if another pod responds on all monitor ports, whether or not this pod could join it.
	MemberResponds bool
}

// MayStart reports whether the script ends, so that the gateway starts.
func (l Limits) MayStart(s Situation) bool {
	if s.Ordinal == 0 && s.Silence >= l.Timeout {
		return true
	}
	switch s.Word {
	case peeringstart.Found:
		return true
	case peeringstart.Next:
		return s.MemberResponds || s.Silence >= l.Grace
	case peeringstart.Join:
		return s.MemberResponds
	case peeringstart.Wait:
		return s.MemberResponds && s.Silence >= l.Timeout
	default:
		return s.MemberResponds && s.Silence >= l.Grace
	}
}
