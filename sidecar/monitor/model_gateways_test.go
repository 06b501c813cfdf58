// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

const (
	modelDomain = "shop"
	// A gateway starts its peerings after loadTime, or after slowLoadTime. It passes its probe probeTime later.
	loadTime, slowLoadTime, probeTime = 25, 150, 3
	// earlyRESTTime is when a gateway opens REST management, if it does so before it has loaded its domains.
	earlyRESTTime = 3
)

// container is one run of a gateway.
type container struct {
	address string
	started int
	// booted is when the gateway began to load, or 0 while the gateway waits for its turn. loaded is when it finished.
	booted, loaded int
	loadTime       int
	// members has the peerings by name. It is nil until the gateway has loaded its domains.
	members  map[string]*backend.Member
	peers    []string
	priority int
	// isolatedSince is when the members lost their network, or 0.
	isolatedSince int
	// disabledByPerson is true while a person keeps the first peering disabled.
	disabledByPerson bool
	// isOverruled is true once the operator has enabled that peering again. A later reset then takes nothing back.
	isOverruled bool
	// sign is the last sign for this container.
	sign peeringstart.Sign
}

// member returns the running member of a peering in a pod, or nil.
func (p *modelPod) member(name string) *backend.Member {
	if p.container == nil || p.container.members == nil || !p.container.members[name].Enabled() {
		return nil
	}
	return p.container.members[name]
}

// isReleased reports whether a gateway will start its peerings, and no sign holds it any longer.
func (p *modelPod) isReleased() bool {
	return p.container != nil && p.container.members == nil && p.container.sign.Word != peeringstart.Wait
}

func (w *world) startContainer(pod *modelPod) {
	w.log("%s starts a container at %s", pod.name(), pod.address)
	pod.runs++
	pod.container = &container{address: pod.address, started: w.now, loadTime: loadTime}
	switch {
	case w.suffers(quickStart, pod.ordinal):
		pod.container.loadTime = earlyRESTTime
	case w.has(slow):
		pod.container.loadTime = slowLoadTime
	}
}

func (w *world) kill(pod *modelPod) {
	if pod.container != nil {
		w.judge.changes()
		pod.container.close()
		pod.container = nil
	}
}

func (c *container) close() {
	for _, member := range c.members {
		member.Close()
	}
}

// runGateway boots a gateway, and applies the faults that concern its members.
func (w *world) runGateway(pod *modelPod) {
	c := pod.container
	if c.booted == 0 && w.mayBoot(pod) {
		c.booted = w.now
	}
	isCutOff := pod.silentSince > 0 || w.suffers(partition, pod.ordinal)
	if isCutOff != (c.isolatedSince > 0) {
		w.isolate(c, isCutOff)
	}
	if c.members == nil && c.booted > 0 && w.now >= c.booted+c.loadTime {
		w.log("%s starts its peerings", pod.name())
		w.load(c, w.priorityOf(pod))
	}
	if isDisabled := w.suffers(disabledMember, pod.ordinal); c.members != nil && isDisabled != c.disabledByPerson {
		c.disabledByPerson = isDisabled
		c.isOverruled = false
		w.judge.groups[w.peerings()[0]].personSwitches(c)
		w.setAdminState(c, w.peerings()[0], !isDisabled)
	}
}

// priorityOf is the default for spec.peering. A hand-written peering ranks its pods, as API Connect does.
func (w *world) priorityOf(pod *modelPod) int {
	const defaultPriority = 100
	if w.has(generated) {
		return defaultPriority
	}
	return pod.ordinal + 1
}

func (w *world) load(c *container, priority int) {
	for _, other := range w.livePods() {
		if other.address != "" && other.address != c.address {
			c.peers = append(c.peers, other.address)
		}
	}
	c.members, c.loaded, c.priority = map[string]*backend.Member{}, w.now, priority
	for _, name := range w.peerings() {
		w.setAdminState(c, name, true)
	}
}

func (w *world) isolate(c *container, isCutOff bool) {
	w.judge.changes()
	if c.isolatedSince = 0; isCutOff {
		c.isolatedSince = w.now
	}
	for _, member := range c.members {
		member.Isolate(isCutOff)
	}
}

func (w *world) setAdminState(c *container, name string, isEnabled bool) {
	w.judge.changes()
	if !isEnabled {
		w.judge.groups[name].read()
		c.members[name].Disable()
		w.judge.groups[name].read()
		return
	}
	if c.members[name] == nil || !c.members[name].Enabled() {
		options := backend.Options{Name: name, Address: c.address, Priority: c.priority, Variant: w.variant()}
		if c.isolatedSince == 0 {
			options.Peers = c.peers
		}
		c.members[name] = backend.New(w.sentinel, options)
	}
	err := c.members[name].Enable()
	w.judge.require(err == nil, "failed to enable a member: %v", err)
	c.members[name].Isolate(c.isolatedSince > 0)
}

// runStranger lets a gateway of another service join the peerings at a stale address, or ends that.
func (w *world) runStranger() {
	switch isWanted := w.suffers(stranger, 0); {
	case isWanted && w.stranger == nil:
		address := "10.9.9.9"
		if w.freed != "" {
			address, w.freed = w.freed, ""
		}
		w.log("a stranger starts at %s", address)
		w.stranger = &container{address: address}
		w.load(w.stranger, maxGateways+1)
	case !isWanted && w.stranger != nil:
		w.judge.changes()
		w.stranger.close()
		w.stranger = nil
	}
}

