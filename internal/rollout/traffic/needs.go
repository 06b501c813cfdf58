// SPDX-License-Identifier: Apache-2.0

package traffic

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// Needs is what the pods of one revision depend on. The rollout record stores it as JSON.
type Needs struct {
	expose.Listeners
	// Classes has source-http or source-https for each port that such a handler opens.
	Classes map[int32]string `json:"classes,omitempty"`
	// Trusted are the target ports that the files prove neither open nor closed. Former are the entries that the
	// revision would have without that trust. See [Needs.Beside].
	Trusted []int32        `json:"trusted,omitempty"`
	Former  []expose.Entry `json:"former,omitempty"`
	// PullSecrets are those of the ServiceAccount. Kubernetes copies the list whenever it creates a pod.
	PullSecrets []string `json:"pullSecrets,omitempty"`
	// RunsAsRoot is true if the chart's ServiceAccount needs its RoleBinding on OpenShift.
	RunsAsRoot bool `json:"runsAsRoot,omitempty"`
	// Warnings name the entries that wait for a listener.
	Warnings []string `json:"warnings,omitempty"`
	// LegacyPorts are the ports of the Service in a record of release 0.1.0. See [Needs.Migrate].
	LegacyPorts []expose.Entry `json:"ports,omitempty"`
}

// Wanted is what the spec and the files of a new revision ask for.
type Wanted struct {
	// Service is the name of the client Service.
	Service string
	// Listeners has the entries of spec.expose.ports, and the ports that the files are known to open.
	expose.Listeners
	// Unserved are the targets on which the revision is known not to listen.
	Unserved []int32
	// The remaining fields become those of [Needs].
	Classes     map[int32]string
	PullSecrets []string
	RunsAsRoot  bool
}

// NeedsOf returns the needs of a new revision. earlier has the needs of other revisions, the newest first.
//
// If the revision is known not to listen on the target of an entry, the earlier form of that entry stays. So a typo
// does no harm, and the spec may arrive before the ConfigMap that moves the listener.
func NeedsOf(wanted Wanted, earlier ...Needs) Needs {
	proven := expose.Listeners{Open: wanted.Open}
	isUnserved := func(e expose.Entry) bool { return slices.Contains(wanted.Unserved, e.TargetPort.IntVal) }
	n := Needs{
		Listeners: wanted.Listeners, Former: wanted.Entries, Classes: wanted.Classes,
		PullSecrets: wanted.PullSecrets, RunsAsRoot: wanted.RunsAsRoot,
	}
	for _, other := range earlier {
		// An entry that had no listener before is not the mistake of this revision, and stays published.
		stays := func(e expose.Entry) bool { return isUnserved(e) && other.hasWithoutListener(e) }
		losesListener := func(e expose.Entry) bool { return isUnserved(e) && !stays(e) }
		lacksProof := func(e expose.Entry) bool { return !proven.Serves(e) && !stays(e) }
		n.Entries = holdBack(n.Entries, other.Entries, isUnserved, proven.Serves)
		n.Entries = holdBack(n.Entries, other.Former, losesListener, proven.Serves)
		n.Former = holdBack(n.Former, other.Entries, not(proven.Serves), proven.Serves)
		n.Former = holdBack(n.Former, other.Former, lacksProof, proven.Serves)
	}
	for _, e := range n.Entries {
		if !proven.Serves(e) && !isUnserved(e) { // The user knows best where the inputs prove nothing.
			n.Trusted = append(n.Trusted, e.TargetPort.IntVal)
		}
		if !slices.ContainsFunc(wanted.Entries, func(w expose.Entry) bool { return reflect.DeepEqual(w, e) }) {
			n.Warnings = append(n.Warnings, fmt.Sprintf(
				"port %d of Service %s keeps the target %s until the gateways listen on %s",
				e.Port, wanted.Service, e.TargetPort.String(), strings.Trim(fmt.Sprint(wanted.Unserved), "[]")))
		}
	}
	n.Open = slices.Concat(wanted.Open, n.Trusted)
	if len(n.Trusted) == 0 {
		n.Former = nil
	}
	return n
}

