// SPDX-License-Identifier: Apache-2.0

// Package histories explores what can happen to a DataPowerService. A history is the shape of a service and a sequence
// of events. [Generate] draws a history from a seed, a [Checker] judges what happens while the history runs, and
// [Shrink] makes a failing history short. [Parse] reads a printed history, so that it can be replayed.
//
// The package calls neither Kubernetes nor the operator. So the test of the pure state machine and the test of the real
// programs can share it. Each of these tests runs a history in the same way:
//
//  1. Install a service of the shape, and wait until all its pods are ready.
//  2. Carry out each event and its wait. An event that does not apply, such as a resume without a pause, does nothing.
//  3. Carry out the events of [Recovery], wait until all is quiet, and call [Checker.End].
package histories

import (
	"maps"
	"slices"
)

// History is a service and what happens to it.
type History struct {
	Shape  Shape
	Events []Event
}

// MaxReplicas is the largest number of gateways in a history.
const MaxReplicas = 4

// MaxPods is [MaxReplicas] and the extra pod of an update.
const MaxPods = MaxReplicas + 1

// Shape is the service at its installation.
type Shape struct {
	Replicas int
	// Gate means that the service's own spec has the rollout gate. See also [GateValueOn].
	Gate bool
	// Requests means that this gate has the [StrictRequests] from the start.
	Requests     bool
	Peering      bool
	Volumes      bool
	OrderedReady bool
	// Exposed means that the service has a Service for clients from the start. Only then can its listener move.
	Exposed bool
	// Ingress or else Route publishes the first port of an exposed service under a host.
	Ingress, Route bool
	// WrongStart means that the installation fails the gate's requests, until the user corrects it before the first
	// event. It has no effect without Requests.
	WrongStart bool
	// Restricted means that the chart values ask for a NetworkPolicy in the mode Restricted.
	Restricted bool
	// Surge means that the spec has updateStrategy.maxSurge: 1. It excludes Peering, Volumes and a Partition.
	Surge bool
	// Held means that site changes are held from the start. See [HoldSite].
	Held bool
	// SiteGate means that the chart values have the rollout gate from the start. See [GateValueOn].
	SiteGate bool
	// NodePorts means that each entry of an exposed service has a node port.
	NodePorts bool
	// Soak means that the gate has soakSeconds, and Supervised that it has autoPromote: false. Both need Gate.
	Soak, Supervised bool
	// Partition is the partition of the manual update mode. With 0, the mode is automatic.
	Partition int
}

// Manual reports whether the user decides which pods are updated.
func (s Shape) Manual() bool { return s.Partition > 0 }

// AllowsSurge reports whether maxSurge: 1 would give the service an extra pod.
func (s Shape) AllowsSurge() bool { return !s.Peering && !s.Volumes && !s.Manual() }

// Event is something that a user does or that goes wrong, and the wait before the next event.
type Event struct {
	Kind Kind
	// Number is the number of replicas for [Scale] and [OutsideScale], and the pod's ordinal for [DeletePod] and
	// [EvictPod].
	Number int
	// Subject is a key of [Examples] for [Field], the requests that fail for [WebhookDown], the gate's new requests
	// for [EditRequests], and the edits for [Ports] and [BadPorts].
	Subject string
	Wait    Wait
}

// Kind says what happens in an event. Its value is its text form.
type Kind string

// These events change the inputs of the service. A mistake stays in later changes until it is corrected or undone.
const (
	// GoodSpec changes the pod template through the spec.
	GoodSpec Kind = "good-spec"
	// GoodFile changes a configuration file in a ConfigMap.
	GoodFile Kind = "good-file"
	// BadFile makes a configuration file name a missing file. The pod starts, but an object of the gateway is down.
	BadFile Kind = "bad-file"
	FixFile Kind = "fix-file"
	// BadResponse makes a listener run a script with a wrong response. All objects of the gateway stay up.
	BadResponse Kind = "bad-response"
	FixResponse Kind = "fix-response"
	// EditRequests replaces the requests of the rollout gate, if the shape has the gate. It changes no pod.
	EditRequests Kind = "requests"
	// BadNode sets a node selector that no node has, so the pod cannot start.
	BadNode Kind = "bad-node"
	FixNode Kind = "fix-node"
	// Invalid makes the spec name a ConfigMap that does not exist, so the operator refuses the spec.
	Invalid    Kind = "invalid"
	FixInvalid Kind = "fix-invalid"
	// DeleteInput deletes a ConfigMap that the spec names, and RestoreInput creates it again as it was.
	DeleteInput  Kind = "delete-input"
	RestoreInput Kind = "restore-input"
	// Expose adds a Service to the spec. It changes no pod.
	Expose Kind = "expose"
	// Field carries out one of the [Examples].
	Field Kind = "field"
	// NewVersion sets a version whose licence the spec lacks. The pods change only when License adds that licence.
	NewVersion Kind = "new-version"
	License    Kind = "license"
	// Pin writes the chart value of the last [Values] event into the spec.
	Pin Kind = "pin"
	// Prune deletes the ConfigMaps that the spec no longer names, as a pipeline does. It changes no pod.
	Prune Kind = "prune"
	// Label adds a label to the service through the defaulting webhook. It changes no pod. Only an [opening] draws it.
	Label Kind = "label"
)

