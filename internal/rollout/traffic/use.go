// SPDX-License-Identifier: Apache-2.0

package traffic

import (
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// Use is a revision that pods run, or that pods can still start from.
type Use struct {
	// Name, Support and Peerings are those of the recorded revision. Support is nil if it is unknown.
	Name     string
	Support  *Needs
	Peerings []membership.Settings
	// IsRecorded is false if the record lacks the revision, for example after a restore. Support is then a guess.
	IsRecorded bool
	// IsNext is true if a pod that starts now is likely to get traffic with this revision.
	IsNext bool
	// Ready counts the ready pods, and Draining counts the terminating pods that still accept requests.
	Ready, Draining int
	// Unverified counts the pods that the rollout gate does not admit.
	Unverified int
	// Published are the entries through which the deployed Service sends clients to the pods of this revision.
	Published []expose.Entry
}
