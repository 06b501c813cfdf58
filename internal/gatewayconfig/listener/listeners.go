// SPDX-License-Identifier: Apache-2.0

// Package listener finds the addresses and ports that commands and exported objects bind.
package listener

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// AnyAddress stands for all addresses of a gateway.
const AnyAddress = "0.0.0.0"

const maxWordBytes = 255

// maxListeners bounds the memory of [Listeners], which ignores further objects and listeners.
const maxListeners = 20_000

// Listener is an address and a port that an enabled object binds.
type Listener struct {
	// Command and Class are the names of the object's class in commands and in exports. A singleton has no Name.
	Domain, Command, Class, Name string
	// Alias is the host alias through which the object names its Address, or "".
	Address, Alias string
	// Port is 0 if Use is [Outgoing].
	Port int
	Use  PortUse
	// IsCertain is true if the gateway certainly tries to bind the port. It is false for an unused handler, after a
	// conditional command, and before an include.
	IsCertain bool
	// At is where the object is defined, if the caller has given a place.
	At finding.Place
}

// Title returns the command and the name of the listener's object.
func (l Listener) Title() string { return strings.TrimSpace(l.Command + " " + l.Name) }

// Listeners finds the listeners of a whole gateway, because all domains share its ports. The import report, the linter
// and the rollout gate use it. Give it commands and objects in the order in which the gateway loads them, because a
// later definition changes an earlier one. The zero value is ready.
type Listeners struct {
	objects []*binder
	byKey   map[binderKey]*binder
	// open is the object whose settings follow.
	open *binder
	// isInLocation is true within a location of the open configuration sequence, which has an exit of its own.
	isInLocation bool
	// skipped is the number of open conditions since "%if% false".
	skipped    int
	conditions conditions
	// beforeInclude has the number of objects at the last include of each domain.
	beforeInclude map[string]int
}

type binderKey struct{ domain, class, name string }

// binder is an object of a [listenerClass].
type binder struct {
	domain, name string
	class        *listenerClass
	// values has the properties that are set. It is nil for a deleted object.
	values map[string]string
	// listed has the endpoints of a class with a list of them.
	listed []endpoint
	// handlers has the names of a service's handlers.
	handlers []string
	// isConditional is true if a command for the object may not run, or if an unknown command may follow.
	isConditional bool
	at            finding.Place
}

type endpoint struct {
	address string
	port    int
}

// AddCommands reads a file of a domain.
func (l *Listeners) AddCommands(domain, text string) { l.AddCommandsAt(domain, text, finding.Place{}) }

// AddCommandsAt is [Listeners.AddCommands] with a place for the listeners.
func (l *Listeners) AddCommandsAt(domain, text string, at finding.Place) {
	for c := range command.All(text) {
		if object := l.addCommand(domain, c); object != nil {
			object.at = at
		}
	}
	l.EndFile()
}

// EndFile closes the object and the conditions that a file has left open.
func (l *Listeners) EndFile() { l.open, l.skipped, l.conditions = nil, 0, conditions{} }

// AddStatement reads the next statement of a file. at returns the place of a line.
func (l *Listeners) AddStatement(domain string, s command.Statement, at func(line int) finding.Place) {
	for _, c := range s.Commands {
		if object := l.addCommand(domain, c); object != nil {
			object.at = at(c.Line)
		}
	}
	if s.IsObject {
		l.open = nil
	}
}

// addCommand returns the object whose definition the command begins, or nil.
func (l *Listeners) addCommand(domain string, c command.Command) *binder {
	l.conditions.follow(c)
	switch name := c.Word(0); {
	case name == "%if%" && (l.skipped > 0 || c.Word(1) == "false"):
		l.skipped++
	case name == "%endif%", name == "%else%" && l.skipped == 1:
		l.skipped = max(0, l.skipped-1)
	case l.skipped > 0:
	case name == "exit" && l.open != nil && l.isInLocation:
		l.isInLocation = false
	case name == "exit", name == "top":
		l.open = nil
	case l.open != nil:
		l.addSetting(c)
	case name == "no":
		l.remove(domain, command.Command{Words: c.Words[1:]})
	default:
		return l.define(domain, c)
	}
	return nil
}

