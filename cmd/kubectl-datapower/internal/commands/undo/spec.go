// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// specFields is a spec as its top-level fields. An undo keeps a field or takes it back as a whole.
type specFields map[string]json.RawMessage

func fieldsOf(spec v1beta3.DataPowerServiceSpec) (specFields, error) {
	var fields specFields
	text, err := json.Marshal(spec)
	if err == nil {
		err = json.Unmarshal(text, &fields)
	}
	if err != nil {
		return nil, fmt.Errorf("write the spec: %w", err)
	}
	return fields, nil
}

// recordedFields decodes a recorded spec. Its persistent volumes get the size and deleteClaim of the live spec: a
// volume cannot shrink, and an undo must not decide that data is deleted. If the operator has held entries of
// spec.expose back, the result has the entries with which the revision has served.
func recordedFields(recorded []byte, live v1beta3.DataPowerServiceSpec, served expose.Listeners) (specFields, error) {
	var spec v1beta3.DataPowerServiceSpec
	if err := json.Unmarshal(recorded, &spec); err != nil {
		return nil, fmt.Errorf("read the recorded spec: %w", err)
	}
	if !servesAll(served, spec.Expose) {
		spec.Expose.Ports = expose.Ports(served.Entries, spec.Expose.Type)
	}
	for i, earlier := range spec.Storage {
		for _, volume := range live.Storage {
			if volume.Path == earlier.Path && volume.Type == v1beta3.StorageTypePersistent {
				spec.Storage[i].Size, spec.Storage[i].DeleteClaim = volume.Size, volume.DeleteClaim
			}
		}
	}
	return fieldsOf(spec)
}

// servesAll reports whether a revision has the listeners for spec.expose. It is true if the listeners are unknown.
func servesAll(served expose.Listeners, exposed *v1beta3.Expose) bool {
	isUnserved := func(e expose.Entry) bool { // A target that was dead for the revision too is no reason to go back.
		return !served.MaySpeak(e) || (!served.Serves(e) && !slices.ContainsFunc(served.Entries, e.SameTarget))
	}
	return len(served.Entries) == 0 || !slices.ContainsFunc(expose.Entries(exposed), isUnserved)
}

// applyTo returns a copy of the service with this spec.
func (s specFields) applyTo(service *v1beta3.DataPowerService) (*v1beta3.DataPowerService, error) {
	out := service.DeepCopy()
	out.Spec = v1beta3.DataPowerServiceSpec{}
	text, err := json.Marshal(s)
	if err == nil {
		err = json.Unmarshal(text, &out.Spec)
	}
	if err != nil {
		return nil, fmt.Errorf("read the spec: %w", err)
	}
	return out, nil
}

// with returns a copy in which one field is as in the source.
func (s specFields) with(field string, source specFields) specFields {
	out := maps.Clone(s)
	if out[field] = source[field]; source[field] == nil {
		delete(out, field)
	}
	return out
}

// differences returns the sorted names of the fields that differ in another spec.
func (s specFields) differences(other specFields) []string {
	return slices.DeleteFunc(sets.List(sets.KeySet(s).Union(sets.KeySet(other))), func(field string) bool {
		return bytes.Equal(s[field], other[field])
	})
}

// changesListenerOf reports whether a port that an earlier spec exposes has another target port or protocol now. Such
// an edit goes together with a change of the gateway's listener, and the earlier revision has the earlier listener.
func (s specFields) changesListenerOf(earlier specFields, served expose.Listeners) bool {
	var before, after v1beta3.Expose
	if json.Unmarshal(earlier["expose"], &before) != nil || json.Unmarshal(s["expose"], &after) != nil {
		return false // One of the specs exposes nothing.
	}
	listenerOf := func(port v1beta3.ExposedPort) string {
		return fmt.Sprintf("%d/%s", ptr.Deref(port.TargetPort, port.Port), cmp.Or(port.AppProtocol, "http"))
	}
	listeners := map[string]string{}
	for _, port := range before.Ports {
		listeners[port.Name] = listenerOf(port)
	}
	return !servesAll(served, &after) || slices.ContainsFunc(after.Ports, func(port v1beta3.ExposedPort) bool {
		listener, found := listeners[port.Name]
		return found && listener != listenerOf(port)
	})
}

// fittedTo returns a spec whose ports and requests fit the gateways of an earlier spec.
func (s specFields) fittedTo(earlier specFields, served expose.Listeners) (specFields, error) {
	fitted, err := s.withPortsOf(earlier, served)
	if err != nil {
		return nil, err
	}
	return fitted.withRequestsOf(earlier)
}

