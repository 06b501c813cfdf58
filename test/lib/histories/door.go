// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"fmt"
	"slices"
	"strings"
)

// The protocols of a listener, as appProtocol spells them.
const (
	HTTP  = "http"
	HTTPS = "https"
)

// The kinds of objects that publish a host.
const (
	Ingress   = "Ingress"
	HTTPRoute = "HTTPRoute"
	TLSRoute  = "TLSRoute"
)

// The values of the Ingress annotation route.openshift.io/termination.
const (
	Edge        = "edge"
	Passthrough = "passthrough"
	Reencrypt   = "reencrypt"
)

// Listener is a handler in the gateways' files.
type Listener struct {
	Name     string
	Port     int
	Protocol string
}

// Listeners has the ports and protocols of a version, such as "8080/http 8443/https". It is a string, so that versions
// stay comparable.
type Listeners string

// ListenersOf returns the ports and protocols of some listeners.
func ListenersOf(listeners ...Listener) Listeners {
	words := make([]string, len(listeners))
	for i, listener := range listeners {
		words[i] = fmt.Sprint(listener.Port, "/", listener.Protocol)
	}
	slices.Sort(words)
	return Listeners(strings.Join(words, " "))
}

// protocolOn returns the protocol on a port, or an empty string if nothing listens there.
func (l Listeners) protocolOn(port int) string {
	for word := range strings.FieldsSeq(string(l)) {
		if protocol, found := strings.CutPrefix(word, fmt.Sprint(port, "/")); found {
			return protocol
		}
	}
	return ""
}

// serve reports whether a listener is on the target of an entry, and speaks the protocol that it is sent.
func (l Listeners) serve(entry Entry) bool {
	spoken, sent := l.protocolOn(entry.Target), entry.sends()
	return spoken != "" && (sent == "" || sent == spoken)
}

// Port is a port of the client Service.
type Port struct {
	Name           string
	Number, Target int
	AppProtocol    string
	// NodePort is the number of the node port within the history, up to [MaxNodePort]. It is 0 for none.
	NodePort int
}

// Publication is the Ingress or route of a port. The zero value means that the port has none.
type Publication struct {
	Host, Kind string
	// Termination is the value of the Ingress annotation route.openshift.io/termination.
	Termination string
}

// Entry is an entry of expose.ports, or a path that clients take through the deployed objects.
type Entry struct {
	Port
	Publication
}

// sends returns the protocol that arrives at the target. It is empty if the client chooses the protocol.
func (e Entry) sends() string {
	switch {
	case e.Kind == TLSRoute, e.Termination == Passthrough, e.Termination == Reencrypt:
		return HTTPS
	case e.Termination == Edge, e.Host != "" && e.AppProtocol == "":
		return HTTP
	}
	return e.AppProtocol
}

// address names what a client connects to.
func (e Entry) address() string {
	if e.Host != "" {
		return "the host " + e.Host
	}
	return fmt.Sprint("the Service's port ", e.Number)
}

// Door is the front door that the user asks for: the entries of expose.ports, and the listeners that a history edits.
type Door struct {
	Entries   []Entry
	Listeners []Listener
}

// FirstPort is the port of the Service and of the listener at the installation.
const FirstPort = 8080

// FirstDoor returns the front door with which an exposed service is installed.
func (s Shape) FirstDoor() Door {
	entry := Entry{Port: Port{Name: "web", Number: FirstPort, Target: FirstPort}}
	if s.NodePorts {
		entry.NodePort = 1
	}
	switch {
	case s.Ingress:
		entry.Publication = Publication{Host: "web.example.com", Kind: Ingress}
	case s.Route:
		entry.Publication = Publication{Host: "web.example.com", Kind: HTTPRoute}
	}
	return Door{[]Entry{entry}, []Listener{{"web", FirstPort, HTTP}}}
}
