// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// managementPorts are the default ports of SSH, XML management, REST management and the web interface. Commands need
// not name these ports to open them.
var managementPorts = []int32{22, 5550, 5554, 9090}

// maxWellKnownPort is the highest port that a protocol such as FTP has by default.
const maxWellKnownPort = 1023

// portSearch finds signs that a target port of spec.expose is open although no known listener has it. Commands may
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
	// hiddenCommands is true if the gateway runs commands, or creates objects, that no input shows.
	hiddenCommands bool
	// unreadPackages has the domain and the name of each package whose objects the linter has not read.
	unreadPackages map[[2]string]bool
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

// NotePorts records the ports of a statement. The caller leaves out statements that run another file of dpApp.config.
func (d *Domain) NotePorts(s command.Statement) {
	if !d.listeners.IsInDisabledObject() { // A saved file has the default ports of many disabled objects.
		d.ports.add(d.domain, s)
	}
}

func (p *portSearch) add(domain string, s command.Statement) {
	switch {
	case len(p.targets) == 0:
	case s.Word(0) == "import-package" && len(p.unreadPackages) < importpackage.MaxCount:
		p.unreadPackages[[2]string{domain, s.Word(1)}] = true
	case s.Is("source-http"), s.Is("source-https"):
		p.addHandler(handlerName{domain, objectName{s.Word(0), s.Word(1)}}, s)
	case !s.Disabled():
		for _, port := range p.namedBy(s) {
			p.opened[port] = true
		}
		p.otherProtocols = p.otherProtocols || strings.HasPrefix(s.Word(0), "source-") || s.Word(0) == "httpserv"
		p.hiddenCommands = p.hiddenCommands || runsHiddenCommands(s)
	}
}

func (p *portSearch) addHandler(name handlerName, s command.Statement) {
	handler, exists := p.handlers[name]
	if !exists && s.Value("port") == "" {
		handler.ports = []string{listener.DefaultPort(name.class)}
	}
	for _, port := range p.namedBy(s) {
		if !slices.Contains(handler.ports, port) {
			handler.ports = append(handler.ports, port)
		}
	}
	if s.Value("admin-state") != "" {
		handler.disabled = s.Disabled()
	}
	p.handlers[name] = handler
}

// namedBy returns the target ports among the arguments of a statement, except for those of back ends.
func (p *portSearch) namedBy(s command.Statement) []string {
	var ports []string
	for _, c := range s.Commands {
		for _, word := range c.Words[1:] {
			if p.targets[word.Text] && !strings.HasPrefix(c.Word(0), "remote-") {
				ports = append(ports, word.Text)
			}
		}
	}
	return ports
}

// runsHiddenCommands reports whether a statement includes or imports a configuration.
func runsHiddenCommands(s command.Statement) bool {
	if url := command.IncludedURL(s); url != "" {
		return path.Base(url) != filetree.UsersFile
	}
	if s.IsObject {
		return s.Value("config-mode") == "import"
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
	return p.opened[name] || p.hasUnknownObjects() || (p.otherProtocols && port <= maxWellKnownPort)
}

func (p *portSearch) hasUnknownObjects() bool {
	return p.hiddenCommands || len(p.unreadPackages) > 0
}

// Ports is what the inputs prove about the ports of a gateway.
type Ports struct {
	// Open are the ports with a listener. Unless IsComplete is true, the gateway may have more.
	Open       []int32 `json:"open,omitempty"`
	IsComplete bool    `json:"isComplete,omitempty"`
	// Classes has source-http or source-https for each of these ports that such a handler opens.
	Classes map[int32]string `json:"classes,omitempty"`
	// Unserved are the target ports of spec.expose on which nothing listens.
	Unserved []int32 `json:"unserved,omitempty"`
}

// maxOpenPorts limits [Ports.Open], which the operator stores.
const maxOpenPorts = 256

// CheckPorts runs after all domains, because the domains share the gateway's ports. builtIn are the ports that the
// spec opens without commands.
func (l *Linter) CheckPorts(builtIn []int32) Ports {
	listeners := l.listeners.All()
	l.ports.hiddenCommands = l.ports.hiddenCommands || l.listeners.MayGrow()
	l.checkClashes(listeners)
	ofSidecars := expose.SidecarPorts(l.Spec)
	open := slices.Concat(managementPorts, builtIn, ofSidecars)
	classes := map[int32]string{}
	for _, one := range listeners {
		l.checkAddress(one)
		if slices.Contains(ofSidecars, int32(one.Port)) {
			l.Report.Warnf(one.At, finding.DuplicatePort,
				"%q of domain %s and a sidecar of spec.extraInitContainers both use port %d: change one",
				one.Title(), one.Domain, one.Port)
		}
		open = append(open, int32(one.Port))
		if strings.HasPrefix(one.Command, "source-http") && len(open) <= maxOpenPorts {
			classes[int32(one.Port)] = one.Command
		}
	}
	slices.Sort(open)
	open = slices.Compact(open)
	ports := Ports{Open: slices.Clone(open[:min(len(open), maxOpenPorts)]), Classes: classes}
	mayRunServer := len(l.Spec.ExtraExe)+len(l.Spec.InitCmds) > 0
	hasAllCommands := !l.HasOtherSources() && !l.lacksCommands()
	if l.listeners.IsComplete(listeners) && hasAllCommands && !mayRunServer {
		ports.Unserved = l.checkExposedPorts(open)
		ports.IsComplete = len(open) <= maxOpenPorts && !l.ports.hasUnknownObjects()
	} else {
		l.doubtExposedPorts(open)
	}
	return ports
}

// doubtExposedPorts records each target port of spec.expose that only something unknown can open.
func (l *Linter) doubtExposedPorts(open []int32) {
	for _, port := range expose.TargetPorts(l.Spec) {
		if !slices.Contains(open, port) {
			l.gaps.add(finding.Doubt("", strconv.Itoa(int(port))), finding.UnservedPort)
		}
	}
}

// checkExposedPorts warns of each target port of spec.expose on which nothing listens, and returns these ports.
func (l *Linter) checkExposedPorts(open []int32) (unserved []int32) {
	for _, port := range expose.TargetPorts(l.Spec) {
		if !slices.Contains(open, port) && !l.ports.mayListen(port) {
			unserved = append(unserved, port)
			l.mistakef(finding.Finding{
				Rule: finding.UnservedPort, Place: l.Service.WithField("spec.expose"), Certain: true,
				Subject: finding.Subject{Name: strconv.Itoa(int(port))},
			}, "spec.expose sends clients to port %d, but no command opens that port: "+
				"add a handler with this port, or correct targetPort", port)
		}
	}
	return unserved
}

// lacksCommands reports whether a ConfigMap with commands is absent or invalid.
func (l *Linter) lacksCommands() bool {
	for _, domain := range l.Spec.Domains {
		if l.Files.Unknown[filetree.Config.Path(domain.Name, "")] {
			return true
		}
	}
	return false
}
