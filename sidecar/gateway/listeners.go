package gateway

import (
	"context"
	"fmt"
	"strconv"
)

// providerTCPTable lists the TCP sockets of the whole gateway. Its fields and states are those of StatusTCPTable and
// dmTCPState in IBM's schema xml-mgmt.xsd. test/gateway/README.md names the public records.
const providerTCPTable = "TCPTable"

// Listener is a TCP port on which a gateway accepts connections.
type Listener struct {
	Address string
	Port    int32
	// Domain, Class and Name identify the object that opened the port. They may be empty.
	Domain, Class, Name string
}

// Listeners returns the listeners of all domains. It returns [ErrMalformed] if it recognises none, because at least the
// REST management interface listens. The gateway also sends a row for each connection, so a very busy gateway causes
// [ErrAnswerTooLarge].
func (c *Client) Listeners(ctx context.Context) (listeners []Listener, err error) {
	defer c.observe("status", &err)()
	sockets, err := c.table(ctx, "status", DefaultDomain, providerTCPTable)
	if err != nil {
		return nil, err
	}
	for _, row := range sockets {
		if row.Text("state") != "listen" {
			continue
		}
		port, err := strconv.ParseUint(row.Text("localPort"), 10, 16)
		if err != nil {
			return nil, fmt.Errorf("%w: a listener in %s has no valid localPort", ErrMalformed, providerTCPTable)
		}
		listeners = append(listeners, Listener{
			Address: row.Text("localIP"), Port: int32(port),
			Domain: row.Text("serviceDomain"), Class: row.Text("serviceClass"), Name: row.Text("serviceName"),
		})
	}
	if len(listeners) == 0 {
		return nil, fmt.Errorf("%w: %s has no listener", ErrMalformed, providerTCPTable)
	}
	return listeners, nil
}
