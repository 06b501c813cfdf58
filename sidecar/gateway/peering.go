package gateway

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"k8s.io/utils/ptr"
)

// Classes and providers that this package reads.
const (
	classPeering    = "GatewayPeering"
	providerPeering = "GatewayPeeringStatus"
	keyDomain       = "domain"
	fieldAdminState = "mAdminState"
	pathDomains     = "/mgmt/domains/config/"
)

// DefaultDomain is the domain that every gateway has.
const DefaultDomain = "default"

// AdminState is the administrative state of a configuration object.
type AdminState string

// The two administrative states.
const (
	Enabled  AdminState = "enabled"
	Disabled AdminState = "disabled"
)

// GatewayPeering is a configuration object of class GatewayPeering, with the fields that this package uses.
type GatewayPeering struct {
	// Domain and Name identify it.
	Domain, Name string
	// AdminState is the configured state.
	AdminState AdminState
	// LocalAddress is the address that other members use: an IP address or a host alias of the gateway.
	LocalAddress string
	// EnablePeerGroup is false for a peering without peers, which needs no monitoring. Absent means true.
	EnablePeerGroup bool
	// StateUnknown means that the administrative state or EnablePeerGroup has a value that this package does not know.
	// The peering may then be enabled and have peers.
	StateUnknown bool
}

// Link statuses of a connected and of a disconnected member.
const (
	LinkUp   = "ok"
	linkDown = "down"
)

// PeeringStatus is a row of the provider GatewayPeeringStatus: what a gateway reports about one member of one peering.
// The members include the gateway itself. It has only the fields that are used.
type PeeringStatus struct {
	// Address is the member's IP address.
	Address string
	// Name is the name of the peering object.
	Name string
	// LinkStatus is LinkUp or "down", in the gateway's spelling.
	LinkStatus string
	// Primary is true for the primary of the peering.
	Primary bool
	// RoleUnknown means that the role is neither "yes" nor "no". Gateways report "unknown" if they cannot determine it.
	RoleUnknown bool
	// ReplicationOffset grows with the data that the member has. It is 0 when the gateway reports no number: that of an
	// unhealthy member may have any form.
	ReplicationOffset int64
}

// Up reports whether the member is connected.
func (s PeeringStatus) Up() bool { return strings.EqualFold(s.LinkStatus, LinkUp) }

// LinkUnknown reports whether the link status says neither that the member is connected nor that it is disconnected.
func (s PeeringStatus) LinkUnknown() bool {
	return !s.Up() && !strings.EqualFold(s.LinkStatus, linkDown)
}

// Domains returns the names of the application domains that the user may see, in the gateway's order. [ErrNotFound] means that
// there are none: every gateway has the domain default.
func (c *Client) Domains(ctx context.Context) (names []string, err error) {
	defer c.observe("domains", &err)()
	fields, err := c.get(ctx, pathDomains, keyDomain)
	if err != nil {
		return nil, fmt.Errorf("listing the domains: %w", err)
	}
	found, err := decodeRows[struct {
		Name text `json:"name"`
	}](fields, keyDomain)
	if err != nil {
		return nil, fmt.Errorf("listing the domains: %w", err)
	}
	for _, domain := range found {
		names = append(names, string(domain.Name))
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("listing the domains: %w", ErrNotFound)
	}
	return names, nil
}

// peeringObjects reads the peerings or the peering groups of a domain.
func peeringObjects[T any](ctx context.Context, c *Client, domain, class string) (objects []T, err error) {
	fields, err := c.get(ctx, resource("/mgmt/config", domain, class), class)
	if err == nil {
		objects, err = decodeRows[T](fields, class)
	}
	if err != nil {
		return nil, fmt.Errorf("reading the peerings of domain %s: %w", domain, err)
	}
	return objects, nil
}

