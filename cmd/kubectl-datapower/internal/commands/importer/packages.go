// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// kinds has the command of each class that [adapter.inspect] knows.
var kinds = map[string]string{
	"EthernetInterface": "ethernet", "VLANInterface": "vlan", "VLANSubInterface": "vlan-sub-interface",
	"LinkAggregation": "link-aggregation", "NetworkSettings": "network", "NTPService": "ntp-service",
	"ZHybridTargetControlService": "sysplex-distributor-tcs", "IPMIUser": "ipmi-user",
	"IPMILanChannel": "ipmi-lan-channel", "RaidVolume": "raid-volume", "User": "user",
	"RBMSettings": "rbm", "DNSNameService": "dns",
	"GatewayPeering": "gateway-peering", "IncludeConfig": "include-config",
}

// properties has the property of each setting that [adapter.inspect] reads.
var properties = map[string]string{
	"admin-state": "mAdminState", "access-level": "AccessLevel", "group": "GroupName", "domain": "Domain",
	"snmp-cred": "SnmpCreds", "snmp-cred-hashed": "HashedSnmpCreds", "au-method": "AUMethod",
	"name-server": "NameServers", "peer": "Peers", "config-url": "URL",
}

// packager turns the exports of one domain into packages among its files.
//
// A package has the XML format and only objects. Its files become ordinary files of the domain, so they are checked
// for credentials and split over ConfigMaps like all others, and users can edit both.
type packager struct {
	*adapter
	files     map[string][]byte
	listeners *listener.Listeners
	pollers   pollers
	// inCommands has the names that the domain's commands may define.
	inCommands map[string]bool
	// loaded has the objects of the packages so far, by their title.
	loaded   map[string]*objectexport.Element
	packages []importpackage.Package
}

// addPackages adds the exports to the files of the domain, and returns their packages in the order of loading.
func (im *importer) addPackages(a *adapter, domain backup.Domain) ([]importpackage.Package, error) {
	p := packager{
		adapter: a, files: domain.Files, listeners: &im.listeners, pollers: im.pollers,
		inCommands: map[string]bool{}, loaded: map[string]*objectexport.Element{},
	}
	p.loadExisting()
	if len(domain.Exports) == 0 {
		return nil, nil
	}
	for _, c := range a.Commands {
		p.inCommands[c.Word(1)] = true
		p.inCommands[c.Word(2)] = p.inCommands[c.Word(2)] || c.Word(0) == "logging"
	}
	settings, err := im.choosePolicy(domain.Exports)
	if err != nil {
		return nil, err
	}
	if settings.Policy != "" {
		a.notes.Add(notePolicy, settings.Policy)
	}
	// A policy must exist before the import that uses it, so policies get packages of their own.
	for _, e := range domain.Exports {
		p.add(e, "-policies", isPolicy, importpackage.Package{})
	}
	for _, e := range domain.Exports {
		p.add(e, "", func(o *objectexport.Element) bool { return !isPolicy(o) }, settings)
	}
	return p.packages, nil
}

// loadExisting records the objects of the packages that the domain's own commands import.
func (p *packager) loadExisting() {
	var packages importpackage.Packages
	for _, c := range p.Commands {
		existing, executed := packages.Read(c)
		if !executed {
			continue
		}
		document, err := importpackage.ParseExport(p.files[existing.Path])
		if err != nil {
			p.notes.Add(noteOtherPackage, existing.Name)
			continue
		}
		for _, o := range document.Objects() {
			p.record(o)
		}
	}
}

// add makes a package of the selected objects, unless there are none. made has the settings of the package.
func (p *packager) add(
	from backup.Export, suffix string, selected func(*objectexport.Element) bool, made importpackage.Package,
) {
	document, name := from.Clone(), from.Name
	var kept []*objectexport.Element
	for _, o := range document.Objects() {
		if selected(o) && p.keeps(o) {
			kept = append(kept, o)
			p.load(o, from.Origin)
		} else {
			document.Replace(o, "")
		}
	}
	if len(kept) == 0 {
		return
	}
	for _, o := range kept {
		p.noteMissing(o)
	}
	for _, file := range document.Files() {
		document.Replace(file, "")
	}
	document.SetDomain(p.domain)
	const maxName = 100 // A gateway allows 128 characters.
	name = cmp.Or(export.Name(name[:min(len(name), maxName)]), "export") + suffix
	for i := 0; made.Name == "" || p.files[made.Path] != nil; i++ {
		made.Name = export.Numbered(name, i)
		made.Path = path.Join(importpackage.Folder, made.Name+".xml")
	}
	p.files[made.Path], p.packages = document.Bytes(), append(p.packages, made)
	p.notes.Add(notePackage, "local:///"+made.Path)
}

// keeps applies the rules for commands to an object of an export.
func (p *packager) keeps(o *objectexport.Element) bool {
	if o.Tag == "Domain" {
		if !slices.Contains(p.domains, o.Name()) && o.Name() != backup.Default {
			p.notes.Add(noteDomain, o.Name())
		} else if o.Name() != backup.Default {
			p.notes.Add(noteDomainObject, o.Name())
		}
		return false
	}
	return p.inspect(object{kind: kinds[o.Tag], name: o.Name(), setting: func(name string) string {
		if property := o.Child(properties[name]); property != nil && len(property.Children) > 0 {
			return property.Tag // Only the presence of a compound value matters.
		}
		return o.Value(properties[name])
	}}) == ""
}

// load records an object, and notes that it replaces another.
func (p *packager) load(o *objectexport.Element, input string) {
	earlier := p.loaded[o.Title()]
	if (earlier == nil && p.inCommands[o.Name()]) || (earlier != nil && !sameProperties(earlier, o)) {
		p.notes.Add(noteReplaced, o.Title()+": from "+input)
	}
	p.record(o)
}

func (p *packager) record(o *objectexport.Element) {
	p.loaded[o.Title()] = o
	p.listeners.AddObject(p.domain, o)
	p.pollers.addObject(p.domain, o)
}

func sameProperties(a, b *objectexport.Element) bool {
	return a.Tag == b.Tag && a.Text == b.Text && slices.EqualFunc(a.Children, b.Children, sameProperties)
}

// noteMissing notes the files and objects that an enabled object needs and the inputs lack.
func (p *packager) noteMissing(o *objectexport.Element) {
	if o.Disabled() {
		return
	}
	for _, url := range filetree.FilesOf(o) {
		name := command.LocalPath(url)
		isKey := command.IsKeyClass(o.Tag) || command.HasKeyExtension(name) // A Secret supplies keys.
		if _, exists := p.files[name]; name != "" && !exists && !isKey {
			p.notes.Add(noteFiles, url)
		}
	}
	for _, r := range importpackage.References(o) {
		isInSpec := r.Class == "PasswordAlias" // The import adds each alias that an object uses.
		if p.loaded[r.Title()] == nil && !p.inCommands[r.Name] && !isInSpec {
			p.notes.Add(noteObjects, r.Title())
		}
	}
}

// leftOutError says why a package cannot be among the files of its domain.
func leftOutError(p importpackage.Package) error {
	return fmt.Errorf("the objects of the export %s exceed the 1 MiB of a ConfigMap even when they are compressed: "+
		"export fewer objects at a time, or import a backup", p.Name)
}
