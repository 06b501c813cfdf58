// SPDX-License-Identifier: Apache-2.0

package owned

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxMessage is the limit of a condition's message, in bytes.
const maxMessage = 4096

// SetCondition writes a condition of a gateway's pod if the condition has changed, and updates pod. The transition
// time is when the reason first applied.
func SetCondition(
	ctx context.Context, to client.StatusClient, pod *corev1.Pod, c corev1.PodCondition, now time.Time,
) error {
	c.Message, c.LastTransitionTime = text.Cut(c.Message, maxMessage), metav1.NewTime(now)
	if before := gatewaypod.Condition(pod, c.Type); before.Status == c.Status && before.Reason == c.Reason {
		if before.Message == c.Message {
			return nil
		}
		c.LastTransitionTime = before.LastTransitionTime
	}
	encoded, err := json.Marshal(struct {
		corev1.PodCondition
		Message string `json:"message"` // An empty message must replace the previous one.
	}{c, c.Message})
	if err != nil {
		return fmt.Errorf("encode condition %s: %w", c.Type, err)
	}
	// The version keeps the condition from a successor of the same name, which may have another revision.
	const format = `{"metadata":{"resourceVersion":%q},"status":{"conditions":[%s]}}`
	patch := client.RawPatch(types.StrategicMergePatchType, fmt.Appendf(nil, format, pod.ResourceVersion, encoded))
	written := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name}}
	if err := to.Status().Patch(ctx, written, patch, client.FieldOwner(datapower.SidecarPodFieldManager)); err != nil {
		return fmt.Errorf("set condition %s of pod %s: %w", c.Type, pod.Name, err)
	}
	pod.ResourceVersion, pod.Status.Conditions = written.ResourceVersion, written.Status.Conditions
	return nil
}