func (l *Listeners) addSetting(c command.Command) {
	beginsLocation := l.open.class.name == classSequence && c.Word(0) == "location" && len(c.Words) == 1
	l.isInLocation = l.isInLocation || beginsLocation
	l.open.isConditional = l.open.isConditional || l.conditions.doubtful > 0
	l.open.apply(c)
}

func (l *Listeners) remove(domain string, definition command.Command) {
	if class, name, _ := splitDefinition(definition); class != nil && !class.hasBareCommand() {
		l.object(domain, class, name).values = nil
	}
}

// splitDefinition returns the class and the name that a command begins with, and the remaining arguments.
func splitDefinition(c command.Command) (class *listenerClass, name string, rest command.Command) {
	opener, words := c.Word(0), 1
	if opener == "cli" || opener == "logging" {
		opener, words = opener+" "+c.Word(1), 2
	}
	if class = classByCommand[opener]; class != nil && !class.singleton {
		name, words = c.Word(words), words+1
	}
	if class == nil || words > len(c.Words) {
		return nil, "", command.Command{}
	}
	return class, name, command.Command{Words: c.Words[words:]}
}

func (l *Listeners) define(domain string, c command.Command) *binder {
	class, name, rest := splitDefinition(c)
	if class == nil || (class.hasBareCommand() && len(rest.Words) > 0) {
		return nil
	}
	object := l.object(domain, class, name)
	switch first := rest.Word(0); {
	case len(rest.Words) == 0:
		l.open = object
		l.isInLocation = false
	case first == "on" || first == "off": // This is a setting of another class.
	case portNumber(first) != 0: // for example "xml-mgmt 5550"
		object.set(adminState, "enabled")
		object.set(localPort, first)
	default: // for example "web-mgmt 0.0.0.0 9090"
		object.set(adminState, "enabled")
		object.set(localAddress, first)
		object.set(localPort, rest.Word(1))
	}
	return object
}

// object finds or creates an object.
func (l *Listeners) object(domain string, class *listenerClass, name string) *binder {
	if class.singleton {
		name = ""
	}
	key := binderKey{domain, class.name, shortened(name)}
	object := l.byKey[key]
	if object == nil {
		object = &binder{domain: domain, name: key.name, class: class}
		if l.byKey == nil {
			l.byKey = map[binderKey]*binder{}
		}
		if len(l.objects) < maxListeners {
			l.byKey[key], l.objects = object, append(l.objects, object)
		}
	}
	if object.values == nil {
		object.reset()
	}
	object.isConditional = object.isConditional || l.conditions.doubtful > 0
	return object
}

// shortened copies a word, so that its file need not stay in memory. No valid name, address or port is cut.
func shortened(word string) string { return strings.Clone(word[:min(len(word), maxWordBytes)]) }

func (b *binder) set(property, value string) {
	if property != "" && value != "" {
		b.values[property] = shortened(value)
	}
}

func (b *binder) reset() { b.values, b.listed, b.handlers = map[string]string{}, nil, nil }

func (b *binder) list(address, port string) {
	const maxListed = 32
	e := endpoint{shortened(address), portNumber(port)}
	if e.port != 0 && len(b.listed) < maxListed && !slices.Contains(b.listed, e) {
		b.listed = append(b.listed, e)
	}
}

func (b *binder) apply(setting command.Command) {
	switch name := setting.Word(0); {
	case name == "reset":
		b.reset()
	case name == "front-protocol":
		b.useHandler(setting.Word(1))
	case name == "no" && setting.Word(1) == "front-protocol":
		b.handlers = nil
	case name == "listen-on":
		b.list(setting.Word(1), setting.Word(2))
	case name == "listener-rule" && setting.Word(7) != "on": // With "on", the rule uses a handler.
		b.list(setting.Word(3), setting.Word(4))
	case name == "no" && setting.Word(1) == "enable-peer-group":
		b.set(listenerProperties[setting.Word(1)], "off")
	case name == "enable-peer-group":
		b.set(listenerProperties[name], cmp.Or(setting.Word(1), "on"))
	case name == "local-address":
		b.set(localAddress, setting.Word(1))
		b.set(localPort, setting.Word(2))
	case b.class.command == "iop-mgmt" && interopProperties[name] != "":
		b.set(interopProperties[name], setting.Word(1))
	default:
		b.set(listenerProperties[name], setting.Word(1))
	}
}

// AddObject reads an object of an export, which replaces an earlier object of its class and name.
func (l *Listeners) AddObject(domain string, e *objectexport.Element) {
	l.AddObjectAt(domain, e, finding.Place{})
}

