// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
)

// Group names the members of a peering that run one revision.
type Group struct {
	// Peering is "domain/name", and Revision is the name of the revision.
	Peering  string `json:"peering"`
	Revision string `json:"revision"`
}

// conflict is a group that the gateways of a newer revision cannot join.
type conflict struct {
	Group
	differences []membership.Difference
	// isExpired is true if the newer revision renews an expired certificate. No gateway at all can join the group.
	isExpired bool
}

func settingsIn(use Use, peering string) (membership.Settings, bool) {
	at := slices.IndexFunc(use.Peerings, func(s membership.Settings) bool { return s.Peering == peering })
	if at < 0 {
		return membership.Settings{}, false
	}
	return use.Peerings[at], true
}

// conflictsBetween compares the peerings that both revisions have.
func conflictsBetween(older, newer Use, now time.Time) (found []conflict) {
	for _, running := range older.Peerings {
		next, isKept := settingsIn(newer, running.Peering)
		if !isKept {
			continue
		}
		c := conflict{Group: Group{running.Peering, older.Name}, differences: membership.Differences(running, next)}
		if c.isExpired = running.IsExpired(now) && !next.IsExpired(now); c.isExpired || len(c.differences) > 0 {
			found = append(found, c)
		}
	}
	return found
}

// splits returns all pairs of revisions in use that cannot peer.
func (r Record) splits(o Observation) (found []Split) {
	uses := slices.DeleteFunc(r.InUse(o.Pods), func(use Use) bool { return use.Name == "" })
	for at, newer := range uses {
		for _, older := range uses[at+1:] {
			for _, c := range conflictsBetween(older, newer, o.Now) {
				found = append(found, Split{Peering: c.Peering, Older: older.Name, Newer: newer.Name})
			}
		}
	}
	return found
}

// mayHaveData reports whether the pod's gateway runs, and whether clients may have reached it.
func (p Pod) mayHaveData() bool { return p.Ready || (!p.Started.IsZero() && !p.GateClosed) }

// giveUpGroups updates [Record.GivenUp]. The groups that the desired revision cannot join are given up if the user
// accepts that revision, if it serves already, or if no gateway runs.
func (r Record) giveUpGroups(o Observation) Record {
	givesUpAll := r.isAccepted(o) || o.anyServes(r.Desired.Name) || !slices.ContainsFunc(o.Pods, Pod.mayHaveData)
	// While the change waits for the user, the old group goes on and collects new data.
	waitsForUser := r.Rejection.Rejected() || isPaused(r, o) || (o.Set != nil && o.Set.Plan.State == Blocked)
	before, uses := r.GivenUp, r.InUse(o.Pods)
	r.GivenUp = nil
	for _, older := range uses[1:] {
		for _, c := range conflictsBetween(older, uses[0], o.Now) {
			if givesUpAll || (slices.Contains(before, c.Group) && !waitsForUser) {
				r.GivenUp = append(r.GivenUp, c.Group)
			}
		}
	}
	return r
}

// peeringObstacle returns why the candidate would discard the data of a peering, or "".
func (r Record) peeringObstacle(o Observation) string {
	losesDataAnyway := o.Replicas <= 1 && len(o.Pods) <= 1
	if !r.HasCandidate() || r.Policy.Manual || losesDataAnyway {
		return ""
	}
	uses := r.InUse(o.Pods)
	var found []conflict
	for _, older := range uses[1:] {
		for _, c := range conflictsBetween(older, uses[0], o.Now) {
			isNew := !slices.ContainsFunc(found, func(other conflict) bool { return other.Peering == c.Peering })
			if isNew && !c.isExpired && !slices.Contains(r.GivenUp, c.Group) && sharesData(older, c.Peering, uses, o) {
				found = append(found, c)
			}
		}
	}
	return describeConflicts(found)
}

// sharesData reports whether the gateways of a revision have the data of a peering, or get the data when they start.
func sharesData(use Use, peering string, uses []Use, o Observation) bool {
	own, _ := settingsIn(use, peering)
	return slices.ContainsFunc(uses, func(other Use) bool {
		running, isMember := settingsIn(other, peering)
		hasData := slices.ContainsFunc(o.Pods, func(p Pod) bool { return p.Revision == other.Name && p.mayHaveData() })
		return isMember && hasData && len(membership.Differences(running, own)) == 0
	})
}

func describeConflicts(found []conflict) string {
	if len(found) == 0 {
		return ""
	}
	var settings []string
	for _, difference := range found[0].differences {
		settings = append(settings, string(difference))
	}
	message := fmt.Sprintf("new gateways could not join peering %s, because the change gives it another %s",
		found[0].Peering, strings.Join(settings, " and another "))
	if len(found) > 1 {
		message += fmt.Sprintf(" (further peerings that they could not join: %d)", len(found)-1)
	}
	message += "; accepting the change discards the peering's data"
	if slices.Contains(found[0].differences, membership.OtherTrust) {
		message += "; to keep the data, add the new CA to ca.crt, then replace tls.crt and tls.key, " +
			"then remove the old CA, and let each rollout finish"
	}
	return message
}
