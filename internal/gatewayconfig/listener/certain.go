// SPDX-License-Identifier: Apache-2.0

package listener

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

// These objects open their port as soon as they are enabled. The management interfaces exist only in domain default.
var (
	openAlone = []string{
		"httpserv", "xmlfirewall", "xslproxy", "tcpproxy", "sslforwarder", "web-application-firewall",
		"gateway-peering",
	}
	openInDefault = []string{"ssh", "web-mgmt", "xml-mgmt", "rest-mgmt"}
)

// maxHandlers bounds the handlers that one service remembers.
const maxHandlers = 256

type handlerName struct{ domain, name string }

// conditions follows %if%, %else% and %endif%. Gateways save each object within "%if% available", which counts as true.
type conditions struct {
	// doubtful counts the open conditions since the first one that may be false.
	doubtful int
}

func (c *conditions) follow(next command.Command) {
	switch name := next.Word(0); {
	case name == "%if%" && (c.doubtful > 0 || next.Word(1) != "available"):
		c.doubtful++
	case name == "%else%":
		c.doubtful = max(c.doubtful, 1)
	case name == "%endif%":
		c.doubtful = max(c.doubtful-1, 0)
	}
}

// NoteInclude records that unknown commands run now, which may change each earlier object of a domain.
func (l *Listeners) NoteInclude(domain string) {
	if l.beforeInclude == nil {
		l.beforeInclude = map[string]int{}
	}
	l.beforeInclude[domain] = len(l.objects)
}

func (l *Listeners) doubtObjectsBeforeIncludes() {
	for i, object := range l.objects {
		object.isConditional = object.isConditional || i < l.beforeInclude[object.domain]
	}
}

func (b *binder) useHandler(name string) {
	if len(b.handlers) < maxHandlers {
		b.handlers = append(b.handlers, shortened(name))
	}
}

// usedHandlers returns the handlers that an enabled service certainly has.
func (l *Listeners) usedHandlers() map[handlerName]bool {
	used := map[handlerName]bool{}
	for _, service := range l.objects {
		if service.isConditional || !service.enabled() {
			continue
		}
		for _, name := range service.handlers {
			used[handlerName{service.domain, name}] = true
		}
	}
	return used
}

// isCertain is [Listener.IsCertain]. A handler opens its port only for a service.
func (b *binder) isCertain(used map[handlerName]bool) bool {
	switch {
	case b.isConditional:
		return false
	case strings.HasPrefix(b.class.command, "source-"):
		return used[handlerName{b.domain, b.name}]
	case slices.Contains(openInDefault, b.class.command):
		return b.domain == command.DefaultDomain
	}
	return slices.Contains(openAlone, b.class.command)
}
