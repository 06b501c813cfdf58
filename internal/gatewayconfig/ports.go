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

// portSearch finds signs that a target port of spec.expose is open although [Listeners] does not have it. Commands may
// be abbreviated or of later firmware, so every argument that equals a port counts. A finding can block a rollout, so
// the search rather misses a mistake than invents one.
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
	// unreadPackages has the domain and the name of each package whose objects the linter has not read.
	unreadPackages map[[2]string]bool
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
	p := &portSearch{
		targets: map[string]bool{}, opened: map[string]bool{}, handlers: map[handlerName]handlerPorts{},
		unreadPackages: map[[2]string]bool{},
	}
	for _, port := range targets {
		p.targets[strconv.Itoa(int(port))] = true
	}
	return p
}

// add records a statement of a domain. The caller leaves out statements that run another file of dpApp.config.
func (p *portSearch) add(domain string, s statement) {
	switch {
	case len(p.targets) == 0:
	case s.Word(0) == "import-package" && len(p.unreadPackages) < maxPackages:
		p.unreadPackages[[2]string{domain, s.Word(1)}] = true
	case s.is("source-http"), s.is("source-https"):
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
		handler.ports = []string{classByCommand[name.class].sockets[0].defaultPort}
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
	return s.Word(0) == "import-package" || s.Word(0) == "include-config"
}

// mayListen reports whether the commands may open a target port.
func (p *portSearch) mayListen(port int32) bool {
	name := strconv.Itoa(int(port))
	for _, handler := range p.handlers {
		if !handler.disabled && slices.Contains(handler.ports, name) {
			return true
		}
	}
	unknownObjects := p.hiddenCommands || len(p.unreadPackages) > 0 || p.apiConnect > 0
	return p.opened[name] || unknownObjects || (p.otherProtocols && port <= maxWellKnownPort)
}

// checkPorts runs after all domains, because the domains share the gateway's ports.
func (a *assembler) checkPorts() {
	listeners := a.listeners.All()
	for _, clash := range Clashes(listeners) {
		if clash.Later.at == a.service { // Point to the object that the user wrote.
			clash.Earlier, clash.Later = clash.Later, clash.Earlier
		}
		a.warnf(clash.Later.at, RuleDuplicatePort,
			"%q of domain %s and %q of domain %s both use port %d: change or disable one",
			clash.Earlier.Title(), clash.Earlier.Domain, clash.Later.Title(), clash.Later.Domain, clash.Later.Port)
	}
	if max(len(a.listeners.objects), len(listeners)) < maxListeners {
		a.checkExposedPorts(listeners)
	}
}

// checkExposedPorts warns of each target port of spec.expose on which nothing listens.
func (a *assembler) checkExposedPorts(listeners []Listener) {
	if a.mayHaveOtherSources() || len(a.Spec.ExtraExe) > 0 || a.lacksCommands() {
		return
	}
	open := a.builtInPorts()
	for _, listener := range listeners {
		open = append(open, int32(listener.Port))
	}
	for _, port := range expose.TargetPorts(a.Spec) {
		if !slices.Contains(open, port) && !a.ports.mayListen(port) {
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
