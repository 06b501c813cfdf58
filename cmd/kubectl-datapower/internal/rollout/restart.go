// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/revisions"
	"github.com/datapower-operator/datapower-operator/internal/operating"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// ErrNotRestartable is returned when a restart would replace no gateway.
var ErrNotRestartable = errors.New("the gateways cannot be restarted now")

// These are the annotation and the field manager of kubectl rollout restart. The operator keeps the fields of that
// manager, and would remove the annotation under the plugin's own name.
const (
	restartedAtAnnotation = "kubectl.kubernetes.io/restartedAt"
	restartManager        = client.FieldOwner("kubectl-rollout")
)

func newRestart(o cli.Options) *cobra.Command {
	const short = "Replace all gateways, one at a time, without a change"
	return o.Command("restart NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		r, err := revisions.Read(ctx, c, name)
		if err != nil {
			return err
		}
		now := o.Clock.Now().Format(time.RFC3339)
		if obstacle := restartObstacle(r, now); obstacle != "" {
			return fmt.Errorf("%w, because %s", ErrNotRestartable, obstacle)
		}
		patch := fmt.Appendf(nil, `{"spec":{"template":{"metadata":{"annotations":{%q:%q}}}}}`,
			restartedAtAnnotation, now)
		err = c.Objects.Patch(ctx, r.Set, client.RawPatch(types.StrategicMergePatchType, patch), restartManager)
		if err != nil {
			return fmt.Errorf("restart StatefulSet %s/%s: %w", c.Namespace, name, err)
		}
		if r.Manual() {
			fmt.Fprintln(o.ErrOut, "Warning: spec.updateStrategy.mode is manual, so pods below its partition stay.")
		}
		fmt.Fprintf(o.Out, "The gateways of %s/%s will restart. %s\n", c.Namespace, name, revisions.NextStep(r.Service))
		return nil
	})
}

// restartObstacle says why a restart would not begin, and what to do. It is empty if the restart would begin.
func restartObstacle(r revisions.Revisions, now string) string {
	asked := operating.Of(r.Service.Annotations)
	seeStatus := fmt.Sprintf("see kubectl datapower status %s -n %s", r.Service.Name, r.Service.Namespace)
	switch {
	case !metav1.IsControlledBy(r.Set, r.Service), rolloutstate.ReplicasOf(r.Set) == 0:
		return "the service has no gateways: " + seeStatus
	case asked.Pause.Active():
		return "the service is paused: first remove the annotation " + datapower.PauseAnnotation
	case asked.PauseRollout:
		return "the rollout is paused: first run " + rolloutstate.Command("resume", r.Service)
	case r.Rejected():
		return "the last rollout is rejected or blocked: correct or retry that rollout first; " + seeStatus
	case r.Set.Spec.Template.Annotations[restartedAtAnnotation] == now:
		return "a restart began less than a second ago: " + seeStatus
	}
	return ""
}
