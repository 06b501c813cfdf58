// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
)

const (
	// enter returns to the global configuration mode from any other.
	enter = "top; configure terminal;\n"
	// The gateway creates these folders in local: as it reads its start-up files. await-domains.sh waits for them.
	loadingFolder = "datapower-operator-loading"
	loadedFolder  = "datapower-operator-loaded"
	// healthCheckName is the name of the objects in health-check.cfg.
	healthCheckName = "datapower-operator-health-check"
)

// IsHealthObject reports whether a name is that of an object of the operator's health service. These objects may be
// down on a working gateway, because IBM's health check then answers the probes.
func IsHealthObject(name string) bool { return strings.HasPrefix(name, healthCheckName) }

// ifAvailable guards commands as the gateway does in the files that it saves.
func ifAvailable(class, commands string) string {
	return "\n%if% available " + command.Quote(class) + commands + "%endif%\n"
}

func execFile(name string) string { return "exec " + command.Quote("config:///"+name) + "\n" }

// addStartup adds the sections of a domain's start-up file.
func (a *assembler) addStartup(domain v1beta3.Domain, sources []*source) {
	if a.stopped() {
		return
	}
	folder := "startup/" + domain.Name + "/"
	if domain.Name != command.DefaultDomain {
		a.addPublic(filetree.Config.Path(domain.Name, "")+"/", "")
	}
	passphrase := a.passphraseCommands(domain, sources)
	signals := a.Settings.HealthCheckListener && !a.unsignalled[domain.Name]
	first := passphrase + a.addPeerings(domain.Name)
	if signals {
		first = "mkdir local:///" + loadingFolder + "\n" + first
	}
	if first != "" {
		a.addSecret(folder+"1-first.cfg", enter+first)
	}

	spec := enter
	if a.mayHaveSavedCommands(domain.Name) {
		spec += passphrase // they may have set another
	}
	if domain.Name == command.DefaultDomain {
		spec += execFile(filetree.UsersFile) + a.gatewayCommands(sources) + a.addHealthCheck() + a.domainCommands()
	}
	spec += a.aliasCommands(domain)
	a.addSecret(folder+"2-spec.cfg", spec)

	if files := a.link(domain, sources, first+spec); len(files) > 0 {
		file := archive.File{Path: folder + "3-files.cfg", Data: files}
		a.put(filetree.Entry{File: file, From: a.service, Domain: domain.Name})
	}

	last := enter
	if domain.Name == command.DefaultDomain && len(sources) > 0 {
		last += execFile(filetree.UsersFile) // also overrides files that only the gateway reads
	}
	if domain.Name == command.DefaultDomain && a.Has(filetree.Config.Path(command.DefaultDomain, groupUsersFile)) {
		last += execFile(groupUsersFile)
	}
	if signals {
		last += "mkdir local:///" + loadedFolder + "\n"
	}
	a.addPublic(folder+"4-last.cfg", last)
}

// mayHaveSavedCommands reports whether a volume or a custom image may bring a start-up file for the domain.
func (a *assembler) mayHaveSavedCommands(domain string) bool {
	for _, folder := range persistentFolders(a.Spec.Storage) {
		if within(filetree.Config.Path(domain, ""), folder) {
			return true
		}
	}
	return a.Spec.Image != ""
}

// gatewayCommands returns the settings of the whole gateway. sources are the files of the default domain.
func (a *assembler) gatewayCommands(sources []*source) string {
	var commands string
	if method := deref(a.Spec.RBM).PasswordHashAlgorithm; method != "" {
		algorithm := a.plain("spec.rbm.passwordHashAlgorithm", method) + "crypt"
		commands += ifAvailable("rbm", command.Block("rbm", "password-hash-algorithm "+algorithm))
	}
	if a.Spec.CryptoMode != "" {
		commands += command.Block("crypto", "crypto-mode-set "+a.plain("spec.cryptoMode", a.Spec.CryptoMode))
	}
	if port := a.snmpPort(); port != 0 {
		agent := a.Settings.SNMPAgent
		clients := a.snmpClients(sources)
		commands += ifAvailable("snmp", command.Block("snmp", "admin-state enabled", "version 2c", "ip-address 0.0.0.0",
			fmt.Sprint("port ", port),
			fmt.Sprintf(`community %s "default" "read-only" %s`,
				a.quoted("snmpAgent.community", agent.Community), a.quoted("snmpAgent.allowedHosts", clients))))
	}
	if len(a.Spec.Peering) > 0 {
		commands += command.Block("rest-mgmt", "admin-state enabled",
			fmt.Sprint("local-address 0.0.0.0 ", v1beta2.DefaultRestManagementPort))
	}
	return commands
}

// snmpPort is 0 without SNMP. As in the chart, an empty spec.snmp counts as absent.
func (a *assembler) snmpPort() int32 {
	snmp := deref(a.Spec.SNMP)
	if snmp == (v1beta3.SNMP{}) {
		return 0
	}
	return cmp.Or(deref(deref(snmp.Config).Port), a.Settings.Defaults.SNMP.Port)
}

func (a *assembler) healthPort() int32 {
	return cmp.Or(deref(deref(deref(a.Spec.HealthCheck).Probe).Port), a.Settings.Defaults.HealthCheck.Port)
}

// logPriorities has the log levels of spec.healthCheck for which the gateway has other names.
var logPriorities = map[string]string{"dpanic": "critic", "panic": "alert", "fatal": "emerg"}

// addHealthCheck adds the script of the listener for the probes and returns its commands.
func (a *assembler) addHealthCheck() string {
	if !a.Settings.HealthCheckListener {
		return ""
	}
	a.addPublic("local/datapower-operator/health-check.js", healthCheckScript)
	level := cmp.Or(deref(a.Spec.HealthCheck).LogLevel, a.Settings.Defaults.HealthCheck.LogLevel)
	priority := a.plain("spec.healthCheck.logLevel", cmp.Or(logPriorities[level], level))
	return "\n" + strings.NewReplacer("@PORT@", fmt.Sprint(a.healthPort()), "@PRIORITY@", priority).Replace(healthCheckCommands)
}

// domainCommands creates the application domains.
func (a *assembler) domainCommands() string {
	var commands strings.Builder
	for _, domain := range a.Spec.Domains {
		if name := domain.Name; name != command.DefaultDomain {
			commands.WriteString(command.Block("domain "+command.Quote(name), `base-dir "local:"`,
				"base-dir "+command.Quote(name+":"), "config-file "+command.Quote(filetree.StartupName(name)),
				`visible-domain "default"`))
		}
	}
	return commands.String()
}
