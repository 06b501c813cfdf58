// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// blockingSecrets returns the generated Secrets whose new content blocks a peering.
func (l workload) blockingSecrets() []string {
	if l.set == nil || l.record.Stable == nil {
		return nil
	}
	return rolloutstate.PlanOf(l.set).BlockingSecrets
}

// bestCopiesOf returns the data with which each missing Secret returns. That is normally the newest content. A Secret
// that blocks a peering gets the content of the stable revision, which ends the block.
func (w revisionWriter) bestCopiesOf(
	ctx context.Context, missing []string, holders []*metav1.PartialObjectMetadata, l workload,
) (map[string]map[string][]byte, error) {
	copies, err := w.copiesOf(ctx, missing, byPreference(holders, l))
	isFine := func(name string) bool { return !slices.Contains(l.blockingSecrets(), name) }
	blocking := slices.DeleteFunc(slices.Clone(missing), isFine)
	if err != nil || len(blocking) == 0 {
		return copies, err
	}
	l.record.Desired = *l.record.Stable
	stable, err := w.copiesOf(ctx, blocking, byPreference(holders, l))
	if err != nil {
		return nil, err
	}
	maps.Copy(copies, stable)
	return copies, nil
}
