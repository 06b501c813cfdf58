// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// printedCommand matches a command that can be pasted, with the clause that introduces it.
var printedCommand = regexp.MustCompile(`([^;:]*:? ?)run (?:` +
	`kubectl delete pod (--force )?((?:gw-\d )+)-n ns|` +
	`gateway-peering-switch-primary in pod (gw-\d)|` +
	`kubectl scale dp gw -n ns --replicas=0)`)

// warnsOfLoss matches a clause that names the loss of data as a consequence.
var warnsOfLoss = regexp.MustCompile(`give up|keep only|risk`)

// advice is a command that the status prints for a peering.
type advice struct {
	peering string
	// parts are the submatches of [printedCommand].
	parts []string
}

// advice returns the commands in the status, if the members have a fault that only a person can resolve.
func (j *judge) advice() (commands []advice) {
	isApart := func(name string) bool {
		g := j.groups[name]
		g.read()
		isUnlisted := func(pod *modelPod) bool { return !g.listsAsUp(g.primaries[0], pod) }
		isSettled := g.isOneGroup() && !slices.ContainsFunc(g.members, isUnlisted)
		return !isSettled && !j.isStranded(name)
	}
	if j.health.Status != metav1.ConditionFalse {
		return nil
	}
	for _, gw := range j.status().Gateways {
		for _, p := range gw.Peerings {
			for _, parts := range printedCommand.FindAllStringSubmatch(p.Message+"; "+gw.Message, -1) {
				if isApart(p.Name) {
					commands = append(commands, advice{p.Name, parts})
				}
			}
		}
	}
	return commands
}

// follow is a user who runs the first command of the status. A command that has not helped is tried last.
func (w *world) follow(commands []advice, tried map[string]int) {
	chosen := slices.MinFunc(commands, func(a, b advice) int { return tried[a.parts[0]] - tried[b.parts[0]] })
	tried[chosen.parts[0]]++
	w.log("THE USER FOLLOWS %s", chosen.parts[0])
	clause, isForced, deleted, promoted := chosen.parts[1], chosen.parts[2] != "", chosen.parts[3], chosen.parts[4]
	if warnsOfLoss.MatchString(clause) || isForced {
		for _, g := range w.judge.groups {
			g.life.isGivenUp = true
			g.life.troubledAt = g.now
		}
	}
	w.judge.changes()
	switch {
	case promoted != "":
		if member := w.pods[gatewaypod.Ordinal(promoted)].member(chosen.peering); member != nil {
			w.log("the gateway responds: %v", member.SwitchPrimary())
		}
	case deleted != "":
		for name := range strings.FieldsSeq(deleted) {
			w.deleteForUser(w.pods[gatewaypod.Ordinal(name)], isForced)
		}
	default:
		replicas := w.replicas()
		w.scale(0)
		for len(w.livePods()) > 0 {
			w.tick()
		}
		w.scale(replicas)
	}
}

func (w *world) deleteForUser(pod *modelPod, isForced bool) {
	for name, g := range w.judge.groups {
		w.judge.require(g.mayErase(pod), "keeping: the status advises deleting the last copy of %s", name)
	}
	if w.terminate(pod); isForced {
		w.remove(pod)
	}
}
