// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import "github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"

// releaseCause is the cause of the rollout that follows a [RuleRemoval].
const releaseCause = "removal of an ignore-drift rule"

// RuleRemoval is the removal of an ignore-drift rule that has kept recorded files or a recorded image from the pods.
type RuleRemoval struct {
	// Stable is the template that Kubernetes has stored under the name of the stable revision. It is nil if that
	// template has the recorded files and the recorded image.
	Stable *Revision
}

// releaseHeldBack makes a candidate of a template that no gateway has run. For example, a channel has moved from
// 10.6.0.1 to 10.6.0.2 under a rule on the image, so the record calls 10.6.0.2 stable. When the rule is removed,
// 10.6.0.1 becomes stable again. The gate then checks 10.6.0.2, and a rejection can return to 10.6.0.1.
func releaseHeldBack(r Record, o Observation) Record {
	if o.RuleRemoval == nil {
		return r
	}
	r.Desired.Name = "" // The name belongs to the template that the rule has altered.
	if o.RuleRemoval.Stable == nil {
		return r
	}
	ran := *o.RuleRemoval.Stable
	ran.Support = r.Stable.Support
	r.Stable = &ran
	r.Cause = releaseCause
	if r.Place == rolloutstate.PlaceAwaited { // Like any change of the user, the release takes a site change with it.
		r.Place = rolloutstate.NoPlace
	}
	return r
}
