// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"net/netip"
	"regexp"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/export"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
)

// podAlias matches the host aliases that a gateway in a pod has by itself.
var podAlias = regexp.MustCompile(`^(eth0_ipv[46]_\d+|localhost)$`)

// noteListeners runs after all domains, because the domains share the gateway's ports and host aliases.
func (im *importer) noteListeners() {
	notes := map[string]export.Notes{}
	for _, domain := range im.report.Domains {
		notes[domain.Name] = domain.Notes
	}
	listeners := im.listeners.All()
	for i, l := range listeners {
		noteListener(notes[l.Domain], l)
		if !isLoopback(l.Address) {
			listeners[i].Address = listener.AnyAddress // as after the user has followed the report
		}
	}
	for _, c := range listener.Clashes(listeners) {
		notes[c.Later.Domain].Add(noteClash, fmt.Sprintf("%s, and %s of domain %s: %d",
			c.Later.Title(), c.Earlier.Title(), c.Earlier.Domain, c.Later.Port))
	}
}

func noteListener(notes export.Notes, l listener.Listener) {
	const firstUnprivileged = 1024
	if l.Address != listener.AnyAddress && !isLoopback(l.Address) && !podAlias.MatchString(l.Address) {
		place := l.Title() + ": " + l.Address
		if l.Alias != "" {
			place += " (host-alias " + l.Alias + ")"
		}
		switch l.Use {
		case listener.Outgoing:
			notes.Add(noteSource, place)
		case listener.ForPeers: // A peering cannot listen on 0.0.0.0.
			notes.Add(notePeering, l.Title())
		default:
			notes.Add(noteAddress, place)
		}
	}
	port := fmt.Sprintf("%s: %d", l.Title(), l.Port)
	if l.Use == listener.ForClients && !isLoopback(l.Address) {
		notes.Add(notePorts, port)
	}
	if l.Port > 0 && l.Port < firstUnprivileged {
		notes.Add(noteLowPort, port)
	}
}

func isLoopback(address string) bool {
	parsed, _ := netip.ParseAddr(address)
	return parsed.IsLoopback() || address == "localhost"
}
