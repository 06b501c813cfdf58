// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// maxDoorEdits is the largest number of edits in one event. It keeps the new listeners below [GreeterPort].
const maxDoorEdits = 8

// MaxNodePort is the highest [Port.NodePort]. Each edit of the first nodePortEvents events has a number of its own.
const MaxNodePort, nodePortEvents = 1 + maxDoorEdits*nodePortEvents, 8

// doorEdits has the edits of [Ports] and [BadPorts], and the weights with which they are drawn. An edit applies to the
// current entry, which is at first the oldest one.
var doorEdits = map[string]struct {
	weight int
	apply  func(*editor)
}{
	// next makes the following entry the current one.
	"next": {0, (*editor).next},

	// add and alias append an entry and make it the current one. Only add gives it a listener of its own.
	"add":      {4, func(e *editor) { e.alias(); e.retarget() }},
	"alias":    {1, (*editor).alias},
	"remove":   {2, (*editor).remove},
	"rename":   {1, (*editor).rename},
	"renumber": {1, (*editor).renumber},
	// relocate moves the listener, and gives the entry another node port if it has one.
	"relocate": {4, func(e *editor) { e.move(); e.changeNodePort() }},
	// replace keeps only the host of the entry. The previous listener stays open.
	"replace": {5, func(e *editor) { e.rename(); e.renumber(); e.retarget() }},

	"open":            {1, (*editor).open},
	"close":           {1, (*editor).close},
	"retire":          {2, (*editor).retire},
	"move":            {2, (*editor).move},
	"retarget":        {1, (*editor).retarget},
	"rename-listener": {1, func(e *editor) { e.listener().Name = e.freshName() }},
	"tls":             {5, (*editor).switchTLS},

	"ingress":   {2, func(e *editor) { e.publish(Ingress) }},
	"route":     {2, func(e *editor) { e.publish(HTTPRoute) }},
	"rehost":    {1, func(e *editor) { e.entry().Host = ""; e.publish(cmp.Or(e.entry().Kind, Ingress)) }},
	"unpublish": {4, func(e *editor) { e.entry().Publication = Publication{} }},
	"hand-over": {1, (*editor).handOver},
}

func areDoorEdits(subject string) bool {
	names := strings.Split(subject, "+")
	isUnknown := func(name string) bool { return doorEdits[name].apply == nil }
	return len(names) <= maxDoorEdits && !slices.ContainsFunc(names, isUnknown)
}

// Edit returns the front door after the edits in a subject of [Ports], such as "replace+tls". The number of the event
// makes new names and ports unique. An entry without a listener in d never changes, and one entry always keeps its
// listener.
func (d Door) Edit(subject string, event int) Door {
	e := &editor{Door: Door{Listeners: slices.Clone(d.Listeners)}}
	e.Entries, e.unserved = d.split()
	if len(e.Entries) == 0 {
		return d
	}
	for i, name := range strings.Split(subject, "+") {
		e.fresh, e.reencrypts = FirstPort+100*i+event, (event+i)%3 == 0
		e.freshNodePort = 2 + i*nodePortEvents + event%nodePortEvents
		doorEdits[name].apply(e)
		e.current %= len(e.Entries)
	}
	return Door{append(e.Entries, e.unserved...), e.Listeners}
}

// split separates the entries whose target has a listener from the others.
func (d Door) split() (served, unserved []Entry) {
	for _, entry := range d.Entries {
		if ListenersOf(d.Listeners...).protocolOn(entry.Target) != "" {
			served = append(served, entry)
		} else {
			unserved = append(unserved, entry)
		}
	}
	return served, unserved
}

// editor applies the edits of one event. Its Door has only the entries with a listener.
type editor struct {
	Door
	unserved []Entry
	current  int
	// fresh is a port that the history has not used yet, and freshNodePort is such a node port.
	fresh, freshNodePort int
	// reencrypts means that a proxy terminates TLS in front of an HTTPS listener, instead of passing TLS through.
	reencrypts bool
}