// AddObjectAt is [Listeners.AddObject] with a place for the listeners.
func (l *Listeners) AddObjectAt(domain string, e *objectexport.Element, at finding.Place) {
	class := classByName[e.Tag]
	if class == nil {
		if e.Value(localPort) == "" {
			return
		}
		class = &listenerClass{command: e.Tag, name: e.Tag, sockets: onPort("")} // a class of other firmware
	}
	object := l.object(domain, class, e.Name())
	object.at = at
	object.reset()
	for _, entry := range e.Children {
		if entry.Tag == "FrontProtocol" {
			object.useHandler(entry.Text)
		}
		object.list(entry.Value(localAddress), entry.Value(localPort))
		if entry.Value("UseFrontProtocol") != "on" {
			object.list(entry.Value("LocalEndpointHostname"), entry.Value("LocalEndpointPort"))
		}
	}
	object.set(adminState, e.Value(adminState))
	if class.name == classHostAlias {
		object.set(localAddress, e.Value("IPAddress"))
	}
	for _, s := range class.sockets {
		for _, property := range []string{s.address, s.port, s.toggle} {
			object.set(property, e.Value(property))
		}
	}
}

func (b *binder) enabled() bool {
	switch {
	case b.values == nil:
		return false
	case b.class.optIn:
		return b.values[adminState] == "enabled"
	case b.class.command == "gateway-peering" && b.values[localAddress] == "" && b.values[localPort] == "":
		return false // Other objects refer to a peering with the command that also defines one.
	}
	return b.values[adminState] != "disabled"
}

// endpoints returns what the object binds.
func (b *binder) endpoints() []endpoint {
	switch address := b.values[localAddress]; {
	case !b.enabled(), b.class.use == Outgoing && address == "":
		return nil
	case b.class.use == Outgoing:
		return []endpoint{{address: address}}
	}
	found := slices.Clone(b.listed)
	for _, s := range b.class.sockets {
		if port := portNumber(cmp.Or(b.values[s.port], s.defaultPort)); port != 0 && b.values[s.toggle] != "off" {
			found = append(found, endpoint{b.values[s.address], port})
		}
	}
	return found
}

// IsComplete reports whether all, which is the result of [Listeners.All], is within the limit of listeners.
func (l *Listeners) IsComplete(all []Listener) bool {
	return max(len(l.objects), len(all)) < maxListeners
}

// MayGrow reports whether an object that may be enabled can add listeners at run time.
func (l *Listeners) MayGrow() bool {
	return slices.ContainsFunc(l.objects, func(b *binder) bool {
		return b.class.addsListeners && (b.enabled() || b.isConditional)
	})
}

// IsInDisabledObject reports whether the last command is a setting of an object that has been disabled.
func (l *Listeners) IsInDisabledObject() bool {
	return l.open != nil && l.open.values[adminState] == "disabled" && !l.open.isConditional
}

// All returns the listeners in the order in which their objects were first defined.
func (l *Listeners) All() []Listener {
	var all []Listener
	l.doubtObjectsBeforeIncludes()
	used := l.usedHandlers()
	for _, b := range l.objects {
		for _, e := range b.endpoints() {
			if len(all) == maxListeners {
				return all
			}
			address, alias := l.resolve(e.address)
			all = append(all, Listener{
				Domain: b.domain, Command: b.class.command, Class: b.class.name, Name: b.name,
				Address: address, Alias: alias, Port: e.port, Use: b.class.use, At: b.at,
				IsCertain: b.isCertain(used),
			})
		}
	}
	return all
}

// resolve follows a host alias, and returns [AnyAddress] for each of its spellings.
func (l *Listeners) resolve(written string) (address, alias string) {
	address = written
	if b := l.byKey[binderKey{command.DefaultDomain, classHostAlias, written}]; b != nil && b.enabled() {
		address, alias = b.values[localAddress], written
	}
	if parsed, _ := netip.ParseAddr(address); address == "" || address == "0" || parsed.IsUnspecified() {
		address = AnyAddress
	}
	return address, alias
}

// portNumber returns 0 for a text that is not a port.
func portNumber(text string) int {
	if port, err := strconv.ParseUint(text, 10, 16); err == nil {
		return int(port)
	}
	return 0
}