// These events change the chart values of the site.
const (
	// Values changes the pod template, and RevertValues takes all such changes back.
	Values       Kind = "values"
	RevertValues Kind = "revert-values"
	// BadValues adds a node selector that no node has, and FixValues removes that selector.
	BadValues Kind = "bad-values"
	FixValues Kind = "fix-values"
	// GateValueOn sets the chart value rolloutGate, and GateValueOff removes it.
	GateValueOn  Kind = "gate-value-on"
	GateValueOff Kind = "gate-value-off"
	// SurgeValueOn sets the chart value updateStrategy.maxSurge to 1, and SurgeValueOff removes it.
	SurgeValueOn  Kind = "surge-value-on"
	SurgeValueOff Kind = "surge-value-off"
	// HoldSite sets siteChanges.maxConcurrent to 0, and ReleaseSite removes that limit.
	HoldSite    Kind = "hold-site"
	ReleaseSite Kind = "release-site"
	// Shipper adds a sidecar that reads a key of a Secret. A further such event only selects the Secret's other key.
	// The sidecar comes with the default [ProbeGrace], which the defaulting webhook could store in the spec.
	Shipper Kind = "shipper"
	// BadShipper adds a mount below the volume of a shape with Volumes, so the operator refuses the service's changes.
	// FixShipper removes that mount.
	BadShipper Kind = "bad-shipper"
	FixShipper Kind = "fix-shipper"
)

// ProbeGrace is the chart value defaults.livenessProbe.terminationGracePeriodSeconds after [Shipper].
const ProbeGrace = 30

// Site has the chart values that a history changes.
type Site struct {
	// Change and Mistake are the numbers of the last [Values] and [BadValues] events that are in force, or 0.
	Change, Mistake   int
	Gate, Surge, Held bool
	// ShipperKey is the key that the sidecar of [Shipper] reads, which is 1 or 2. It is 0 without that sidecar.
	ShipperKey int
	// HasBadMount is true from [BadShipper] to [FixShipper].
	HasBadMount bool
}

// Misfits reports whether the chart values conflict with the spec of a service.
func (s Site) Misfits(shape Shape) bool { return s.HasBadMount && shape.Volumes }

// FirstSite returns the chart values of the installation.
func (s Shape) FirstSite() Site { return Site{Gate: s.SiteGate, Held: s.Held} }

// After returns the chart values after an event with a number above 0. isSiteEvent is false for all other events.
func (s Site) After(kind Kind, number int) (after Site, isSiteEvent bool) {
	switch kind {
	case Values:
		s.Change = number
	case RevertValues:
		s.Change = 0
	case BadValues:
		s.Mistake = number
	case FixValues:
		s.Mistake = 0
	case GateValueOn, GateValueOff:
		s.Gate = kind == GateValueOn
	case SurgeValueOn, SurgeValueOff:
		s.Surge = kind == SurgeValueOn
	case HoldSite, ReleaseSite:
		s.Held = kind == HoldSite
	case Shipper:
		s.ShipperKey = s.ShipperKey%2 + 1
	case BadShipper, FixShipper:
		s.HasBadMount = kind == BadShipper
	default:
		return s, false
	}
	return s, true
}

// These events move the gateways' listener to a new port, together with the target port of the Service.
const (
	// Move needs one edit, because the spec names a new ConfigMap.
	Move Kind = "move"
	// BadMove also makes the mistake of [BadNode] in that edit.
	BadMove Kind = "bad-move"
	// MoveFileFirst and MoveSpecFirst edit the ConfigMap and the spec one after the other, as kubectl apply does with a
	// folder.
	MoveFileFirst Kind = "move-file-first"
	MoveSpecFirst Kind = "move-spec-first"
)

// These events edit the ports, hosts and listeners of an exposed service. See [Door.Edit].
const (
	// Ports makes all edits of its subject in one write.
	Ports Kind = "ports"
	// BadPorts also makes the mistake of [BadNode] in that write.
	BadPorts Kind = "bad-ports"
)

func (k Kind) editsDoor() bool { return k == Ports || k == BadPorts }

// These events are commands of the user.
const (
	Pause     Kind = "pause"
	Resume    Kind = "resume"
	Accept    Kind = "accept"
	Undo      Kind = "undo"
	Scale     Kind = "scale"
	Stop      Kind = "stop"
	Start     Kind = "start"
	Hibernate Kind = "hibernate"
	Wake      Kind = "wake"
	// Retry asks to repeat the check of a rejected change.
	Retry Kind = "retry"
	// IgnoreDrift adds an ignore-drift rule on the field of the pod that its subject names, until RepairDrift.
	IgnoreDrift Kind = "ignore-drift"
	RepairDrift Kind = "repair-drift"
	// SurgeOff sets maxSurge to 0 in a shape with Surge, and SurgeOn sets it to 1 again.
	SurgeOff Kind = "surge-off"
	SurgeOn  Kind = "surge-on"
)