func (e *editor) entry() *Entry     { return &e.Entries[e.current] }
func (e *editor) freshName() string { return fmt.Sprint("web-", e.fresh) }
func (e *editor) next()             { e.current = (e.current + 1) % len(e.Entries) }
func (e *editor) rename()           { e.entry().Name = e.freshName() }

// renumber chooses a number that is no listener's port, so that a confusion of the two shows.
func (e *editor) renumber() { e.entry().Number = e.fresh - FirstPort }

func (e *editor) listener() *Listener {
	return &e.Listeners[slices.IndexFunc(e.Listeners, func(l Listener) bool { return l.Port == e.entry().Target })]
}

// sharing returns all entries that lead to the listener of the current entry.
func (e *editor) sharing() (entries []*Entry) {
	for i := range e.Entries {
		if e.Entries[i].Target == e.entry().Target {
			entries = append(entries, &e.Entries[i])
		}
	}
	return entries
}

func (e *editor) alias() {
	e.Entries = append(e.Entries, Entry{Port: e.entry().Port})
	e.current = len(e.Entries) - 1
	e.rename()
	e.renumber()
	e.changeNodePort()
}

func (e *editor) changeNodePort() {
	if e.entry().NodePort != 0 {
		e.entry().NodePort = e.freshNodePort
	}
}

func (e *editor) remove() {
	if len(e.Entries) > 1 {
		e.Entries = slices.Delete(e.Entries, e.current, e.current+1)
	}
}

// open adds a listener to which no entry leads.
func (e *editor) open() {
	e.Listeners = append(e.Listeners, Listener{e.freshName(), e.fresh, e.listener().Protocol})
}

// retarget leads the entry to a new listener, and keeps the previous listener open.
func (e *editor) retarget() {
	e.open()
	e.entry().Target = e.fresh
}

// move changes the port of the listener, and the targets of its entries.
func (e *editor) move() {
	e.listener().Port = e.fresh
	for _, entry := range e.sharing() {
		entry.Target = e.fresh
	}
}

// close removes the listener, and leaves its entries in the spec.
func (e *editor) close() { e.unserved = append(e.unserved, e.removeListener()...) }

// retire removes the listener together with its entries.
func (e *editor) retire() { e.removeListener() }

func (e *editor) removeListener() (removed []Entry) {
	if len(e.sharing()) < len(e.Entries) {
		e.Listeners = slices.DeleteFunc(e.Listeners, func(l Listener) bool { return l.Port == e.entry().Target })
		e.Entries, removed = e.split()
	}
	return removed
}

// switchTLS turns TLS on or off in the listener and in everything that leads to it.
func (e *editor) switchTLS() {
	listener := e.listener()
	listener.Protocol = map[string]string{HTTP: HTTPS, HTTPS: HTTP}[listener.Protocol]
	for _, entry := range e.sharing() {
		entry.AppProtocol = listener.Protocol
		e.matchProtocol(entry)
	}
}

func (e *editor) publish(kind string) {
	e.entry().Publication = Publication{Host: cmp.Or(e.entry().Host, e.freshName()+".example.com"), Kind: kind}
	e.matchProtocol(e.entry())
}

// handOver gives the entry's host to the next entry, which loses its own host.
func (e *editor) handOver() {
	publication := e.entry().Publication
	e.entry().Publication = Publication{}
	e.next()
	e.entry().Publication = publication
	e.matchProtocol(e.entry())
}

// matchProtocol makes the Ingress or route of an entry send the entry's appProtocol.
func (e *editor) matchProtocol(entry *Entry) {
	termination, route := Passthrough, TLSRoute
	switch {
	case entry.AppProtocol != HTTPS:
		termination, route = Edge, HTTPRoute
	case e.reencrypts:
		termination, route = Reencrypt, HTTPRoute
	}
	switch entry.Kind {
	case Ingress:
		entry.Termination = termination
	case HTTPRoute, TLSRoute:
		entry.Kind = route
	}
}

// Served returns the entries whose target has a listener.
func (d Door) Served() []Entry {
	served, _ := d.split()
	return served
}
