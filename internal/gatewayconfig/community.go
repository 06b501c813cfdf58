// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"regexp"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// exportedCommunity matches a community of SNMPSettings in an export of objects.
var exportedCommunity = regexp.MustCompile(`<Policies>\s*<Community[\s>]`)

// snmpClients returns the addresses that may use the operator's community. It is open only if nothing else can be the
// purpose of the agent: the spec names no exporter, and the user has no community for other pollers.
func (a *assembler) snmpClients(sources []*source) string {
	switch {
	case a.Settings.SNMPAgent.AllowedHosts != "":
		return a.Settings.SNMPAgent.AllowedHosts
	case deref(a.Spec.SNMP).Exporter != nil, a.definesCommunity(sources):
		return "127.0.0.1/32"
	}
	return "0.0.0.0/0"
}

// definesCommunity reports whether the files of the default domain define a community, also in the files of local: that
// they execute or import.
func (a *assembler) definesCommunity(sources []*source) bool {
	var texts []string
	for _, file := range sources {
		texts = append(texts, file.text)
	}
	seen := map[string]bool{}
	for ; len(texts) > 0 && !a.stopped(); texts = texts[1:] {
		for c := range command.All(texts[0]) {
			verb := c.Word(0)
			name := command.LocalPath(c.Word(1))
			if verb == "community" {
				return true
			}
			isRead := verb == "exec" || verb == "config-url" || verb == "source-url"
			if !isRead || name == "" || seen[name] {
				continue
			}
			seen[name] = true
			file := a.Entries[filetree.Local.Path(command.DefaultDomain, name)]
			text, _ := textfile.Decode(file.Data) // The text of a missing or binary file is empty.
			if verb != "source-url" {
				texts = append(texts, text)
			} else if exportedCommunity.MatchString(text) {
				return true
			}
		}
	}
	return false
}
