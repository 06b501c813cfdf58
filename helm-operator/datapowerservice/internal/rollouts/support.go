// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/support"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// supportOf returns what the pods of a newly rendered revision need from the other rendered objects. hash is that
// of the revision.
func (s *Stager) supportOf(
	record rolloutstate.Record, cr *unstructured.Unstructured, rendered []*unstructured.Unstructured, hash string,
	ports lint.Ports,
) (json.RawMessage, error) {
	uses := record.InUse(nil)
	if previous := record.Previous; previous != nil && previous.Hash == hash { // The user has undone a change.
		uses = append(uses, rolloutstate.Use{Support: previous.Support})
	}
	var earlier []support.Needs
	for _, use := range uses {
		needs, err := support.Decode(use.Support)
		if err != nil {
			return nil, err
		}
		earlier = append(earlier, needs)
	}
	service, err := s.Services.Effective(cr)
	if err != nil {
		return nil, err
	}
	return json.Marshal(support.NeedsOf(service, rendered, ports, earlier...))
}

// editSupport changes the needs of a revision, if the revision has any.
func editSupport(r *rolloutstate.Revision, change func(support.Needs) support.Needs) error {
	needs, err := support.Decode(r.Support)
	if err == nil && r.Support != nil {
		r.Support, err = json.Marshal(change(needs))
	}
	return err
}

// correctSupport applies to all revisions what the change of the desired revision says about their needs.
func correctSupport(record, before rolloutstate.Record) (rolloutstate.Record, error) {
	previous, previousErr := support.Decode(before.Desired.Support)
	desired, desiredErr := support.Decode(record.Desired.Support)
	correct := func(n support.Needs) support.Needs { return n.Beside(desired).Follow(previous, desired) }
	record, err := record.Edit(func(r *rolloutstate.Revision) error { return editSupport(r, correct) })
	if err == nil && record.HasCandidate() && rolloutstate.SameUsersPart(*record.Stable, record.Desired) {
		err = editSupport(record.Stable, func(n support.Needs) support.Needs { return n.WithEntriesOf(desired) })
	}
	return record, cmp.Or(previousErr, desiredErr, err)
}

// arrange returns the rendered objects as the revisions in use need them, and notes that arrangement in the record.
func (s *Stager) arrange(
	record *rolloutstate.Record, in values.Staging, pods []rolloutstate.Pod, rendered []*unstructured.Unstructured,
) ([]*unstructured.Unstructured, error) {
	service, specErr := s.Services.Effective(in.Resource)
	arrangement, arrangeErr := arrangementOf(*record, pods)
	var deployed support.Arrangement
	if json.Unmarshal(record.Arranged, &deployed) == nil && mustStay(deployed, arrangement, in, pods) {
		arrangement = deployed
	}
	encoded, err := json.Marshal(arrangement)
	if err = cmp.Or(specErr, arrangeErr, err); err != nil {
		return nil, err
	}
	record.Arranged, record.IsNarrowed, record.Selected = encoded, arrangement.IsNarrowed, ""
	if arrangement.AwaitsSwitch {
		record.Selected = arrangement.Selected
	}
	return arrangement.Apply(service, rendered, in.Render)
}

func arrangementOf(record rolloutstate.Record, pods []rolloutstate.Pod) (support.Arrangement, error) {
	uses := record.InUse(pods)
	arrangement, err := support.Arrange(uses)
	arrangement.MayHaveExtraPod = record.Policy.Surge && len(uses) > 1
	return arrangement, err
}

// mustStay reports whether the deployed arrangement stays, because the next one needs an object that cannot be written.
// The rollout then goes on waiting for the client Service, and no Ingress changes without its port.
func mustStay(deployed, next support.Arrangement, in values.Staging, pods []rolloutstate.Pod) bool {
	service := apply.Ref{GroupKind: schema.GroupKind{Kind: "Service"}, Name: in.Resource.GetName()}
	hasEndpoint := slices.ContainsFunc(pods, func(pod rolloutstate.Pod) bool {
		return pod.Ready && (deployed.Selected == "" || deployed.Selected == pod.Revision)
	})
	namesPorts := func(ref apply.Ref) bool { return strings.HasSuffix(ref.Group, "networking.k8s.io") }
	wouldMoveInPart := slices.ContainsFunc(in.LeftOut, namesPorts) &&
		!equality.Semantic.DeepEqual(deployed.Entries, next.Entries)
	return slices.Contains(in.LeftOut, service) || (wouldMoveInPart && hasEndpoint)
}

// isArranged reports whether the objects around the pods still fit the revisions in use. It sends no request.
func (s *Stager) isArranged(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	pods, err := s.pods(ctx, cr)
	if err != nil {
		return false, err
	}
	record := s.Record(cr)
	arrangement, err := arrangementOf(record, pods)
	encoded, encodeErr := json.Marshal(arrangement)
	return bytes.Equal(encoded, record.Arranged), errors.Join(err, encodeErr)
}
