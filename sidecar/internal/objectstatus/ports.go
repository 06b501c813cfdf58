package objectstatus

import (
	"context"
	"net/netip"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// classAPIConnect is the class of the object through which API Connect configures a domain.
const classAPIConnect = "APIConnectGatewayService"

// ListeningGateway is the part of [gateway.Client] that a port check uses.
type ListeningGateway interface {
	Gateway
	Listeners(ctx context.Context) ([]gateway.Listener, error)
}

// PortCheck compares the listeners of two gateways. It asks REST management and does not connect to the ports: a
// NetworkPolicy can block an open port, and the proxy of a service mesh accepts connections to a closed one.
type PortCheck struct {
	Updated, Old ListeningGateway
	// Ports are the ports that clients use.
	Ports []int32
	// Ignore selects objects of the old gateway whose ports may close.
	Ignore []v1beta3.IgnoredObject
}

// Run returns the ports on which the old gateway listens and the updated gateway does not, in ascending order. It
// returns none if a gateway does not report its listeners, because a missing status must not reject a revision.
func (c PortCheck) Run(ctx context.Context) []int32 {
	missing := c.Missing(ctx)
	if len(missing) == 0 {
		return nil // The old gateway has traffic, so its response is large. It is read only when necessary.
	}
	old, err := c.Old.Listeners(ctx)
	if err != nil {
		return nil
	}
	slices.Sort(missing)
	var closed []int32
	for _, port := range slices.Compact(missing) {
		if listener := find(old, port); listener != nil && !c.mayClose(ctx, *listener) {
			closed = append(closed, port)
		}
	}
	return closed
}

// Missing returns the ports on which the updated gateway does not listen, or none if it does not report its listeners.
func (c PortCheck) Missing(ctx context.Context) []int32 {
	if len(c.Ports) == 0 {
		return nil
	}
	updated, err := c.Updated.Listeners(ctx)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.Ports), func(port int32) bool { return find(updated, port) != nil })
}

// find returns a listener on a port that clients outside of the pod can reach, or nil.
func find(listeners []gateway.Listener, port int32) *gateway.Listener {
	for _, listener := range listeners {
		address, _ := netip.ParseAddr(listener.Address) // An address in another form counts as reachable.
		if listener.Port == port && !address.IsLoopback() {
			return &listener
		}
	}
	return nil
}

// mayClose reports whether the updated gateway may lack a listener of the old gateway. This is the case if the user
// ignores the listener's object, or if API Connect configures its domain and may open the port later.
func (c PortCheck) mayClose(ctx context.Context, listener gateway.Listener) bool {
	if ignored(c.Ignore, Key{listener.Domain, listener.Class, listener.Name}) {
		return true
	}
	inDomain, _ := read(ctx, c.Updated, listener.Domain) // After an error there are no objects, and no exception.
	for key, object := range inDomain {
		if key.Class == classAPIConnect && object.enabled && object.configured() {
			return true
		}
	}
	return false
}
