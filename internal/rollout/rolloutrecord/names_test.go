// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import "github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"

// These names of the protocol keep the tables of the tests short.
type (
	Place   = rolloutstate.Place
	Plan    = rolloutstate.Plan
	Pod     = rolloutstate.Pod
	Policy  = rolloutstate.Policy
	State   = rolloutstate.State
	Verdict = rolloutstate.Verdict
)

const (
	Blocked      = rolloutstate.Blocked
	Progressing  = rolloutstate.Progressing
	Rejected     = rolloutstate.Rejected
	Stable       = rolloutstate.Stable
	Verifying    = rolloutstate.Verifying
	Waiting      = rolloutstate.Waiting
	HoldDesired  = rolloutstate.HoldDesired
	UseDesired   = rolloutstate.UseDesired
	UseStable    = rolloutstate.UseStable
	NoPlace      = rolloutstate.NoPlace
	PlaceAwaited = rolloutstate.PlaceAwaited
	PlaceHeld    = rolloutstate.PlaceHeld
)
