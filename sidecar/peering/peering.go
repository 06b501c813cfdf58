package peering

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// Key identifies a peering of a service. Domains may have peerings of the same name.
type Key struct{ Domain, Name string }

// Compare orders peerings by domain and name.
func (k Key) Compare(other Key) int {
	return cmp.Or(cmp.Compare(k.Domain, other.Domain), cmp.Compare(k.Name, other.Name))
}

// ParseKey is the reverse of [Key.String].
func ParseKey(text string) Key {
	domain, name, _ := strings.Cut(text, "/")
	return Key{domain, name}
}

// String returns domain/name.
func (k Key) String() string { return k.Domain + "/" + k.Name }

// Gateway is a pod of the service, and what its gateway reported.
type Gateway struct {
	// Namespace, Name and UID are those of the pod. Service is the name of its service.
	Namespace, Name, Service string
	UID                      types.UID
	// Address is the pod's address. It is invalid while the pod has none.
	Address netip.Addr
	// Created is when the pod was created.
	Created time.Time
	// Ready is the pod's condition. Running is its phase. Terminating means that it has a deletion timestamp.
	Ready, Running, Terminating bool
	// Alive means that the gateway's container runs, on a node that reports it.
	Alive bool
	// Started is when the gateway's container started.
	Started time.Time
	// Stopped means that the node reports that the container does not run.
	Stopped bool
	// Booting means that the container runs, is not ready, and refuses connections.
	Booting bool
	// Held means that the container's sign does not permit the gateway to start.
	Held bool
	// Unscheduled means that the pod has no node.
	Unscheduled bool
	// Replicas is the number of gateways that the service wants, without an extra pod. It is equal in all gateways.
	// The value is 0 if no inspection was attempted.
	Replicas int
	// Revision is the name of the pod's revision. Outdated means that this is a former revision of the StatefulSet.
	Revision string
	Outdated bool
	// NeverReady means that the pod has not been ready since the gateway started, so the gateway never had traffic.
	NeverReady bool
	// Accepted means that the user has accepted the pod's revision, so the gateway need not join outdated gateways.
	Accepted bool
	// GivenUp is true for the peerings in which the gateway's revision cannot be in the group that the service keeps.
	GivenUp map[Key]bool
	// Peerings are the peerings with a peer group. Nil means that the gateway was not inspected.
	Peerings map[Key]Member
	// Partial means that the gateway did not show some of its domains, so Peerings may lack a peering.
	Partial bool
	// Marks has the peerings whose data this container is known to have.
	Marks gatewaypod.Marks
	// Waived means that the user wants this outdated gateway replaced, even if it cannot be inspected.
	Waived bool
	// Unanswered means that the inspection failed, and that another attempt may succeed.
	Unanswered bool
	// Resets are those that were begun on this gateway and whose effect is not confirmed.
	Resets []Reset
}

// serving reports whether the gateway can be inspected and changed.
func (g *Gateway) serving() bool { return g.Running && !g.Terminating && g.Address.IsValid() }

// hasRevisionOf reports whether two gateways have the same revision. A service can have several former revisions.
func (g *Gateway) hasRevisionOf(other *Gateway) bool {
	return g.Outdated == other.Outdated && g.Revision == other.Revision
}

// isUninspected reports whether it is unknown if the gateway has a peering.
func (g *Gateway) isUninspected(key Key) bool {
	_, has := g.Peerings[key]
	return g.Peerings == nil || (g.Partial && !has)
}

// isFullyInspected reports whether the gateway has shown all of its domains.
func (g *Gateway) isFullyInspected() bool { return g.Peerings != nil && !g.Partial }

// isDisabledByReset reports whether the operator has disabled a peering. Otherwise a person may have done so.
func (g *Gateway) isDisabledByReset(key Key) bool {
	reset, _ := g.reset(key)
	return g.Peerings[key].Disabled && reset.Strategy == StrategyAdminState
}

// reset returns the unconfirmed reset of a peering.
func (g *Gateway) reset(key Key) (Reset, bool) {
	at := slices.IndexFunc(g.Resets, func(r Reset) bool { return r.Key() == key })
	if at < 0 {
		return Reset{}, false
	}
	return g.Resets[at], true
}

// Unfinished returns the resets to remember when the work ends: those that may have left a peering disabled. The others had
// no effect, and the next work may try again.
func (g *Gateway) Unfinished() []Reset {
	return slices.DeleteFunc(slices.Clone(g.Resets), func(reset Reset) bool {
		return !g.isUninspected(reset.Key()) && !g.isDisabledByReset(reset.Key())
	})
}

// Reset is a reset of one peering of one gateway. It is recorded on the pod before it begins, so that another process can
// finish it.
type Reset struct {
	Domain  string `json:"domain"`
	Peering string `json:"peering"`
	// Strategy is StrategyAction or StrategyAdminState.
	Strategy string `json:"strategy"`
	// Stale is one of the addresses to remove. It tells a reset without effect from a peer that became stale later.
	Stale string `json:"stale,omitempty"`
	// Repeated means that this is the second attempt with the action. The first may never have reached the gateway,
	// or the primary may still have named the stale peer.
	Repeated bool `json:"repeated,omitempty"`
	// Refused means that the gateway did not do it.
	Refused bool `json:"refused,omitempty"`
}

// Key returns the peering.
func (r Reset) Key() Key { return Key{r.Domain, r.Peering} }

