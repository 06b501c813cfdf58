// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
)

// noteListeners runs after all domains, because the domains share the gateway's ports and host aliases.
func (im *importer) noteListeners() {
	listeners := im.listeners.All()
	for i, l := range listeners {
		noteListener(im.notesOf(l.Domain), l)
		if !l.IsLoopback() {
			listeners[i].Address = listener.AnyAddress // as after the user has followed the report
		}
	}
	for _, c := range listener.Clashes(listeners) {
		im.notesOf(c.Later.Domain).Add(noteClash, fmt.Sprintf("%s, and %s of domain %s: %d",
			c.Later.Title(), c.Earlier.Title(), c.Earlier.Domain, c.Later.Port))
	}
}

func noteListener(notes export.Notes, l listener.Listener) {
	if l.HasForeignAddress() {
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
	if l.Use == listener.ForClients && !l.IsLoopback() {
		notes.Add(notePorts, port)
	}
	if l.HasPrivilegedPort() {
		notes.Add(noteLowPort, port)
	}
}
