// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// history is what rollout undo knows about the past of a service.
type history struct {
	revisions
	// record is nil if the operator keeps no record, or the user may not read the record.
	record *rolloutstate.Record
	// inputsEdited is true if a ConfigMap has content that the operator has not deployed.
	inputsEdited bool
}

// sealKeyOf returns the key that has sealed the record of a service. It is empty if the key does not exist.
func sealKeyOf(ctx context.Context, c Clients, service client.Object) (string, error) {
	return datapowerservice.SealKey(ctx, service, references.NewReader(c.Objects, c.Objects))
}

// readHistory checks the seal of the record unless sealKey is empty.
func readHistory(ctx context.Context, c Clients, r revisions, sealKey string) (history, error) {
	h := history{revisions: r}
	switch record, err := rolloutstate.ReadRecord(ctx, c.Objects, client.ObjectKeyFromObject(r.service), sealKey); {
	case errors.Is(err, rolloutstate.ErrNotSealed):
		return h, fmt.Errorf("ConfigMap %s: %w: wait until the operator has restored it, or edit the DataPowerService",
			rolloutstate.RecordName(r.service.Name), err)
	case err == nil:
		h.record = &record
	case !unavailable(err):
		return h, err
	}
	var err error
	h.inputsEdited, err = h.differsFromInputs(ctx, c)
	return h, err
}

// undeployed reports whether the operator has refused the last change, or has not applied it yet.
func (h history) undeployed() bool { return h.inputsEdited || !h.applied() || h.failure() != nil }

// undoTarget is the revision that rollout undo goes back to. Its Template is empty if only a DataPowerRollout is known.
type undoTarget struct {
	rolloutstate.Revision
	title string
}

// findTarget returns the revision with a number of rollout history, or for 0 the revision before the last change.
func (h history) findTarget(number int64) (undoTarget, error) {
	if number == 0 && h.record != nil && !h.predatesRecord() {
		return h.targetInRecord()
	}
	for i := range h.rollouts {
		if rollout := &h.rollouts[i]; h.selects(number, rollout) {
			return h.complete(rolloutstate.Revision{Name: rollout.Name}), nil
		}
	}
	if number != 0 {
		return undoTarget{}, fmt.Errorf("%w: there is no revision %d, see kubectl datapower rollout history",
			ErrNoRevision, number)
	}
	return undoTarget{}, fmt.Errorf("%w: no earlier revision is complete, and ConfigMap %s is missing or you may not "+
		"read it. Choose a revision of kubectl datapower rollout history with --to-revision, or edit the "+
		"DataPowerService", ErrNoRevision, rolloutstate.RecordName(h.service.Name))
}

// selects reports whether a rollout has the number. The number 0 selects complete rollouts before the last change.
func (h history) selects(number int64, rollout *v1beta1.DataPowerRollout) bool {
	if number != 0 {
		return numberOf(*rollout) == number
	}
	return rollout.Status.WorkComplete && (rollout != h.current() || h.undeployed())
}

// predatesRecord reports whether the last change was complete before the operator kept a record. The DataPowerRollouts
// then know better which revision came before.
func (h history) predatesRecord() bool {
	isRecovered := h.record.Previous == nil || len(h.record.Previous.Spec) == 0
	hasEarlier := slices.ContainsFunc(h.rollouts, func(rollout v1beta1.DataPowerRollout) bool {
		return rollout.Status.WorkComplete && rollout.Name != h.record.Desired.Name
	})
	return isRecovered && hasEarlier && !h.record.HasCandidate() && !h.undeployed()
}

func (h history) targetInRecord() (undoTarget, error) {
	earlier := h.record.Previous
	if h.record.HasCandidate() || h.undeployed() {
		earlier = cmp.Or(h.record.Stable, &h.record.Desired) // Stable is nil until a first gateway has become ready.
	}
	if earlier == nil {
		return undoTarget{}, fmt.Errorf("%w: there is no earlier revision", ErrNoRevision)
	}
	return h.complete(*earlier), nil
}

// complete adds what the record and the rollouts know about a revision. The record wins, because a rollout has only
// the spec from its beginning.
func (h history) complete(known rolloutstate.Revision) undoTarget {
	t := undoTarget{Revision: known, title: "the earlier revision"}
	if known.Name == "" {
		return t
	}
	t.title = "revision " + known.Name
	if h.record != nil && known.Template == nil {
		for _, recorded := range []*rolloutstate.Revision{h.record.Previous, h.record.Stable, &h.record.Desired} {
			if recorded != nil && recorded.Name == known.Name {
				t.Revision = *recorded
			}
		}
	}
	for _, rollout := range h.rollouts {
		if rollout.Name != known.Name {
			continue
		}
		t.title = fmt.Sprintf("revision %d", numberOf(rollout))
		if len(t.Spec) == 0 {
			t.Spec = json.RawMessage(rollout.Annotations[datapower.ServiceSpecAnnotation])
		}
	}
	return t
}

// The consequences of an undo for the gateways. Each one completes the sentence "This changes the spec, and ...".
const (
	replacesGateways = "replaces gateways"
	replacesNone     = "replaces no gateway"
	mayReplace       = "may replace gateways"
)

// consequence says whether gateways are replaced. exact is true if the undo restores all inputs of the target.
func (h history) consequence(t undoTarget, exact bool) string {
	noGateways := h.set.Spec.Replicas != nil && *h.set.Spec.Replicas == 0
	switch {
	case noGateways:
		return replacesNone
	case h.record == nil || h.record.Stable == nil:
		return mayReplace
	}
	accepted := rolloutstate.Accepted(h.service, h.record.Desired.Name)
	rejected := h.record.Rejection.Rejected() && !accepted
	allRunStable := !h.record.HasCandidate() || rejected
	switch {
	case t.Hash != h.record.Stable.Hash && t.Hash != h.record.Desired.Hash:
		return replacesGateways
	case t.Hash == h.record.Stable.Hash && allRunStable && exact:
		return replacesNone
	}
	return mayReplace
}