// Strategies of a reset, in the order in which they are tried.
const (
	// StrategyAction runs the gateway's own action that removes stale peers.
	StrategyAction = "action"
	// StrategyAdminState disables the peering and enables it again.
	StrategyAdminState = "admin-state"
)

// Member is what a gateway reports about one of its peerings.
type Member struct {
	// Local is the configured local address. It is invalid when that is no IP address.
	Local netip.Addr
	// Disabled means that the peering is disabled.
	Disabled bool
	// StateUnknown means that the gateway does not say clearly whether the peering is enabled and has peers.
	StateUnknown bool
	// Rows are the known members, ordered by address. A replica may lack its own after a start or a reset.
	Rows []Row
	// Unreadable are addresses of rows that are no IP addresses.
	Unreadable []string
	// Cluster means cluster mode, which the operator does not manage.
	Cluster bool
	// NeverPrimary means that its priority is 0.
	NeverPrimary bool
	// Peers are the configured addresses or host aliases, which it asks for the primary when it is enabled.
	Peers []string
}

// WithTopology returns the member of a pod with its mode, priority and peers.
func (m Member) WithTopology(topology gateway.PeeringTopology, pod netip.Addr) Member {
	m.Cluster, m.NeverPrimary, m.Peers = topology.Cluster, topology.Priority == 0, nil
	for _, node := range topology.Peers {
		if address, ok := ParseAddress(node.Host); ok && address == pod || node.Host == topology.LocalAddress {
			m.NeverPrimary = node.Priority == 0
		} else {
			m.Peers = append(m.Peers, node.Host)
		}
	}
	return m
}

// followed returns the row of the member's primary.
func (m Member) followed() (Row, bool) {
	at := slices.IndexFunc(m.Rows, func(row Row) bool { return row.Primary })
	if at < 0 {
		return Row{}, false
	}
	return m.Rows[at], true
}

// Row is what a gateway reports about one member.
type Row struct {
	Address     netip.Addr
	Up, Primary bool
	Offset      int64
	// RoleUnknown and LinkUnknown mean that Primary or Up may be true, although the field is false.
	RoleUnknown, LinkUnknown bool
}

// row returns the row of an address.
func (m Member) row(address netip.Addr) (Row, bool) {
	at := slices.IndexFunc(m.Rows, func(row Row) bool { return row.Address == address })
	if at < 0 {
		return Row{}, false
	}
	return m.Rows[at], true
}

// own returns the row of the gateway itself.
func (m Member) own(pod netip.Addr) (Row, bool) {
	if row, found := m.row(pod); found || !m.Local.IsValid() {
		return row, found
	}
	return m.row(m.Local)
}

// MembersOf combines the peering objects of a domain with their status. It leaves out peerings without a peer group, and
// rows without an object.
func MembersOf(domain string, objects []gateway.GatewayPeering, rows []gateway.PeeringStatus) map[Key]Member {
	members := map[Key]Member{}
	for _, object := range objects {
		if object.EnablePeerGroup && object.Name != "" {
			members[Key{domain, object.Name}] = Member{
				Local: localAddress(object.LocalAddress), Disabled: object.AdminState == gateway.Disabled,
				StateUnknown: object.StateUnknown,
			}
		}
	}
	for _, row := range rows {
		if member, known := members[Key{domain, row.Name}]; known {
			members[Key{domain, row.Name}] = member.with(row)
		}
	}
	for _, member := range members {
		slices.SortFunc(member.Rows, func(a, b Row) int { return a.Address.Compare(b.Address) })
	}
	return members
}

// with adds a row. An address with several rows is up when one of them is.
func (m Member) with(status gateway.PeeringStatus) Member {
	address, ok := ParseAddress(status.Address)
	if !ok {
		m.Unreadable = append(m.Unreadable, status.Address)
		return m
	}
	row := Row{
		Address: address, Up: status.Up(), Primary: status.Primary, Offset: status.ReplicationOffset,
		RoleUnknown: status.RoleUnknown, LinkUnknown: status.LinkUnknown(),
	}
	if at := slices.IndexFunc(m.Rows, func(r Row) bool { return r.Address == address }); at >= 0 {
		first := &m.Rows[at]
		first.Up, first.Primary = first.Up || row.Up, first.Primary || row.Primary
		first.RoleUnknown = first.RoleUnknown || row.RoleUnknown
		first.LinkUnknown = first.LinkUnknown || row.LinkUnknown
		return m
	}
	m.Rows = append(m.Rows, row)
	return m
}

// ParseAddress reads an IP address in any form that a gateway may use: expanded, in brackets, with a zone, with a port, or
// an IPv4 address as IPv6.
func ParseAddress(text string) (netip.Addr, bool) {
	text = strings.TrimSpace(text)
	address, err := netip.ParseAddr(strings.TrimSuffix(strings.TrimPrefix(text, "["), "]"))
	if err != nil {
		withPort, err := netip.ParseAddrPort(text)
		if err != nil {
			return netip.Addr{}, false
		}
		address = withPort.Addr()
	}
	return address.Unmap().WithZone(""), true
}

// localAddress reads the configured local address. A host alias is none, and neither is an address that stands for any.
func localAddress(text string) netip.Addr {
	address, ok := ParseAddress(text)
	if !ok || address.IsUnspecified() || address.IsLoopback() {
		return netip.Addr{}
	}
	return address
}

// mayHang reports whether an uninspected gateway has been in service and is not ready, although its members may run.
func (g *Gateway) mayHang() bool {
	mayRun := g.serving() && !g.Stopped && !g.Booting
	return mayRun && !g.Ready && !g.NeverReady
}
