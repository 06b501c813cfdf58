// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// Host is a deployed Ingress or route, with the number of the Service's port that it names.
type Host struct {
	Publication
	Backend int
}

// frontDoor is what the checker knows about the ports and hosts.
type frontDoor struct {
	// desiredPaths has the path that the spec describes for each address.
	desiredPaths map[string]Entry
	// answered has, for each desired address, the path on which it last reached a gateway.
	answered map[string]Entry
	// abandoned has the targets whose listener the user has closed while an entry still led there.
	abandoned map[int]bool
	// nodePorts has each pair of a node port and a target that the spec has had.
	nodePorts map[[2]int]bool
}

// Expose records the entries of expose.ports. Call it after each change of the spec.
func (c *Checker) Expose(entries []Entry) {
	c.desiredPaths = map[string]Entry{}
	for _, entry := range entries {
		c.nodePorts[[2]int{entry.NodePort, entry.Target}] = true
		direct := Entry{Port: entry.Port}
		c.desiredPaths[direct.address()], c.desiredPaths[entry.address()] = direct, entry
	}
	maps.DeleteFunc(c.answered, func(_ string, path Entry) bool { return !c.desires(path) })
}

// Abandon records that the user leaves the desired entries without a listener on purpose, if any lack one. The operator
// is not to blame for their targets. Call it after [Checker.Desire] and [Checker.Expose].
func (c *Checker) Abandon() {
	for _, path := range c.desiredPaths {
		if c.desired.Listeners.protocolOn(path.Target) == "" {
			c.abandoned[path.Target] = true
		}
	}
}

// Undone checks the entries that an undo has left in the spec. Call it after [Checker.Desire] and [Checker.Expose].
func (c *Checker) Undone() {
	for _, address := range slices.Sorted(maps.Keys(c.desiredPaths)) {
		if path := c.desiredPaths[address]; !c.abandoned[path.Target] && !c.desired.Listeners.serve(path) {
			c.violate(Reachable, "undo-splits-ports", "the undo leaves the entry %v, but the listeners %s",
				path, c.desired.Listeners)
		}
	}
}

func (c *Checker) desires(path Entry) bool {
	_, found := c.desiredPaths[path.address()]
	return found
}

// follow returns the path of a host, and whether the Service has the port that the host names.
func (v View) follow(host Host) (path Entry, found bool) {
	for _, port := range v.Ports {
		if port.Number == host.Backend {
			return Entry{port, host.Publication}, true
		}
	}
	return Entry{Publication: host.Publication}, false
}

// paths returns the path of each port and host that leads to a target, unless the user has abandoned that target.
func (c *Checker) paths(view View) (paths []Entry) {
	for _, port := range view.Ports {
		paths = append(paths, Entry{Port: port})
	}
	for _, host := range view.Hosts {
		if path, found := view.follow(host); found {
			paths = append(paths, path)
		}
	}
	return slices.DeleteFunc(paths, func(path Entry) bool { return c.abandoned[path.Target] })
}

// endpoints returns the ordinals of the pods that get the clients' requests.
func (c *Checker) endpoints(view View) []int {
	isUnready := func(ordinal int) bool { return c.pods[ordinal] == nil || !c.pods[ordinal].ready }
	return slices.DeleteFunc(slices.Clone(view.Selected), isUnready)
}

// answering returns the paths of the desired addresses on which a client reaches a gateway.
func (c *Checker) answering(view View) map[string]Entry {
	paths := map[string]Entry{}
	for _, path := range c.paths(view) {
		serves := func(ordinal int) bool { return c.pods[ordinal].version.Listeners.serve(path) }
		if c.desires(path) && slices.ContainsFunc(c.endpoints(view), serves) {
			paths[path.address()] = path
		}
	}
	return paths
}

func (c *Checker) recordAnswers(view View) {
	if view.Hibernated {
		clear(c.answered)
		return
	}
	maps.Copy(c.answered, c.answering(view))
}

func (c *Checker) anyPod(matches func(*pod) bool) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(c.pods)), matches)
}

// addressLost finds a port or host that answered before, is still desired, and has no endpoint. A ready gateway that
// has neither the previous nor the desired listener excuses the loss, because its revision may lead.
func (c *Checker) addressLost(view View) string {
	answering := c.answering(view)
	for _, address := range slices.Sorted(maps.Keys(c.answered)) {
		before, desired := c.answered[address], c.desiredPaths[address]
		cannotServe := func(p *pod) bool {
			return p.ready && !p.version.Listeners.serve(before) && !p.version.Listeners.serve(desired)
		}
		excused := c.abandoned[before.Target] || c.abandoned[desired.Target] || c.anyPod(cannotServe)
		if _, answers := answering[address]; !answers && !excused && c.readyPods() > 0 {
			return fmt.Sprintf("%s has lost its last endpoint, although %s", address, c.describePods())
		}
	}
	return ""
}

