// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// peeringName identifies a gateway peering or a peering group.
type peeringName struct{ domain, name string }

// peeringSettings are the settings that decide whether a peering has one primary with replicas. An empty value is the
// firmware's default.
type peeringSettings struct{ adminState, enablePeerGroup, primaryCount, group string }

// peerings collects the user's gateway peerings. The zero value is ready.
type peerings struct {
	byName map[peeringName]peeringSettings
	// modes has the mode of each peering group.
	modes map[peeringName]string
	// openGroup is the name of the peering group whose settings follow, or "".
	openGroup string
}

// addStatement reads the next statement of a domain. A later statement changes only the settings that it names.
func (p *peerings) addStatement(domain string, s command.Statement) {
	switch {
	case s.Is("gateway-peering"):
		p.set(peeringName{domain, s.Word(1)}, peeringSettings{
			s.Value("admin-state"), s.Value("enable-peer-group"), s.Value("primary-count"), s.Value("peer-group"),
		})
	case s.Word(0) == "no" && s.Word(1) == "gateway-peering":
		delete(p.byName, peeringName{domain, s.Word(2)})
	case s.Word(0) == "gateway-peering-group": // Its settings are statements of their own.
		p.openGroup = s.Word(1)
	case s.Word(0) == "mode" && p.openGroup != "":
		p.setMode(peeringName{domain, p.openGroup}, s.Word(1))
	case command.IsBoundary(s.Command):
		p.openGroup = ""
	}
}

func (p *peerings) addObject(domain string, o *objectexport.Element) {
	switch name := (peeringName{domain, o.Name()}); o.Tag {
	case "GatewayPeering":
		p.set(name, peeringSettings{
			o.Value("mAdminState"), o.Value("EnablePeerGroup"), o.Value("PrimaryCount"), o.Value("PeerGroup"),
		})
	case "GatewayPeeringGroup":
		p.setMode(name, o.Value("Mode"))
	}
}

func (p *peerings) set(name peeringName, s peeringSettings) {
	if p.byName == nil {
		p.byName = map[peeringName]peeringSettings{}
	}
	old := p.byName[name]
	p.byName[name] = peeringSettings{
		cmp.Or(s.adminState, old.adminState), cmp.Or(s.enablePeerGroup, old.enablePeerGroup),
		cmp.Or(s.primaryCount, old.primaryCount), cmp.Or(s.group, old.group),
	}
}

func (p *peerings) setMode(group peeringName, mode string) {
	if p.modes == nil {
		p.modes = map[peeringName]string{}
	}
	p.modes[group] = mode
}

// HasReplicatedPeering reports whether the user's commands leave an enabled peering that has a peer group and is not in
// cluster mode. Call it after all domains are finished.
func (l *Linter) HasReplicatedPeering() bool {
	for name, s := range l.peerings.byName {
		isCluster := cmp.Or(s.primaryCount, "1") != "1"
		if mode, hasGroup := l.peerings.modes[peeringName{name.domain, s.group}]; hasGroup {
			isCluster = mode == "cluster"
		}
		if s.adminState != "disabled" && s.enablePeerGroup != "off" && !isCluster {
			return true
		}
	}
	return false
}