// hasWithoutListener reports whether n has an entry for the same target, but neither opens nor trusts that target.
func (n Needs) hasWithoutListener(e expose.Entry) bool {
	return !n.Serves(e) && slices.ContainsFunc(n.Entries, e.SameTarget)
}

// WithoutTrust returns the needs with only the open ports that the files prove.
func (n Needs) WithoutTrust() Needs {
	n.Open = filter(n.Open, func(port int32) bool { return !slices.Contains(n.Trusted, port) })
	return n
}

// differsAt reports whether the files of two revisions prove that the target of an entry has TLS in only one of them.
func (n Needs) differsAt(other Needs, e expose.Entry) bool {
	own := n.Classes[e.TargetPort.IntVal]
	others := other.Classes[e.TargetPort.IntVal]
	return own != "" && others != "" && own != others
}

// lacksListenerOf reports whether an entry must wait, because the gateways of n do not listen on its target.
//
// The files usually show all listeners of n. With a custom image or initCmds, the files are incomplete, and n may
// listen on any port. The entry then waits only if the desired files have its listener, and the target has no clients
// yet. For example, one edit adds a handler on port 8082 and exposes that port. The port waits for the new gateways. If
// the Service already sends clients to port 8082, the port stays.
//
// If the desired revision lacks the listener too, for example because the ConfigMap has moved the listener before the
// spec has, the entry also waits unless its target already has clients.
func (n Needs) lacksListenerOf(desired Needs, e expose.Entry, published []expose.Entry) bool {
	if n.Serves(e) {
		return false
	}
	hasClients := slices.ContainsFunc(n.Entries, e.SameTarget) || slices.ContainsFunc(published, e.SameTarget)
	if !desired.Serves(e) {
		return !hasClients
	}
	isProvenByFiles := !slices.Contains(desired.Trusted, e.TargetPort.IntVal)
	return n.IsComplete || (isProvenByFiles && !hasClients)
}

// RunsAsRoot returns [Needs.RunsAsRoot] for an effective spec.
func RunsAsRoot(spec *v1beta3.DataPowerServiceSpec) bool {
	return ptr.Deref(spec.RunAsRoot, false) && spec.ServiceAccountName == ""
}

// Beside returns the needs of an older revision in the light of the desired one. A custom image may open any port, so
// the older revision took a new target on trust. If the listener has moved only in the desired revision, the older
// revision gets its former entry back.
//
// For example, the files open 8080, and targetPort becomes 8081. Entries then has 8081, and Former has 8080. If the
// next revision's files open 8081, the older gateways get clients on 8080 again.
func (n Needs) Beside(desired Needs) Needs {
	cameLater := func(port int32) bool {
		hasTarget := func(e expose.Entry) bool { return e.TargetPort.IntVal == port }
		wasMoved := slices.Contains(n.Trusted, port) && !slices.ContainsFunc(n.Former, hasTarget)
		return wasMoved && slices.Contains(desired.Open, port) && !slices.Contains(desired.Trusted, port)
	}
	n.Open = filter(n.Open, not(cameLater))
	n.Entries = holdBack(n.Entries, n.Former, not(n.Serves), n.Serves)
	return n
}

// WithEntriesOf returns the needs of the stable revision while only a site change separates it from the desired one.
// Both revisions then have the same listeners, unless a chart value has moved one, so an edit of an entry fits both.
func (n Needs) WithEntriesOf(desired Needs) Needs {
	if !slices.Equal(n.WithoutTrust().Open, desired.WithoutTrust().Open) || !maps.Equal(n.Classes, desired.Classes) {
		return n
	}
	desired.PullSecrets = n.PullSecrets
	desired.RunsAsRoot = n.RunsAsRoot
	return desired
}
