// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/expose"
)

// managementPorts are the default ports of SSH, XML management, REST management and the web interface. Commands need
// not name these ports to open them.
var managementPorts = []int32{22, 5550, 5554, 9090}

// maxWellKnownPort is the highest port that a protocol such as FTP has by default.
const maxWellKnownPort = 1023

// importCommands load objects that the operator cannot see.
var importCommands = []string{"import-package", "import-execute", "include-config"}

// portSearch finds the target ports of spec.expose that no command opens. There is no full grammar, so every argument
// that equals a port counts as a listener. The search can therefore miss a mistake, but it rarely invents one.
type portSearch struct {
	// targets has the target ports as they appear in commands.
	targets map[string]bool
	// opened has the target ports that commands outside of HTTP and HTTPS handlers name.
	opened map[string]bool
	// handlers has the HTTP and HTTPS handlers. A later command may disable or enable a handler.
	handlers map[handlerName]handlerPorts
	// otherProtocols is true if the commands have another kind of listener, whose default port is unknown.
	otherProtocols bool
	// hiddenCommands is true if the gateway runs commands that no input shows.
	hiddenCommands bool
	// apiConnect counts the API Connect gateway services that are not disabled. API Connect adds listeners at run time.
	apiConnect int
	// inAPIConnect is true while the commands are settings of such a service.
	inAPIConnect bool
}

type handlerName struct {
	domain string
	objectName
}

type handlerPorts struct {
	ports    []string
	disabled bool
}

func newPortSearch(targets []int32) *portSearch {
	p := &portSearch{targets: map[string]bool{}, opened: map[string]bool{}, handlers: map[handlerName]handlerPorts{}}
	for _, port := range targets {
		p.targets[strconv.Itoa(int(port))] = true
	}
	return p
}

// add records a statement of a domain. The caller leaves out statements that run another file of dpApp.config.
func (p *portSearch) add(domain string, s statement) {
	switch {
	case len(p.targets) == 0:
	case s.object && defaultPorts[s.Word(0)] != "":
		p.addHandler(handlerName{domain, objectName{s.Word(0), s.Word(1)}}, s)
	case !s.disabled():
		for _, port := range p.namedBy(s) {
			p.opened[port] = true
		}
		p.otherProtocols = p.otherProtocols || strings.HasPrefix(s.Word(0), "source-") || s.Word(0) == "httpserv"
		p.hiddenCommands = p.hiddenCommands || runsHiddenCommands(s)
		p.followAPIConnect(s.Command)
	}
}

func (p *portSearch) addHandler(name handlerName, s statement) {
	handler, exists := p.handlers[name]
	if !exists && s.value("port") == "" {
		handler.ports = []string{defaultPorts[name.class]}
	}
	for _, port := range p.namedBy(s) {
		if !slices.Contains(handler.ports, port) {
			handler.ports = append(handler.ports, port)
		}
	}
	if s.value("admin-state") != "" {
		handler.disabled = s.disabled()
	}
	p.handlers[name] = handler
}

// namedBy returns the target ports among the arguments of a statement, except for those of back ends.
func (p *portSearch) namedBy(s statement) []string {
	var ports []string
	for _, c := range s.commands {
		for _, word := range c.Words[1:] {
			if p.targets[word.Text] && !strings.HasPrefix(c.Word(0), "remote-") {
				ports = append(ports, word.Text)
			}
		}
	}
	return ports
}

// followAPIConnect counts the objects apic-gw-service, whose settings arrive as single commands.
func (p *portSearch) followAPIConnect(c Command) {
	switch {
	case c.Word(0) == "apic-gw-service":
		p.apiConnect, p.inAPIConnect = p.apiConnect+1, true
	case p.inAPIConnect && c.Word(0) == "admin-state" && c.Word(1) == "disabled":
		p.apiConnect, p.inAPIConnect = p.apiConnect-1, false
	case isBoundary(c):
		p.inAPIConnect = false
	}
}

// runsHiddenCommands reports whether a statement includes or imports a configuration.
func runsHiddenCommands(s statement) bool {
	if url := includedURL(s); url != "" {
		return path.Base(url) != usersFile
	}
	if s.object {
		return s.value("config-mode") == "import"
	}
	return slices.Contains(importCommands, s.Word(0))
}

// mayListen reports whether the commands may open a target port.
func (p *portSearch) mayListen(port int32) bool {
	name := strconv.Itoa(int(port))
	for _, handler := range p.handlers {
		if !handler.disabled && slices.Contains(handler.ports, name) {
			return true
		}
	}
	return p.opened[name] || p.hiddenCommands || p.apiConnect > 0 || (p.otherProtocols && port <= maxWellKnownPort)
}

// checkExposedPorts warns of each target port of spec.expose on which nothing listens. It runs after all domains.
func (a *assembler) checkExposedPorts() {
	if a.mayHaveOtherSources() || len(a.Spec.ExtraExe) > 0 || a.lacksCommands() {
		return
	}
	builtIn := a.builtInPorts()
	for _, port := range expose.TargetPorts(a.Spec) {
		if !slices.Contains(builtIn, port) && !a.ports.mayListen(port) {
			a.warnf(a.service, RuleUnservedPort, "spec.expose sends clients to port %d, but no command opens that "+
				"port: add a handler with this port, or correct targetPort", port)
		}
	}
}

// lacksCommands reports whether a ConfigMap with commands is absent or invalid.
func (a *assembler) lacksCommands() bool {
	for _, domain := range a.Spec.Domains {
		if a.unknown[configArea.path(domain.Name, "")] {
			return true
		}
	}
	return false
}

// builtInPorts returns the ports on which a pod may listen although the user's commands do not name them.
func (a *assembler) builtInPorts() []int32 {
	ports := append(slices.Clone(managementPorts), a.healthPort())
	if exporter := deref(deref(a.Spec.SNMP).Exporter); exporter.Enabled {
		ports = append(ports, cmp.Or(deref(exporter.Port), a.Settings.Defaults.SNMP.ExporterPort))
	}
	for _, peering := range a.Spec.Peering {
		port, monitorPort := peering.Ports()
		ports = append(ports, port, monitorPort)
	}
	return ports
}
