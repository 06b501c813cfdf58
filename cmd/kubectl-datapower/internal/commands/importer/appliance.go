// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
)

const (
	notImported   = "# NOT IMPORTED: "
	administrator = "admin"
)

// applianceOnly are objects that the firmware's schema excludes for containers, their former names, and those of hardware.
var applianceOnly = []string{
	"ethernet", "interface", "vlan", "vlan-sub-interface", "link-aggregation", "network", "ntp-service", "sysplex-distributor-tcs",
	"ipmi-user", "ipmi-lan-channel", "raid-volume",
}

// adapter fits the configuration of one domain to a container.
type adapter struct {
	*script.Script
	domain string
	// domains are all that are imported.
	domains      []string
	localScripts []string
	notes        export.Notes
	users        []v1beta3.User
}

// object is a configuration object in the terms of commands, also if it comes from an export.
type object struct {
	kind, name string
	setting    func(name string) string
	// customised is true for a domain object with settings that spec.domains lacks.
	customised bool
}

func (o object) title() string  { return strings.TrimSpace(o.kind + " " + o.name) }
func (o object) disabled() bool { return o.setting("admin-state") == "disabled" }

// adapt comments out what a container lacks or the DataPowerService describes, and notes what a person has to check.
func adapt(name string, domain backup.Domain, domains []string) *adapter {
	a := &adapter{
		Script: script.Parse(domain.Commands), domain: name, domains: domains,
		localScripts: domain.LocalScripts, notes: export.Notes{},
	}
	for i := 0; i < len(a.Commands); i++ {
		if last, reason := a.adaptCommand(i); reason != "" {
			a.commentOut(i, last, reason)
			i = last
		}
	}
	return a
}

// adaptCommand returns why a command is left out together with those up to last, or "".
func (a *adapter) adaptCommand(first int) (last int, reason string) {
	c := a.Commands[first]
	if c.Word(0) == "exec" {
		return first, a.include(c.Word(1))
	}
	if strings.HasPrefix(c.Word(0), "%") || c.Word(0) == "exit" {
		return first, ""
	}
	last, isObject := a.Object(first)
	if !isObject {
		return first, ""
	}
	return last, a.inspect(object{
		kind: c.Word(0), name: c.Word(1), setting: func(name string) string { return a.Setting(first, last, name) },
		customised: c.Word(0) == "domain" && slices.ContainsFunc(a.Commands[first:last], differsFromSpec),
	})
}

// include handles a file that the configuration executes, and that could not be inlined. It returns why the command is
// left out, or "".
func (a *adapter) include(url string) string {
	scheme, name, _ := strings.Cut(url, ":")
	name = strings.TrimLeft(name, "/")
	folder, file, _ := strings.Cut(name, "/")
	startsDomain := a.domain == backup.Default && file == folder+".cfg"
	switch {
	case scheme == "local" && startsDomain && slices.Contains(a.domains, folder) &&
		!slices.Contains(a.localScripts, name):
		return "this file does not exist, and domain " + folder + " executes its own start-up file"
	case scheme != "config":
		return ""
	case strings.HasSuffix(url, "/auto-user.cfg"):
		return "users are in spec.users"
	case startsDomain:
		if !slices.Contains(a.domains, folder) {
			a.notes.Add(noteDomain, folder)
		}
		return "domain " + folder + " executes this file itself"
	}
	a.notes.Add(noteExec, url)
	return ""
}

// inspect notes what a person has to check in an object. It returns why the object is left out, or "".
func (a *adapter) inspect(o object) string {
	switch {
	case o.kind == "include-config" && !o.disabled():
		return a.include(o.setting("config-url"))
	case o.kind == "gateway-peering" && !o.disabled() && o.setting("peer") != "":
		a.notes.Add(notePeering, o.title())
	case a.domain != backup.Default:
	case slices.Contains(applianceOnly, o.kind):
		if !o.disabled() && o.kind != "network" && o.kind != "ntp-service" { // The node replaces these two fully.
			a.notes.Add(noteHardware, o.title())
		}
		return "a container lacks this object"
	case o.kind == "user":
		a.addUser(o)
		return "users are in spec.users"
	case o.kind == "domain":
		return a.inspectDomain(o)
	default:
		a.inspectSettings(o)
	}
	return ""
}

func (a *adapter) addUser(o object) {
	user := v1beta3.User{Name: o.name, AccessLevel: v1beta3.AccessLevel(o.setting("access-level"))}
	if user.AccessLevel == v1beta3.AccessLevelGroupDefined {
		user.Group = o.setting("group")
	}
	if !o.disabled() && o.setting("snmp-cred")+o.setting("snmp-cred-hashed") != "" {
		a.notes.Add(noteSNMP, o.name)
	}
	// A user that was restricted to some domains must not get all.
	if !o.disabled() && o.setting("domain") == "" &&
		(user.AccessLevel == v1beta3.AccessLevelPrivileged || user.Group != "") {
		a.users = append(a.users, user)
	} else if o.name != administrator {
		a.notes.Add(noteUser, o.name)
	}
}

func (a *adapter) inspectDomain(o object) string {
	switch {
	case !slices.Contains(a.domains, o.name):
		a.notes.Add(noteDomain, o.name)
		return "this domain is not part of the import"
	case o.disabled() || o.customised:
		a.notes.Add(noteKept, o.name+": disabled, or with its own visible domains, permissions, auditing or source")
		return ""
	}
	return "domains are in spec.domains"
}

// inspectSettings notes the settings of the whole gateway that get in the way in a cluster.
func (a *adapter) inspectSettings(o object) {
	switch {
	case o.kind == "dns" && o.disabled():
		a.notes.Add(noteDNS, "dns: admin-state disabled")
	case o.kind == "rbm" && cmp.Or(o.setting("au-method"), "local") != "local":
		a.notes.Add(noteLogin, "rbm: au-method "+o.setting("au-method"))
	case o.kind == "dns" && o.setting("name-server") != "":
		a.notes.Add(noteDNS, "dns: name-server")
	}
}

// plainDomain has settings as gateways save them for a new domain. spec.domains cannot change them.
var plainDomain = map[string]string{
	"visible-domain": backup.Default, "config-mode": "local", "config-permissions-mode": "scope-domain",
	"file-permissions": "CopyFrom+CopyTo+Delete+Display+Exec+Subdir", "file-monitoring": "",
}

func differsFromSpec(c command.Command) bool {
	plain, known := plainDomain[c.Word(0)]
	return known && c.Word(1) != plain
}

func (a *adapter) commentOut(first, last int, reason string) {
	var scanner credentials.Scanner
	lines := []string{notImported + reason}
	for line := range strings.SplitSeq(a.Text(first, last), "\n") {
		lines = append(lines, "# "+credentials.Replace(line, scanner.Line(line), ""))
	}
	a.Replace(first, last, strings.Join(lines, "\n")+"\n")
}