func (w *world) hasStarted(c *container) bool { return c.members != nil && w.now >= c.loaded+probeTime }

func (w *world) passesProbe(pod *modelPod) bool {
	const restlessPeriod = 4
	isDownForAMoment := w.suffers(restless, pod.ordinal) && w.now/restlessPeriod%2 == 0
	return w.hasStarted(pod.container) && !isDownForAMoment && !w.suffers(unready, pod.ordinal)
}

// isOpaque reports whether the operator can learn nothing from the gateway of a pod, although the gateway may run.
func (w *world) isOpaque(pod *modelPod) bool {
	isHidden := w.suffers(mute, pod.ordinal) || w.suffers(hiddenDomain, pod.ordinal)
	return pod.silentSince > 0 || (isHidden && pod.container != nil)
}

// RoundTrip is the REST management interface of all gateways.
func (w *world) RoundTrip(request *http.Request) (*http.Response, error) {
	w.requests.Lock()
	defer w.requests.Unlock()
	pods := w.livePods()
	at := slices.IndexFunc(pods, func(pod *modelPod) bool { return pod.address == request.URL.Hostname() })
	if at < 0 {
		w.judge.require(false, "quiet: the operator sent a request to %s, which is no pod", request.URL.Host)
		return nil, errors.ErrUnsupported
	}
	pod, c := pods[at], pods[at].container
	switch {
	case pod.silentSince > 0, w.suffers(mute, pod.ordinal):
		return nil, io.ErrUnexpectedEOF
	case c == nil, c.members == nil && (!w.has(earlyREST) || c.booted == 0 || w.now < c.booted+earlyRESTTime):
		return nil, &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}
	}
	var sent []byte
	if request.Body != nil {
		sent, _ = io.ReadAll(request.Body) // The body is in memory.
	}
	status, body := w.respond(pod, request.URL.Path, string(sent))
	return &http.Response{StatusCode: status, Body: io.NopCloser(strings.NewReader(body)), Request: request}, nil
}

func (w *world) respond(pod *modelPod, resource, sent string) (status int, body string) {
	switch name := path.Base(resource); {
	case name == "config":
		return http.StatusOK, `{"domain":{"name":"` + modelDomain + `"}}`
	case w.suffers(hiddenDomain, pod.ordinal), strings.HasPrefix(resource, "/mgmt/metadata"):
	case name == "GatewayPeering":
		w.judge.inspects(pod)
		return http.StatusOK, `{"GatewayPeering":[` + w.objectsOf(pod.container) + `]}`
	case name == "GatewayPeeringStatus":
		return http.StatusOK, `{"GatewayPeeringStatus":[` + w.rowsOf(pod.container) + `]}`
	case name == "mAdminState":
		peering, isEnabled := path.Base(path.Dir(resource)), strings.Contains(sent, `"enabled"`)
		w.log("the operator sends %s to %s of %s", sent, peering, pod.name())
		w.judge.beforeAdminState(pod, peering, isEnabled)
		w.setAdminState(pod.container, peering, isEnabled)
		return http.StatusOK, `{}`
	case resource == "/mgmt/actionqueue/"+modelDomain:
		if err := w.act(pod, sent); err != nil {
			return http.StatusBadRequest, fmt.Sprintf(`{"error":[%q]}`, err)
		}
		return http.StatusOK, `{}`
	}
	return http.StatusNotFound, `{"error":["Resource not found."]}`
}

func (w *world) act(pod *modelPod, sent string) (err error) {
	names := w.peerings()
	name := names[slices.IndexFunc(names, func(name string) bool { return strings.Contains(sent, name) })]
	if strings.Contains(sent, gateway.ActionSwitchPrimary) {
		err = w.judge.promote(pod, name)
	} else if w.suffers(refusedResets, pod.ordinal) {
		err = errors.ErrUnsupported
	} else if w.judge.beforeReset(pod, name); !w.suffers(ignoredResets, pod.ordinal) {
		err = pod.container.members[name].Reset()
	}
	w.judge.changes()
	w.log("the operator sends %s to %s: %v", sent, pod.name(), err)
	return err
}

func (w *world) objectsOf(c *container) string {
	var objects []string
	for _, name := range w.peerings() {
		if c.members != nil {
			state := map[bool]string{true: "enabled", false: "disabled"}[c.members[name].Enabled()]
			objects = append(objects, fmt.Sprintf(`{"name":%q,"mAdminState":%q,"Peers":["%s"]}`,
				name, state, strings.Join(c.peers, `","`)))
		}
	}
	return strings.Join(objects, ",")
}

func (w *world) rowsOf(c *container) string {
	var rows []string
	for _, name := range w.peerings() {
		for _, row := range c.members[name].Rows() {
			link, role := "down", "no"
			if row.Up {
				link = "ok"
			}
			if row.RoleUnknown {
				role = "unknown"
			} else if row.Primary {
				role = "yes"
			}
			const format = `{"Name":%q,"Address":%q,"LinkStatus":%q,"Primary":%q,"ReplicationOffset":%d}`
			rows = append(rows, fmt.Sprintf(format, name, row.Address, link, role, row.Offset))
		}
	}
	return strings.Join(rows, ",")
}
