// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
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
func (q *request) replacements() int {
	count, _ := strconv.Atoi(q.monitor.Annotations[replacementsAnnotation])
	return max(count, 0)
}

// limitReplacements removes the replacements from a plan once they are used up.
func (q *request) limitReplacements(plan peering.Plan) peering.Plan {
	if q.replacements() < maxReplacements {
		return plan
	}
	return plan.WithoutReplacement(fmt.Sprintf("the operator has replaced such pods %d times, and has stopped; "+
		"check that the gateways reach each other; to replace the pods, which have no data of their own",
		maxReplacements))
}

// replaceOutsiders deletes the pods of the new members that have failed to join. It counts the replacement first.
func (q *request) replaceOutsiders(ctx context.Context) outcome {
	if err := q.recordReplacements(ctx, q.replacements()+1); err != nil {
		return outcome{err: err}
	}
	var deletions []owned.Deletion
	for _, gw := range q.plan.Replace {
		deletions = append(deletions, owned.Deletion{
			Pod: podOf(q.found, gw.UID), Regarding: q.monitor, Type: corev1.EventTypeWarning, Action: "ReplaceGateway",
			Note: fmt.Sprintf("deleted pod %s, which has no data of its own (attempt %d of %d): %s", gw.Name,
				q.replacements(), maxReplacements, peering.MembershipOf(q.found.Gateways, gw.UID).Message),
		})
	}
	deleter := owned.Deleter{Client: q.Client, Inspector: q.Inspector, Recorder: q.Recorder}
	_, err := deleter.Delete(ctx, q.set, q.found, deletions...)
	return outcome{err: err}
}

// renewReplacements allows new replacements once all gateways are ready and healthy. That does not count while a change
// is being verified, because the successor of a canary may start from the stable revision.
func (q *request) renewReplacements(ctx context.Context) error {
	if q.replacements() == 0 || rolloutstate.PlanOf(q.set).State == rolloutstate.Verifying {
		return nil
	}
	serving := slices.DeleteFunc(slices.Clone(q.pods), func(pod *corev1.Pod) bool { return !gatewaypod.Serves(pod) })
	if len(serving) != int(ptr.Deref(q.set.Spec.Replicas, 1)) || len(q.resultWith(q.plan).troubles) > 0 {
		return nil
	}
	return q.recordReplacements(ctx, 0)
}

// recordReplacements writes the count. It fails with a conflict if the monitor has changed since it was read.
func (q *request) recordReplacements(ctx context.Context, count int) error {
	wanted := q.monitor.DeepCopy()
	if metav1.SetMetaDataAnnotation(&wanted.ObjectMeta, replacementsAnnotation, strconv.Itoa(count)); count == 0 {
		delete(wanted.Annotations, replacementsAnnotation)
	}
	patch := client.MergeFromWithOptions(q.monitor, client.MergeFromWithOptimisticLock{})
	if err := q.Client.Patch(ctx, wanted, patch, client.FieldOwner(datapower.SidecarStatusFieldManager)); err != nil {
		return fmt.Errorf("write annotation %s of the monitor: %w", replacementsAnnotation, err)
	}
	q.monitor = wanted
	return nil
}