func (c *Checker) noEndpoint(view View) string {
	if !view.Exposed || view.Hibernated || c.readyPods() == 0 || len(c.endpoints(view)) > 0 {
		return ""
	}
	return "no Service selects a ready pod, although " + c.describePods()
}

func (c *Checker) wrongPort(view View) string {
	return c.misdirected(view, func(l Listeners, path Entry) bool { return l.protocolOn(path.Target) == "" })
}

func (c *Checker) wrongProtocol(view View) string {
	return c.misdirected(view, func(l Listeners, path Entry) bool {
		return l.protocolOn(path.Target) != "" && !l.serve(path)
	})
}

// misdirected describes a path that fails on a ready endpoint, if there is one.
func (c *Checker) misdirected(view View, fails func(Listeners, Entry) bool) string {
	for _, path := range c.paths(view) {
		for _, ordinal := range c.endpoints(view) {
			if listeners := c.pods[ordinal].version.Listeners; fails(listeners, path) {
				return fmt.Sprintf("%s sends %s to port %d of pod %d, which listens on %s",
					path.address(), cmp.Or(path.sends(), "clients"), path.Target, ordinal, listeners)
			}
		}
	}
	return ""
}

func (c *Checker) blockedPort(view View) string {
	if len(view.Blocked) == 0 || len(c.endpoints(view)) == 0 {
		return ""
	}
	return fmt.Sprintf("the NetworkPolicy does not admit the ports %v, to which the Service sends", view.Blocked)
}

// nodePortMoved finds an entry that is held back with its old target, but has lost its node port.
func (c *Checker) nodePortMoved(view View) string {
	for _, port := range view.Ports {
		isChosenByKubernetes := port.NodePort == 0 || c.nodePorts[[2]int{0, port.Target}]
		if !isChosenByKubernetes && !c.nodePorts[[2]int{port.NodePort, port.Target}] {
			return fmt.Sprintf("port %d has the old target %d with the new node port %d",
				port.Number, port.Target, port.NodePort)
		}
	}
	return ""
}

func danglingHost(view View) string {
	for _, host := range view.Hosts {
		if _, found := view.follow(host); !found {
			return fmt.Sprintf("the %s of %s names port %d, which the Service lacks",
				host.Kind, host.Host, host.Backend)
		}
	}
	return ""
}

// heldBack returns the desired paths that the operator may hold back, because a revision that can lead lacks their
// listener. Without a ready pod, the checker does not know which revision the Service follows.
func (c *Checker) heldBack() (paths []Entry) {
	for _, path := range c.desiredPaths {
		lacks := func(p *pod) bool { return !p.version.Listeners.serve(path) }
		if c.readyPods() == 0 || c.anyPod(lacks) || !c.stable.Listeners.serve(path) {
			paths = append(paths, path)
		}
	}
	return paths
}

// hostNotWithdrawn finds a host that the spec no longer has. It may stay while the host that replaces it is held back,
// or while its whole entry waits to be replaced.
func (c *Checker) hostNotWithdrawn(view View) string {
	for _, host := range view.Hosts {
		path, _ := view.follow(host)
		isItsEntry := func(e Entry) bool { return e.Name == path.Name || e.Number == path.Number }
		isRemoved := !slices.ContainsFunc(slices.Collect(maps.Values(c.desiredPaths)), isItsEntry)
		replaces := func(e Entry) bool { return isRemoved || (e.Host != "" && isItsEntry(e)) }
		if view.followsSpec() && !c.desires(path) && !slices.ContainsFunc(c.heldBack(), replaces) {
			return fmt.Sprintf("the %s still publishes %s, which the user has withdrawn", host.Kind, host.Host)
		}
	}
	return ""
}

// portNotWithdrawn finds a port that the spec no longer has. It may stay while any entry is held back.
func (c *Checker) portNotWithdrawn(view View) string {
	if !view.followsSpec() || len(c.heldBack()) > 0 {
		return ""
	}
	for _, port := range view.Ports {
		path := Entry{Port: port}
		if !c.desires(path) {
			return fmt.Sprintf("the Service still has port %d, which the user has withdrawn", port.Number)
		}
	}
	return ""
}

// addressNotExposed finds a desired port or host that is missing although all gateways have the desired listeners.
func (c *Checker) addressNotExposed(view View) string {
	if !view.followsSpec() || c.listenersDiffer() || len(c.heldBack()) > 0 {
		return ""
	}
	answering := c.answering(view)
	for _, address := range slices.Sorted(maps.Keys(c.desiredPaths)) {
		if _, answers := answering[address]; !answers && !c.abandoned[c.desiredPaths[address].Target] {
			return address + " leads to no gateway, although all gateways have its listener"
		}
	}
	return ""
}

func (v View) followsSpec() bool { return !v.Invalid && !v.Hibernated }

// listenersDiffer reports whether a pod or the stable version has other listeners than the desired version.
func (c *Checker) listenersDiffer() bool {
	differs := func(p *pod) bool { return p.version.Listeners != c.desired.Listeners }
	return c.stable.Listeners != c.desired.Listeners || c.anyPod(differs)
}
