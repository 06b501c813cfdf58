// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rolloutrecord"
)

// Refusal returns why a revision with these mistakes and gaps must not be deployed, or "". A stager without readers
// cannot recognise a first installation.
func (s *Stager) Refusal(
	ctx context.Context, cr client.Object, mistakes []rolloutrecord.Mistake, gaps []finding.Gap,
) (string, error) {
	record := s.Record()
	cause := rolloutrecord.FirstRefusal(record, mistakes)
	if cause == "" || s.Cached == nil {
		return rolloutrecord.Refusal(record, mistakes, gaps...), nil
	}
	if record.HasDesired() {
		return cause, nil
	}
	set, err := setOf(ctx, s.Cached, cr)
	if err != nil {
		return "", err
	}
	// The StatefulSet shows that a running service has lost its record, unless a deleted namesake has left the set.
	if set != nil && (metav1.GetControllerOf(set) == nil || metav1.IsControlledBy(set, cr)) {
		return "", nil
	}
	return cause, nil
}
