// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"cmp"
	"context"
	"slices"
	"strconv"
)

const (
	classPeeringGroup = "GatewayPeeringGroup"
	defaultPriority   = 100
)

// PeeringTopology is a peering object with the settings that determine its members. Older firmware has them in the object,
// newer firmware in a GatewayPeeringGroup that the object names.
type PeeringTopology struct {
	GatewayPeering
	// Cluster means that the data is sharded over several primaries, or that the mode is unknown.
	Cluster bool
	// Priority is the object's own. The lowest wins an election, and 0 never does.
	Priority int
	// Peers are the configured members. Those of a group include the gateway itself.
	Peers []PeerNode
}

// PeerNode is a configured member of a peering.
type PeerNode struct {
	// Host is an IP address or a host alias.
	Host     string
	Priority int
}

type topologyObject struct {
	peeringObject
	PeerGroup    text       `json:"PeerGroup"`
	PrimaryCount text       `json:"PrimaryCount"`
	Priority     text       `json:"Priority"`
	Peers        list[text] `json:"Peers"`
}

// groupObject follows ScottW514/terraform-provider-datapower, gen/definitions/GatewayPeeringGroup.yaml.
type groupObject struct {
	Name      text `json:"name"`
	Mode      text `json:"Mode"`
	PeerNodes list[struct {
		Host     text `json:"Host"`
		Priority text `json:"Priority"`
	}] `json:"PeerNodes"`
}

// PeeringTopologies returns the peering objects of a domain, in the gateway's order. The result is empty for a domain
// without peerings. [ErrNotFound] means that the domain does not exist, or that the user may not see it or its
// peerings. The groups are read only when a peering names one, because older firmware lacks the class.
func (c *Client) PeeringTopologies(ctx context.Context, domain string) (topologies []PeeringTopology, err error) {
	defer c.observe("gateway-peerings", &err)()
	objects, err := peeringObjects[topologyObject](ctx, c, domain, classPeering)
	var groups []groupObject
	if slices.ContainsFunc(objects, func(object topologyObject) bool { return object.PeerGroup != "" }) {
		groups, err = peeringObjects[groupObject](ctx, c, domain, classPeeringGroup)
	}
	if err != nil {
		return nil, err
	}
	for _, object := range objects {
		topologies = append(topologies, object.topology(domain, groups))
	}
	return topologies, nil
}

func (o topologyObject) topology(domain string, groups []groupObject) PeeringTopology {
	topology := PeeringTopology{GatewayPeering: o.peering(domain), Priority: o.Priority.number(defaultPriority)}
	if at := slices.IndexFunc(groups, func(group groupObject) bool { return group.Name == o.PeerGroup }); at >= 0 {
		topology.Cluster = cmp.Or(groups[at].Mode, "peer") != "peer"
		for _, node := range groups[at].PeerNodes {
			topology.Peers = append(topology.Peers, PeerNode{string(node.Host), node.Priority.number(defaultPriority)})
		}
		return topology
	}
	topology.Cluster = cmp.Or(o.PrimaryCount, "1") != "1"
	for _, host := range o.Peers {
		topology.Peers = append(topology.Peers, PeerNode{string(host), topology.Priority})
	}
	return topology
}

func (t text) number(fallback int) int {
	if number, err := strconv.Atoi(string(t)); err == nil {
		return number
	}
	return fallback
}
