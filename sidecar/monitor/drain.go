// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// drain switches the primaries of terminating pods over during their pre-stop wait. [Reconciler.quiesce] waits for
// that. drain records the event PrimaryNotMoved on the service, and reports whether a gateway needs more time.
func (r *Reconciler) drain(ctx context.Context, s *subject, found *inspection.Inspection) (unfinished bool) {
	for _, gw := range s.draining(found) {
		if r.Rollout.HandOver(ctx, s.service, gw, found, s.patience) {
			s.drained = append(s.drained, gw.UID)
			r.terminations.update(gw.UID, func(t *termination) { t.handedOver = true })
		} else {
			unfinished = true
		}
	}
	s.drained = slices.DeleteFunc(s.drained, func(uid types.UID) bool { return podOf(found, uid) == nil })
	return unfinished
}

// draining returns the gateways that terminate and are not drained yet.
func (s *subject) draining(found *inspection.Inspection) []*peering.Gateway {
	return slices.DeleteFunc(slices.Clone(found.Gateways), func(gw *peering.Gateway) bool {
		return !gw.Terminating || !gw.Alive || slices.Contains(s.drained, gw.UID)
	})
}
