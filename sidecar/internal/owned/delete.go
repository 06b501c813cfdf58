// SPDX-License-Identifier: Apache-2.0

package owned

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// Deleter deletes the pods of gateways. No other code of the operator does that.
type Deleter struct {
	Client    client.Writer
	Inspector *inspection.Inspector
	Recorder  events.EventRecorder
}

// Deletion is the decision to delete a pod. The other fields are those of the event GatewayReplaced.
type Deletion struct {
	Pod                *corev1.Pod
	Regarding          runtime.Object
	Type, Action, Note string
}

// Delete deletes pods of a StatefulSet, and records an event for each pod. found has all pods as the decision saw them.
// Delete deletes nothing and returns false if a peering needs one of the pods, or if the API server has other pods. So
// no two decisions delete pods at once.
func (d Deleter) Delete(
	ctx context.Context, set *appsv1.StatefulSet, found *inspection.Inspection, deletions ...Deletion,
) (bool, error) {
	var uids []types.UID
	for _, one := range deletions {
		uids = append(uids, one.Pod.UID)
	}
	if found.MayDelete(uids...) != "" {
		return false, nil
	}
	if changed, err := d.Inspector.Changed(ctx, set, found); err != nil || changed {
		return false, err
	}
	for _, one := range deletions {
		unchanged := client.Preconditions{UID: &one.Pod.UID}
		if ready, _ := gatewaypod.Ready(one.Pod); !ready { // After any change, the pod may have traffic.
			unchanged.ResourceVersion = &one.Pod.ResourceVersion
		}
		if err := d.Client.Delete(ctx, one.Pod, unchanged); err != nil {
			return false, fmt.Errorf("delete pod %s: %w", one.Pod.Name, err)
		}
		d.Recorder.Eventf(one.Regarding, one.Pod, one.Type, datapower.ReasonGatewayReplaced, one.Action, "%s",
			text.OneLine(one.Note, text.MaxNote))
	}
	return true, nil
}