// These events come from other programs in the cluster.
const (
	// OutsideScale leaves the StatefulSet's replicas to another program for the rest of the history, through the
	// annotation ignore-drift. That program then sets a number.
	OutsideScale Kind = "outside-scale"
	// WebhookDown makes an admission webhook fail some requests of the operator, until WebhookUp.
	WebhookDown Kind = "webhook-down"
	WebhookUp   Kind = "webhook-up"
	// NoRoom leaves room only for the wanted number of pods, until MakeRoom.
	NoRoom   Kind = "no-room"
	MakeRoom Kind = "make-room"
)

// The subjects of [WebhookDown].
const (
	PodCreations = "pod-creations"
	PodDeletions = "pod-deletions"
	SetWrites    = "statefulset-writes"
)

// DriftRules has the rule for each subject of [IgnoreDrift].
var DriftRules = map[string]string{
	"volumes": "StatefulSet:/spec/template/spec/volumes",
	"image":   "StatefulSet:/spec/template/spec/containers/0/image",
}

// The subjects of [EditRequests].
const (
	// StrictRequests check the body of the response, so they notice a [BadResponse].
	StrictRequests = "strict"
	// LenientRequests check only the status, so a [BadResponse] passes them.
	LenientRequests = "lenient"
	NoRequests      = "none"
)

// FirstRequests returns the requests with which the service is installed, as a subject of [EditRequests].
func (s Shape) FirstRequests() string {
	if s.Gate && s.Requests {
		return StrictRequests
	}
	return NoRequests
}

// subjects returns the subjects that an event of this kind can have.
func (k Kind) subjects() []string {
	switch k {
	case Field:
		return slices.Sorted(maps.Keys(Examples))
	case WebhookDown:
		return []string{PodCreations, PodDeletions, SetWrites}
	case IgnoreDrift:
		return slices.Sorted(maps.Keys(DriftRules))
	case EditRequests:
		return []string{StrictRequests, LenientRequests, NoRequests}
	default:
		return nil
	}
}

// condition returns the event that is in force after an event of this kind.
func (k Kind) condition() Kind {
	if k == BadMove || k == BadPorts {
		return BadNode
	}
	return k
}

// These events are losses.
const (
	DeletePod Kind = "delete-pod"
	// EvictPod asks the eviction API to delete a pod, as a drain does. The PodDisruptionBudget may refuse.
	EvictPod Kind = "evict-pod"
	// DeleteStatefulSet deletes the StatefulSet with its pods, and OrphanStatefulSet deletes it without them.
	DeleteStatefulSet Kind = "delete-statefulset"
	OrphanStatefulSet Kind = "orphan-statefulset"
	// Restore takes a backup and restores it into another namespace, where the history goes on.
	Restore Kind = "restore"
	// KillHelmOperator and KillSidecar kill a container of the operator, which starts again after the event's wait.
	KillHelmOperator Kind = "kill-helm-operator"
	KillSidecar      Kind = "kill-sidecar"
)

// Wait says how long a history waits after an event. Its value is its text form.
type Wait string

// The waits let the next event meet a rollout at different points.
const (
	NoWait Wait = "now"
	// Briefly is long enough for the operator to react, and too short for a rollout.
	Briefly Wait = "briefly"
	// UntilPod waits until a pod of the desired version exists, or else until all is quiet.
	UntilPod Wait = "pod"
	// UntilReady waits until a pod of the desired version is ready, or else until all is quiet.
	UntilReady Wait = "ready"
	UntilQuiet Wait = "quiet"
)

// Recovery returns the events that end every history. They correct all inputs and let the service run.
func Recovery() []Event {
	var events []Event
	for _, kind := range []Kind{
		WebhookUp, MakeRoom, RestoreInput, FixInvalid, FixFile, FixResponse, FixNode, License, FixValues, ReleaseSite,
		FixShipper, RepairDrift, ReturnNode, Resume, Wake, Start,
	} {
		events = append(events, Event{Kind: kind, Wait: NoWait})
	}
	return events
}

// Needs reports whether an event of [Recovery] can have an effect after the history. A test may skip the others.
func (h History) Needs(correction Kind) bool {
	return slices.ContainsFunc(allOdds, func(o odds) bool {
		isEnded := func(e Event) bool { return e.Kind.condition() == o.ends }
		return o.kind == correction && slices.ContainsFunc(h.Events, isEnded)
	}) || (correction == ReleaseSite && h.Shape.Held)
}

// MayNeedRetry reports whether a rejection may outlast [Recovery]. A rejection stays after a lack of room has ended,
// after the chart values have lost the gate, and after the correction of a wrong value that the user had accepted. The
// user then follows the status: see [Checker.Remedy].
func (h History) MayNeedRetry() bool {
	has := func(kind Kind) bool {
		return slices.ContainsFunc(h.Events, func(e Event) bool { return e.Kind == kind })
	}
	mayHaveAcceptedMistake := has(BadValues) && has(Accept)
	mayHaveFailedInSoak := slices.ContainsFunc(h.Events, Event.harmsCanary)
	return has(NoRoom) || has(GateValueOff) || has(Abort) || mayHaveAcceptedMistake || mayHaveFailedInSoak
}
