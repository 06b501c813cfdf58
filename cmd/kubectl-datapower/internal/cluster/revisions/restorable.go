// SPDX-License-Identifier: Apache-2.0

package revisions

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

var errNoSpec = errors.New("the operator has no record of the revision's spec")

// IsLost reports whether an error of [History.InputsToRestore] means that no undo can restore the revision.
func IsLost(err error) bool {
	return errors.Is(err, errNoSpec) || errors.Is(err, revision.ErrNotKept) || apierrors.IsNotFound(err)
}

// Complete adds what the record and the DataPowerRollouts know about a revision. The record has priority, because a
// DataPowerRollout has only the spec with which it began.
func (h History) Complete(known rolloutrecord.Revision) rolloutrecord.Revision {
	if known.Name == "" {
		return known
	}
	if h.Record != nil && known.Template == nil {
		for _, recorded := range []*rolloutrecord.Revision{h.Record.Previous, h.Record.Stable, &h.Record.Desired} {
			if recorded != nil && recorded.Name == known.Name {
				known = *recorded
			}
		}
	}
	for _, rollout := range h.Rollouts {
		if rollout.Name == known.Name && len(known.Spec) == 0 {
			known.Spec = json.RawMessage(rollout.Annotations[datapower.ServiceSpecAnnotation])
		}
	}
	return known
}

// InputsToRestore returns the inputs with which an undo can restore a result of [History.Complete]. The hashes of
// the Secrets are nil if they are unknown.
func (h History) InputsToRestore(
	ctx context.Context, c cli.Clients, target rolloutrecord.Revision,
) (*revision.Snapshot, error) {
	service := &v1beta3.DataPowerService{}
	if json.Unmarshal(target.Spec, &service.Spec) != nil {
		return nil, errNoSpec
	}
	snapshot, err := h.SnapshotOf(ctx, c, target)
	if !Unavailable(err) {
		return snapshot, err
	}
	// The copies are gone, for example after a hibernation. The undo does not need them if the revision has no
	// ConfigMaps, or has the same ConfigMaps as the desired revision.
	isConfigMap := func(ref v1beta3.Reference) bool { return ref.Kind == v1beta3.KindConfigMap }
	if len(target.ConfigMaps) == 0 && !slices.ContainsFunc(v1beta3.References(service), isConfigMap) {
		return &revision.Snapshot{Secrets: target.Secrets}, nil
	}
	if h.Record == nil || target.ConfigMaps == nil || !maps.Equal(target.ConfigMaps, h.Record.Desired.ConfigMaps) {
		return nil, err
	}
	snapshot, err = h.DesiredSnapshot(ctx, c)
	if err != nil {
		return nil, fmt.Errorf("read the present ConfigMaps: %w", err)
	}
	snapshot.Secrets = target.Secrets
	return snapshot, nil
}
