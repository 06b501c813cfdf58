// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"fmt"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

const (
	// replacementsAnnotation on a monitor counts how often the operator has replaced members that failed to join,
	// since the peerings were last healthy.
	replacementsAnnotation = datapower.Group + "/join-replacements"
	// maxReplacements limits that count.
	maxReplacements = 3
)

// replacements returns the count of [replacementsAnnotation].
func (s *subject) replacements() int {
	count, _ := strconv.Atoi(s.monitor.Annotations[replacementsAnnotation])
	return max(count, 0)
}

// limitReplacements removes the replacements from a plan once they are used up.
func (s *subject) limitReplacements(plan peering.Plan) peering.Plan {
	if s.replacements() < maxReplacements {
		return plan
	}
	return plan.WithoutReplacement(fmt.Sprintf("the operator has replaced such pods %d times, and has stopped; "+
		"check that the gateways reach each other, and then delete the pod, which has no data of its own",
		maxReplacements))
}

// replaceOutsiders deletes the pods of new members that have failed to join. It counts the replacement first, and
// records the event GatewayReplaced.
func (r *Reconciler) replaceOutsiders(
	ctx context.Context, s *subject, found *inspection.Inspection, plan peering.Plan,
) error {
	if len(plan.Replace) == 0 || s.debouncing > 0 {
		return nil
	}
	if changed, err := r.Inspector.Changed(ctx, s.set, found); err != nil || changed {
		return err
	}
	if err := r.recordReplacements(ctx, s, s.replacements()+1); err != nil {
		return err
	}
	for _, gw := range plan.Replace {
		pod := podOf(found, gw.UID)
		// A pod that has changed since the inspection may have traffic by now.
		unchanged := client.Preconditions{UID: &pod.UID, ResourceVersion: &pod.ResourceVersion}
		if err := r.Client.Delete(ctx, pod, unchanged); err != nil {
			return fmt.Errorf("delete pod %s, which has not joined its peering: %w", pod.Name, err)
		}
		r.event(s.monitor, pod, corev1.EventTypeWarning, datapower.ReasonGatewayReplaced, "ReplaceGateway",
			fmt.Sprintf("deleted pod %s, which has no data of its own (attempt %d of %d): %s", pod.Name,
				s.replacements(), maxReplacements, peering.MembershipOf(found.Gateways, gw.UID).Message))
	}
	return nil
}

// renewReplacements allows new replacements once all gateways are ready and healthy. That does not count while a change
// is being verified, because the successor of a canary may start from the stable revision.
func (r *Reconciler) renewReplacements(ctx context.Context, s *subject, found *inspection.Inspection) error {
	ready := int32(0)
	for _, gw := range found.Gateways {
		if gw.Ready && !gw.Terminating {
			ready++
		}
	}
	isWhole := len(s.result.troubles) == 0 && ready == ptr.Deref(s.set.Spec.Replicas, 1)
	if s.replacements() == 0 || !isWhole || rolloutstate.PlanOf(s.set).State == rolloutstate.Verifying {
		return nil
	}
	return r.recordReplacements(ctx, s, 0)
}

// recordReplacements writes the count. It fails with a conflict if the monitor has changed since it was read.
func (r *Reconciler) recordReplacements(ctx context.Context, s *subject, count int) error {
	wanted := s.monitor.DeepCopy()
	if metav1.SetMetaDataAnnotation(&wanted.ObjectMeta, replacementsAnnotation, strconv.Itoa(count)); count == 0 {
		delete(wanted.Annotations, replacementsAnnotation)
	}
	patch := client.MergeFromWithOptions(s.monitor, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, wanted, patch, client.FieldOwner(datapower.SidecarStatusFieldManager)); err != nil {
		return fmt.Errorf("write annotation %s of the monitor: %w", replacementsAnnotation, err)
	}
	s.monitor, s.latest = wanted, wanted
	return nil
}
