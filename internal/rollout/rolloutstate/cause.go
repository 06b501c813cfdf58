// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import "github.com/datapower-operator/datapower-operator/internal/util/text"

// maxCauseBytes limits the text that says why a rollout has begun.
const maxCauseBytes = 300

// RestartCause is the cause of a revision that the chart has not rendered, as after kubectl rollout restart.
const RestartCause = "restart or edit of the StatefulSet"

// CleanCause bounds a cause, and removes its control characters. Each reader must call it, because a tenant can forge
// the objects that hold a cause.
func CleanCause(cause string) string { return text.OneLine(text.ForTerminal(cause), maxCauseBytes) }

// CauseFor returns the cause of a revision of the StatefulSet. The sidecar can see a restart before the helm-operator
// does, and the plan then still has the cause of the previous change.
func (p Plan) CauseFor(revision string) string {
	hasStableTemplate := p.Desired == p.Stable || p.State == Waiting
	isRenamed := p.Stable != "" && revision != p.Stable
	if hasStableTemplate && isRenamed {
		return RestartCause
	}
	return CleanCause(p.Cause)
}