// peeringObject is the JSON form of a GatewayPeering.
type peeringObject struct {
	Name            text    `json:"name"`
	AdminState      text    `json:"mAdminState"`
	LocalAddress    text    `json:"LocalAddress"`
	EnablePeerGroup *toggle `json:"EnablePeerGroup"`
}

func (o peeringObject) peering(domain string) GatewayPeering {
	state, group := AdminState(o.AdminState), ptr.Deref(o.EnablePeerGroup, toggle{on: true})
	return GatewayPeering{
		Domain: domain, Name: string(o.Name), AdminState: state, LocalAddress: string(o.LocalAddress),
		EnablePeerGroup: group.on || group.unknown,
		StateUnknown:    group.unknown || !slices.Contains([]AdminState{"", Enabled, Disabled}, state),
	}
}

// PeeringStatus returns the rows of all peerings of a domain, in the gateway's order. The result is empty when the
// domain has no enabled peerings.
func (c *Client) PeeringStatus(ctx context.Context, domain string) (status []PeeringStatus, err error) {
	defer c.observe("peering-status", &err)()
	fields, err := c.get(ctx, resource("/mgmt/status", domain, providerPeering), providerPeering)
	if err != nil {
		return nil, fmt.Errorf("reading the peering status of domain %s: %w", domain, err)
	}
	if status, err = decodeStatus(fields); err != nil {
		return nil, fmt.Errorf("reading the peering status of domain %s: %w", domain, err)
	}
	return status, nil
}

// statusRow is the JSON form of a PeeringStatus.
type statusRow struct {
	Address    text            `json:"Address"`
	Name       text            `json:"Name"`
	LinkStatus text            `json:"LinkStatus"`
	Primary    toggle          `json:"Primary"`
	Offset     json.RawMessage `json:"ReplicationOffset"`
}

// decodeStatus decodes the rows of GatewayPeeringStatus. A row without address or name is malformed, because it cannot
// be used.
func decodeStatus(fields map[string]json.RawMessage) ([]PeeringStatus, error) {
	raw, err := decodeRows[statusRow](fields, providerPeering)
	if err != nil {
		return nil, err
	}
	status := make([]PeeringStatus, 0, len(raw))
	for i, row := range raw {
		if row.Address == "" || row.Name == "" {
			return nil, fmt.Errorf("%w: row %d of %s has no address or no name", ErrMalformed, i+1, providerPeering)
		}
		offset, _ := strconv.ParseInt(strings.Trim(string(row.Offset), `"`), 10, 64)
		status = append(status, PeeringStatus{
			Address: string(row.Address), Name: string(row.Name), LinkStatus: string(row.LinkStatus),
			Primary: row.Primary.on, RoleUnknown: row.Primary.unknown, ReplicationOffset: offset,
		})
	}
	return status, nil
}

// SetAdminState sets only the administrative state of a peering in the running configuration. It does not save the
// configuration, so a restarted gateway has the state of its configuration files.
//
// Each property is a resource of its own ("Supported REST management resources" in the DataPower Gateway
// documentation). Writing the whole object would overwrite concurrent changes of other clients.
//
// After an error the state may be set anyway: the request may have arrived although its response was lost.
func (c *Client) SetAdminState(ctx context.Context, domain, peering string, state AdminState) (err error) {
	defer c.observe("set-admin-state", &err)()
	if state != Enabled && state != Disabled {
		return fmt.Errorf("%w: %q is not an administrative state", ErrOptions, state)
	}
	body, err := json.Marshal(map[string]AdminState{fieldAdminState: state})
	if err != nil {
		return fmt.Errorf("encoding the administrative state: %w", err)
	}
	path := resource("/mgmt/config", domain, classPeering, peering, fieldAdminState)
	if _, _, err := c.request(ctx, c.reading, http.MethodPut, path, body); err != nil {
		return fmt.Errorf("setting peering %s of domain %s to %s: %w", peering, domain, state, err)
	}
	return nil
}
