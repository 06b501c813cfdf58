// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
)

// noteDisabledDomain records a domain that a statement disables, and that so opens no port.
func (d *Domain) noteDisabledDomain(s command.Statement) {
	switch {
	case !s.Disabled():
	case s.Is("domain"):
		d.disabledDomains[s.Word(1)] = true
	case s.Is("domain-settings"):
		d.disabledDomains[d.domain] = true
	}
}

// triesToOpen reports whether the gateway certainly tries to bind a listener to a literal address.
func (l *Linter) triesToOpen(one listener.Listener) bool {
	_, notAnAddress := netip.ParseAddr(one.Address)
	isLiteral := one.Alias == "" && notAnAddress == nil
	return one.IsCertain && isLiteral && !l.disabledDomains[one.Domain]
}

// checkAddress reports a listener of the user that a pod cannot open.
func (l *Linter) checkAddress(one listener.Listener) {
	if one.At == l.Service || one.Use == listener.Outgoing {
		return
	}
	remedy := "use 0.0.0.0"
	if one.Use == listener.ForPeers { // A peering cannot listen on 0.0.0.0.
		remedy = "use spec.peering"
	}
	const foreign = "%q listens on %s, but a pod does not have that address: %s"
	subject := finding.Subject{Domain: one.Domain, Class: one.Command, Name: one.Name}
	_, notAnAddress := netip.ParseAddr(one.Address)
	mayDefineAlias := l.HasOtherSources() || l.lacksCommands() || l.hasHiddenCommands
	switch {
	case !one.HasForeignAddress():
	case l.mayEditCommands(one.Domain): // The script may write the pod's address.
		l.gaps.add(finding.Doubt(one.Domain, subject.Name), finding.UnusableAddress)
	case l.triesToOpen(one):
		l.mistakef(finding.Finding{
			Rule: finding.UnusableAddress, Place: one.At, Subject: subject, Certain: !l.mayChooseAddress(),
		}, foreign, one.Title(), one.Address, remedy)
	case l.MayEditFiles:
	case notAnAddress == nil:
		l.Report.Warnf(one.At, finding.UnusableAddress, foreign, one.Title(), one.Address, remedy)
	case !mayDefineAlias:
		l.Report.Warnf(one.At, finding.UnusableAddress,
			"%q listens on the host alias %q, which domain default does not define: %s",
			one.Title(), one.Address, remedy)
	}
	isRoot := l.Spec.RunAsRoot != nil && *l.Spec.RunAsRoot
	if one.HasPrivilegedPort() && !isRoot && !l.MayEditFiles {
		l.Report.Warnf(one.At, finding.UnusableAddress,
			"%q listens on port %d, which many clusters allow only to root: use a port from 1024",
			one.Title(), one.Port)
	}
}

// mayChooseAddress reports whether an annotation may ask the network for a fixed address, as
// k8s.v1.cni.cncf.io/networks and cni.projectcalico.org/ipAddrs do.
func (l *Linter) mayChooseAddress() bool {
	isOfNetwork := func(key string) bool { return strings.Contains(key, "cni.") }
	return slices.ContainsFunc(slices.Collect(maps.Keys(l.Spec.Annotations)), isOfNetwork)
}

// checkClashes reports the listeners whose port is taken. A clash is certain only if each listener would open alone.
func (l *Linter) checkClashes(listeners []listener.Listener) {
	opening := slices.DeleteFunc(slices.Clone(listeners), func(one listener.Listener) bool {
		return !l.triesToOpen(one) || one.HasForeignAddress() || one.HasPrivilegedPort()
	})
	isReported := map[listener.Listener]bool{}
	counts := map[finding.Subject]int{}
	for _, clash := range listener.Clashes(opening) {
		isReported[clash.Later] = true
		at, message := l.describeClash(clash)
		l.mistakef(finding.Finding{
			Rule: finding.DuplicatePort, Place: at,
			Subject: numbered(finding.Subject{Name: strconv.Itoa(clash.Later.Port)}, counts),
			Certain: !l.mayEditCommands(clash.Earlier.Domain) && !l.mayEditCommands(clash.Later.Domain),
		}, "%s", message)
	}
	for _, clash := range listener.Clashes(listeners) {
		if !isReported[clash.Later] {
			at, message := l.describeClash(clash)
			l.Report.Warnf(at, finding.DuplicatePort, "%s", message)
		}
	}
}

func (l *Linter) describeClash(clash listener.Clash) (at finding.Place, message string) {
	first, second := clash.Earlier, clash.Later
	if second.At == l.Service { // Point to the object that the user wrote.
		first, second = second, first
	}
	return second.At, fmt.Sprintf("%q of domain %s and %q of domain %s both use port %d: change or disable one",
		first.Title(), first.Domain, second.Title(), second.Domain, second.Port)
}
