// SPDX-License-Identifier: Apache-2.0

package listener

import "cmp"

// Clash is a listener that cannot open its port, because an earlier listener has the port.
type Clash struct{ Earlier, Later Listener }

// Clashes returns at most one clash for each listener.
func Clashes(listeners []Listener) []Clash {
	var clashes []Clash
	taken := map[endpoint]*Listener{} // An empty address stands for the first listener of a port.
	for i := range listeners {
		l := &listeners[i]
		if l.Use == Outgoing || l.Use == ForSNMP {
			continue
		}
		own, first := endpoint{l.Address, l.Port}, endpoint{"", l.Port}
		rival := cmp.Or(taken[own], taken[endpoint{AnyAddress, l.Port}])
		if l.Address == AnyAddress {
			rival = taken[first]
		}
		if rival != nil && !mayShare(*rival, *l) && !mayShare(*l, *rival) {
			clashes = append(clashes, Clash{*rival, *l})
		}
		taken[own], taken[first] = cmp.Or(taken[own], l), cmp.Or(taken[first], l)
	}
	return clashes
}

// mayShare reports whether two objects may describe the same socket. API Connect creates a handler for the port of its
// service, and the rules of web service proxies can differ in their paths.
func mayShare(a, b Listener) bool {
	apiConnect := a.Class == ClassAPIConnect && b.Command == "source-https"
	proxies := a.Class == classEndpointRewrite && b.Class == classEndpointRewrite
	return a.Domain == b.Domain && (apiConnect || proxies)
}
