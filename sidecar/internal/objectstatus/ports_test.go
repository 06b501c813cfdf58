package objectstatus

import (
	"cmp"
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// listening is a gateway with listeners. Its API Connect gateway service is enabled, and by default not configured.
type listening struct {
	listeners               []gateway.Listener
	apiConnectCode          string
	listenersErr, statusErr error
}

func (l listening) Listeners(context.Context) ([]gateway.Listener, error) {
	return l.listeners, l.listenersErr
}

func (l listening) Domains(context.Context) ([]string, error) { return []string{"shop"}, nil }

func (l listening) Status(context.Context, string, string) ([]gateway.Row, error) {
	return []gateway.Row{{
		"Class": json.RawMessage(`"APIConnectGatewayService"`), "AdminState": json.RawMessage(`"enabled"`),
		"EventCode": json.RawMessage(`"` + cmp.Or(l.apiConnectCode, "0x00350022") + `"`),
	}}, l.statusErr
}

func listensOn(address string, ports ...int32) listening {
	var l listening
	for _, port := range ports {
		l.listeners = append(l.listeners,
			gateway.Listener{Address: address, Port: port, Domain: "shop", Class: "Handler", Name: "web"})
	}
	return l
}

func TestAPortIsClosedIfItIsExposedAndOnlyTheOldGatewayListens(t *testing.T) {
	// Each bit of a number says whether one of three ports is in the set.
	set := func(bits int) (ports []int32) {
		for port := range int32(3) {
			if bits&(1<<port) != 0 {
				ports = append(ports, port+1)
			}
		}
		return ports
	}
	for bits := range 1 << 9 {
		exposed, old, updated := bits&7, bits>>3&7, bits>>6
		check := PortCheck{
			Ports: set(exposed), Old: listensOn("0.0.0.0", set(old)...), Updated: listensOn("::", set(updated)...),
		}
		assert.Equal(t, set(exposed&old&^updated), check.Run(t.Context()), "%+v", check)
	}
}

func TestWhatClosesAPort(t *testing.T) {
	open, none := listensOn("0.0.0.0", 8080, 8080), listening{}
	for name, c := range map[string]struct {
		old, updated listening
		ignore       string
		closed       bool
	}{
		"a move to the loopback address":  {open, listensOn("127.0.0.1", 8080), "", true},
		"a move to the pod's address":     {open, listensOn("10.0.0.1", 8080), "", false},
		"an address in an unknown form":   {open, listensOn("eth0_ipv4_1", 8080), "", false},
		"a port that no client could use": {listensOn("::1", 8080), none, "", false},
		"a domain that was removed":       {open, listening{statusErr: gateway.ErrNotFound}, "", true},
		"firmware without the status":     {open, listening{listenersErr: gateway.ErrNotFound}, "", false},
		"an old gateway that is too busy": {listening{listenersErr: gateway.ErrAnswerTooLarge}, none, "", false},
		"API Connect has yet to open it":  {open, listening{apiConnectCode: "0x00000000"}, "", false},
		"the user ignores the handler":    {open, none, "w*", false},
		"the user ignores another object": {open, none, "x*", true},
	} {
		check := PortCheck{Ports: []int32{8080, 8080}, Old: c.old, Updated: c.updated}
		if c.ignore != "" {
			check.Ignore = []v1beta3.IgnoredObject{{Name: c.ignore}}
		}
		var want []int32
		if c.closed {
			want = []int32{8080}
		}
		assert.Equal(t, want, check.Run(t.Context()), name)
	}
}
