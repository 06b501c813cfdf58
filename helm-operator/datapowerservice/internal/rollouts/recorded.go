// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// Recorded returns the revisions with which a service can be operated while its spec cannot be deployed, the best one
// first. That is normally the desired revision.
//
// The stable revision replaces a desired revision that never reached the StatefulSet, because the user may have
// reverted that change. It also stands in for an untried gated candidate, whose pods the API server may refuse.
func (s *Stager) Recorded(ctx context.Context, in values.Staging) ([]rolloutstate.Revision, error) {
	set, err := setOf(ctx, s.Cached, in.Resource)
	mayBeUnwritten := s.Record(in.Resource).Contradicts(in.DeployedInputs)
	if err == nil && mayBeUnwritten {
		set, err = s.newestSet(ctx, in)
	}
	record := s.recordFor(in, set)
	if err != nil || len(record.Desired.Spec) == 0 {
		return nil, err
	}
	if !record.HasCandidate() || len(record.Stable.Spec) == 0 {
		return []rolloutstate.Revision{record.Desired}, nil
	}
	if mayBeUnwritten && (set == nil || !isWritten(record.Desired, rolloutstate.PlanOf(set))) {
		return []rolloutstate.Revision{*record.Stable}, nil
	}
	if record.Policy.Gate != nil && !record.Rejection.Rejected() {
		return []rolloutstate.Revision{record.Desired, *record.Stable}, nil
	}
	return []rolloutstate.Revision{record.Desired}, nil
}

// isWritten reports whether the StatefulSet was last written for a desired revision.
func isWritten(desired rolloutstate.Revision, written rolloutstate.Plan) bool {
	return written.Hash == desired.Hash || (desired.Name != "" && written.Desired == desired.Name)
}

// StageRecorded is [Stager.Stage] for objects that were rendered without the inputs. The pod template is that of a
// revision from [Stager.Recorded].
func (s *Stager) StageRecorded(
	ctx context.Context, in values.Staging, rendered []*unstructured.Unstructured, revision rolloutstate.Revision,
) ([]*unstructured.Unstructured, func(context.Context) error, error) {
	desired := func(_ rolloutstate.Record, at int, isNew bool) (*rolloutstate.Revision, error) {
		if !isNew {
			return &revision, nil
		}
		set, err := json.Marshal(rendered[at].Object)
		if err != nil {
			return nil, fmt.Errorf("encode the rendered StatefulSet: %w", err)
		}
		missing, err := s.missingFor(ctx, in.Resource.GetNamespace(), set, revision, nil)
		if missing != "" {
			err = fmt.Errorf("%w: its pods need %s, which does not exist", values.ErrNoFallback, missing)
		}
		return &revision, err
	}
	staged, err := s.stage(ctx, in, rendered, desired)
	return staged.Objects, staged.save, err
}

func workloadIn(rendered []*unstructured.Unstructured, service string) int {
	return slices.IndexFunc(rendered, func(u *unstructured.Unstructured) bool {
		return u.GroupVersionKind().GroupKind() == statefulSetKind && u.GetName() == service
	})
}