// withPortsOf returns a spec with the ports of an earlier spec, if a listener has changed since. The other settings of
// spec.expose stay, so that an undo admits no further clients.
func (s specFields) withPortsOf(earlier specFields, served expose.Listeners) (specFields, error) {
	const field = "expose"
	if !s.changesListenerOf(earlier, served) {
		return s, nil
	}
	var now, before any
	if err := errors.Join(json.Unmarshal(s[field], &now), json.Unmarshal(earlier[field], &before)); err != nil {
		return nil, fmt.Errorf("read spec.expose: %w", err)
	}
	text, err := json.Marshal(expose.WithPortsOf(now, before))
	return s.with(field, specFields{field: text}), err
}

// withRequestsOf returns a copy whose rollout gate has the requests of an earlier spec. Requests describe the responses
// of one revision, so with the newer requests, the gate could reject the revision that the user goes back to.
func (s specFields) withRequestsOf(earlier specFields) (specFields, error) {
	const field = "rolloutGate"
	if s[field] == nil {
		return s, nil
	}
	var gate, before v1beta3.RolloutGate
	err := json.Unmarshal(s[field], &gate)
	if err == nil && earlier[field] != nil {
		err = json.Unmarshal(earlier[field], &before)
	}
	if err != nil {
		return nil, fmt.Errorf("read spec.rolloutGate: %w", err)
	}
	gate.Requests = before.Requests
	text, err := json.Marshal(gate)
	return s.with(field, specFields{field: text}), err
}

// specUndo decides which fields of the spec an undo takes back.
type specUndo struct {
	// live is the stored spec, deployed the last spec that the operator applied, and target the spec to go back to.
	live, deployed, target specFields
	// served describes the listeners of the target. It is empty if the record lacks the target.
	served expose.Listeners
	// refused are the fields of the live spec for which the operator refuses the last change.
	refused   []string
	effectsOf func(specFields) (effects, error)
}

// result returns the target with every newer setting that restarts no gateway and leaves the spec valid. Such a
// setting keeps its live value. If the live value is the mistake, the setting gets its deployed value.
func (u specUndo) result(valid func(specFields) bool) (specFields, error) {
	wanted, err := u.effectsOf(u.target)
	if err != nil {
		return nil, err
	}
	result := u.target
	for _, field := range sets.List(sets.New(u.target.differences(u.live)...).Insert(u.refused...)) {
		sources := []specFields{u.live, u.deployed}
		if slices.Contains(u.refused, field) {
			sources = sources[1:]
		}
		for _, source := range sources {
			trial, err := result.with(field, source).fittedTo(u.target, u.served)
			if err != nil {
				return nil, err
			}
			e, err := u.effectsOf(trial)
			if err == nil && e.gateway == wanted.gateway && valid(trial) {
				result = trial
				break
			}
		}
	}
	return result, nil
}

// blame returns the undeployed fields that caused a failure. These are the fields that change a refused object. If
// there are none, and no edit for the gateways can explain the failure, all undeployed fields count.
func (u specUndo) blame(failure *metav1.Condition, refused []v1beta3.RefusedObject, inputsEdited bool) []string {
	notTheSpec := []string{
		datapower.ReasonReferenceNotFound, datapower.ReasonReferenceUnusable, datapower.ReasonGeneratedSecretLost,
		datapower.ReasonClusterError, datapower.ReasonChangeHeldBack,
	}
	if failure == nil || slices.Contains(notTheSpec, failure.Reason) {
		return nil
	}
	before, err := u.effectsOf(u.deployed)
	if err != nil {
		return nil
	}
	undeployed, explained := u.deployed.differences(u.live), inputsEdited
	var named []string
	for _, field := range undeployed {
		switch after, err := u.effectsOf(u.deployed.with(field, u.live)); {
		case err != nil || after.gateway != before.gateway: // The undo takes this field back in any case.
			explained = true
		case failure.Type == datapower.ConditionReleaseFailed && changesAny(refused, before, after):
			named = append(named, field)
		}
	}
	if len(named) > 0 || explained {
		return named
	}
	return undeployed
}

// changesAny reports whether one of the objects is new or different afterwards.
func changesAny(objects []v1beta3.RefusedObject, before, after effects) bool {
	return slices.ContainsFunc(objects, func(object v1beta3.RefusedObject) bool {
		key := object.Kind + " " + object.Name
		return after.objects[key] != nil && !reflect.DeepEqual(after.objects[key], before.objects[key])
	})
}
