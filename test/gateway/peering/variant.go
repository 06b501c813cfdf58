// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"fmt"
	"strings"
)

// Switch is a mechanism that GatewayPeeringSwitchPrimary may have.
type Switch int

// Mechanisms of a switchover.
const (
	// SwitchSentinel is SENTINEL FAILOVER. The previous primary accepts writes for some seconds, which are lost.
	SwitchSentinel Switch = iota
	// SwitchDirect sends REPLICAOF to every member.
	SwitchDirect
	// SwitchPause is SwitchDirect after FAILOVER TO, which pauses writes until the replica has all.
	SwitchPause
)

// Variant chooses among behaviours that no public record of a gateway settles. The operator must be safe under each.
type Variant struct {
	// OwnAlways lists the member itself even when its Sentinel does not.
	OwnAlways bool
	// LinkEager shows a row as down once the connection breaks, not a period later.
	LinkEager bool
	// JoinAlive makes a new member found a group rather than follow a dead primary.
	JoinAlive bool
	// UnknownPeers reports the role "unknown" for other replicas whose link is down.
	UnknownPeers bool
	// UnknownAll reports the role "unknown" in every row whose link is down, the own row and the primary's too.
	UnknownAll bool
	// WaitShort makes a new member found a group rather than wait for a slow peer. See [Member.Slow].
	WaitShort bool
	Switch    Switch
}

// ParseVariant reads a list such as "own=always,switch=pause".
func ParseVariant(text string) (v Variant, err error) {
	for option := range strings.SplitSeq(text, ",") {
		switch strings.TrimSpace(option) {
		case "":
		case "own=always":
			v.OwnAlways = true
		case "link=eager":
			v.LinkEager = true
		case "join=alive":
			v.JoinAlive = true
		case "wait=short":
			v.WaitShort = true
		case "unknown=peers":
			v.UnknownPeers = true
		case "unknown=all":
			v.UnknownAll = true
		case "switch=sentinel":
			v.Switch = SwitchSentinel
		case "switch=direct":
			v.Switch = SwitchDirect
		case "switch=pause":
			v.Switch = SwitchPause
		default:
			return v, fmt.Errorf("unknown peering option %q: use own=always, link=eager, join=alive, "+
				"wait=short, unknown=peers|all, switch=sentinel|direct|pause", option)
		}
	}
	return v, nil
}
