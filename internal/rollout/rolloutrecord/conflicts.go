// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// conflict is a group that the gateways of a newer revision cannot join.
type conflict struct {
	rolloutstate.Group
	differences []membership.Difference
	// isExpired is true if the newer revision renews an expired certificate. No gateway at all can join the group.
	isExpired bool
}

func settingsIn(use traffic.Use, peering string) (membership.Settings, bool) {
	at := slices.IndexFunc(use.Peerings, func(s membership.Settings) bool { return s.Peering == peering })
	if at < 0 {
		return membership.Settings{}, false
	}
	return use.Peerings[at], true
}

// conflictsBetween compares the peerings that both revisions have.
func conflictsBetween(older, newer traffic.Use, now time.Time) (found []conflict) {
	for _, running := range older.Peerings {
		next, isKept := settingsIn(newer, running.Peering)
		if !isKept {
			continue
		}
		group := rolloutstate.Group{Peering: running.Peering, Revision: older.Name}
		c := conflict{Group: group, differences: membership.Differences(running, next)}
		if c.isExpired = running.IsExpired(now) && !next.IsExpired(now); c.isExpired || len(c.differences) > 0 {
			found = append(found, c)
		}
	}
	return found
}

// splits returns all pairs of revisions in use that cannot peer.
func splits(r Record, o Observation) (found []rolloutstate.Split) {
	uses := slices.DeleteFunc(InUse(r, o.Pods), func(use traffic.Use) bool { return use.Name == "" })
	for at, newer := range uses {
		for _, older := range uses[at+1:] {
			for _, c := range conflictsBetween(older, newer, o.Now) {
				found = append(found, rolloutstate.Split{Peering: c.Peering, Older: older.Name, Newer: newer.Name})
			}
		}
	}
	return found
}

// mayHaveData reports whether the pod's gateway runs, and whether clients may have reached it.
func mayHaveData(p rolloutstate.Pod) bool { return p.Ready || (!p.Started.IsZero() && !p.GateClosed) }

// giveUpGroups updates [Record.GivenUp]. The groups that the desired revision cannot join are given up if the user
// accepts that revision, if it serves already, or if no gateway runs.
func giveUpGroups(r Record, o Observation) Record {
	givesUpAll := isAccepted(r, o) || o.anyServes(r.Desired.Name) || !slices.ContainsFunc(o.Pods, mayHaveData)
	isBlocked := o.Set != nil && o.Set.Plan.State == rolloutstate.Blocked
	// While the change waits for the user, the old group goes on and collects new data.
	waitsForUser := r.Rejection.Rejected() || isPaused(r, o) || isBlocked
	before := r.GivenUp
	uses := InUse(r, o.Pods)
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
func peeringObstacle(r Record, o Observation) string {
	losesDataAnyway := o.Replicas <= 1 && len(o.Pods) <= 1
	if !r.HasCandidate() || r.Policy.Manual || losesDataAnyway {
		return ""
	}
	uses := InUse(r, o.Pods)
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

// blockingSecrets returns the [rolloutstate.Plan.BlockingSecrets] of a candidate that a peering blocks.
func blockingSecrets(r Record, o Observation) []string {
	tls, password := v1beta3.Peering{}.Secrets(o.Service)
	holders := map[membership.Difference]string{membership.OtherTrust: tls, membership.OtherPassword: password}
	uses := InUse(r, nil)
	causes := sets.New[string]()
	for _, c := range conflictsBetween(uses[1], uses[0], o.Now) {
		for _, difference := range c.differences {
			causes.Insert(holders[difference])
		}
	}
	for _, peering := range ownSpec(r.Desired).Peering { // A Secret that the spec names is the user's.
		causes.Delete(peering.TLSSecret, peering.PasswordSecret)
	}
	isNoCause := func(name string) bool { return !causes.Has(name) }
	blocking := slices.DeleteFunc(changedInputs(*r.Stable, r.Desired, revision.Secret), isNoCause)
	return append([]string(nil), blocking...) // A plan must equal its decoded annotation, so an empty list is nil.
}

// sharesData reports whether the gateways of a revision have the data of a peering, or get the data when they start.
func sharesData(use traffic.Use, peering string, uses []traffic.Use, o Observation) bool {
	own, _ := settingsIn(use, peering)
	return slices.ContainsFunc(uses, func(other traffic.Use) bool {
		running, isMember := settingsIn(other, peering)
		hasData := slices.ContainsFunc(o.Pods, func(p rolloutstate.Pod) bool {
			return p.Revision == other.Name && mayHaveData(p)
		})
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
