// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"encoding/json"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/support"
	"github.com/datapower-operator/datapower-operator/internal/commonmeta"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// supportOf returns what the pods of a newly rendered revision need from the other rendered objects. hash is that
// of the revision.
func (s *Stager) supportOf(
	record rolloutstate.Record, cr *unstructured.Unstructured, rendered []*unstructured.Unstructured, hash string,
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
	return json.Marshal(support.NeedsOf(rendered, cr.GetName(), s.Services.Ports(cr), earlier...))
}

// arrange returns the rendered objects as the revisions in use need them, and notes that arrangement in the record.
func arrange(
	record *rolloutstate.Record, pods []rolloutstate.Pod, service string, rendered []*unstructured.Unstructured,
) ([]*unstructured.Unstructured, error) {
	arrangement, arrangeErr := support.Arrange(record.InUse(pods))
	desired, decodeErr := support.Decode(record.Desired.Support)
	digest, digestErr := arrangement.Digest()
	if record.Arrangement, record.Selected = digest, ""; arrangement.AwaitsSwitch {
		record.Selected = arrangement.Selected
	}
	objects, err := arrangement.Apply(rendered, service, desired)
	// A kept object was rendered for an earlier revision, with the common metadata of that time.
	for i := len(rendered); i < len(objects); i++ {
		objects[i] = objects[i].DeepCopy()
		commonmeta.On(rendered[workloadIn(rendered, service)]).AddTo(objects[i])
	}
	return objects, errors.Join(arrangeErr, decodeErr, digestErr, err)
}

// isArranged reports whether the objects around the pods still fit the revisions in use. It sends no request.
func (s *Stager) isArranged(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	pods, err := s.pods(ctx, cr)
	if err != nil {
		return false, err
	}
	record := s.Record(cr)
	arrangement, err := support.Arrange(record.InUse(pods))
	digest, digestErr := arrangement.Digest()
	return digest == record.Arrangement, errors.Join(err, digestErr)
}
