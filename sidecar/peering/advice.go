// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"fmt"
	"slices"
	"strings"
)

// DeleteCommand returns the command that deletes the pods of gateways. There must be at least one gateway.
func DeleteCommand(gateways ...*Gateway) string {
	return "kubectl delete pod " + podNames(gateways) + " -n " + gateways[0].Namespace
}

func forceCommand(gateways ...*Gateway) string {
	return "kubectl delete pod --force " + podNames(gateways) + " -n " + gateways[0].Namespace
}

func podNames(gateways []*Gateway) string {
	names := make([]string, len(gateways))
	for at, gw := range gateways {
		names[at] = gw.Name
	}
	return strings.Join(names, " ")
}

// remedy says what is left to do for a peering without a primary.
func (g *group) remedy() string {
	silent := g.uninspected()
	best := g.bestCopy()
	if at := slices.IndexFunc(silent, g.mayLead); at >= 0 {
		return "the primary in pod " + silent[at].Name + " may still be running, so no replica is promoted: " +
			"restore its node; if the node is shut down, run " + forceCommand(silent[at])
	}
	if len(silent) >= electionQuorum || (len(silent) > 0 && !g.isMarked(best)) {
		return "the gateways [" + podNames(silent) + "] do not respond and may have a primary or the data, " +
			"so no replica is promoted: restore their nodes or the access to them; " +
			"if the nodes are shut down, run " + forceCommand(silent...)
	}
	return "pod " + best.Name + " may hold the last copy of the data and could not be promoted: " + g.promotionAdvice()
}

// promotionAdvice says how a person gives the peering a primary.
func (g *group) promotionAdvice() string {
	best := g.bestCopy()
	return fmt.Sprintf("run gateway-peering-switch-primary in pod %s, with a priority above 0; to give up the data "+
		"instead, run kubectl scale dp %s -n %s --replicas=0, and scale up again",
		best.Name, best.Service, best.Namespace)
}

// bestCopy returns the inspected member that most probably has the data. The group must have an inspected member.
func (g *group) bestCopy() *Gateway {
	isUninspected := func(gw *Gateway) bool { return gw.isUninspected(g.key) }
	return slices.MinFunc(slices.DeleteFunc(slices.Clone(g.members), isUninspected), g.compareCopies)
}

// mayAdviseDeleting reports whether the status may advise deleting a member's pod without a warning.
func (g *group) mayAdviseDeleting(gw *Gateway) bool {
	return !gw.isUninspected(g.key) && g.unknown == "" && MayDelete(g.gateways, gw.UID) == ""
}

// rejoinAdvice names the pod to delete: the first of the members that is disconnected and that no peering needs. The
// operator does not restart the peering of a member that the primary lists. The member may still be copying the data,
// and behind a network fault it would found a second group. Without a proof, the user has to choose a side.
func (g *group) rejoinAdvice(members ...*Gateway) string {
	outsiders := slices.DeleteFunc(g.outsiders(), func(gw *Gateway) bool {
		return gw.isUninspected(g.key) || !slices.Contains(members, gw)
	})
	// New members learn the dead primary from a survivor, so deleting those members would not help.
	isKeptSurvivor := func(gw *Gateway) bool { return g.isSurvivor(gw) && !g.mayErase(gw) }
	if at := slices.IndexFunc(outsiders, isKeptSurvivor); at >= 0 {
		outsiders = outsiders[at : at+1]
	}
	if at := slices.IndexFunc(outsiders, g.mayAdviseDeleting); at >= 0 {
		return "; to make the disconnected gateway join again, run " + DeleteCommand(outsiders[at])
	}
	if len(outsiders) == 0 {
		return ""
	}
	gw := outsiders[0]
	if g.mayErase(gw) {
		return fmt.Sprintf("; pod %s is needed elsewhere (%s); to risk that data and make the gateway join again, "+
			"run %s", gw.Name, MayDelete(g.gateways, gw.UID), DeleteCommand(gw))
	}
	warning := "; pod " + gw.Name + " may have data that the primary lacks"
	if followed, _ := gw.Peerings[g.key].followed(); g.owners[followed.Address] == g.primary {
		warning += ", and loses that data if it reconnects"
	}
	return warning + choiceBetween(g.membersConnectedTo(g.primary), []*Gateway{gw})
}

// choiceBetween returns a command for each side, which keeps that side's data and discards the data of the others.
func choiceBetween(sides ...[]*Gateway) (commands string) {
	for at, side := range sides {
		if others := slices.Concat(slices.Concat(sides[:at]...), slices.Concat(sides[at+1:]...)); len(others) > 0 {
			commands += "; to keep only the data of [" + podNames(side) + "], run " + DeleteCommand(others...)
		}
	}
	return commands
}

// restartAdvice offers the deletion of a member's pod as a second way, if there is a proof for that.
func (g *group) restartAdvice(gw *Gateway) string {
	if !g.mayAdviseDeleting(gw) {
		return ""
	}
	return ", or run " + DeleteCommand(gw)
}
