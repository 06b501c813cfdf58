// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"fmt"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// Recorded returns the revisions with which a service can be operated while its spec cannot be deployed, the best one
// first. That is normally the desired revision.
//
// The stable revision replaces a desired revision that never reached the StatefulSet, because the user may have
// reverted that change. It also stands in for an untried gated candidate, whose pods the API server may refuse.
func (s *Stager) Recorded(ctx context.Context, in kind.Staging) ([]rolloutrecord.Revision, error) {
	set, err := setOf(ctx, s.Cached, in.Resource)
	mayBeUnwritten := s.Record().Contradicts(in.DeployedInputs)
	if err == nil && mayBeUnwritten {
		set, err = s.newestSet(ctx, in)
	}
	record := s.recordFor(in, set)
	if err != nil || len(record.Desired.Spec) == 0 {
		return nil, err
	}
	if !record.HasCandidate() || len(record.Stable.Spec) == 0 {
		return []rolloutrecord.Revision{record.Desired}, nil
	}
	if mayBeUnwritten && (set == nil || !isWritten(record.Desired, rolloutstate.PlanOf(set))) {
		return []rolloutrecord.Revision{*record.Stable}, nil
	}
	if record.Policy.Gate != nil && !record.Rejection.Rejected() {
		return []rolloutrecord.Revision{record.Desired, *record.Stable}, nil
	}
	return []rolloutrecord.Revision{record.Desired}, nil
}

// isWritten reports whether the StatefulSet was last written for a desired revision.
func isWritten(desired rolloutrecord.Revision, written rolloutstate.Plan) bool {
	return written.Hash == desired.Hash || (desired.Name != "" && written.Desired == desired.Name)
}

// checkRecorded returns [kind.ErrNoFallback] if a new StatefulSet could not start the pods of a recorded revision.
func (s *Stager) checkRecorded(ctx context.Context, namespace string, set []byte, r rolloutrecord.Revision) error {
	missing, err := s.missingFor(ctx, namespace, set, r, nil)
	if missing != "" {
		return fmt.Errorf("%w: its pods need %s, which does not exist", kind.ErrNoFallback, missing)
	}
	return err
}
