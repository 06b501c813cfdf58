// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// ErrNotRestartable is returned when a restart would replace no gateway, or would cause an outage or a loss.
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
		obstacle := restartObstacle(r, now)
		if obstacle == "" {
			obstacle, err = harmOfRestart(ctx, c, r, o.Clock.Now())
			if err != nil {
				return err
			}
		}
		if obstacle != "" {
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
	seeStatus := seeStatusOf(r)
	switch {
	case !metav1.IsControlledBy(r.Set, r.Service), rolloutstate.ReplicasOf(r.Set) == 0:
		return "the service has no gateways: " + seeStatus
	case asked.Pause.Active():
		return "the service is paused: first remove the annotation " + datapower.PauseAnnotation
	case asked.PauseRollout:
		return "the rollout is paused: first run " + rolloutstate.Command("resume", r.Service)
	case r.Rejected():
		return "the last rollout is rejected or blocked: correct, retry or accept that rollout first; " + seeStatus
	case rolloutstate.PlanOf(r.Set).NeedsSoak(), soakingRollout(r) != nil:
		return "a change soaks, and a restart would only replace the canary and begin its soak again: first promote " +
			"or undo that change; " + seeStatus
	case r.Set.Spec.Template.Annotations[restartedAtAnnotation] == now:
		return "a restart began less than a second ago: " + seeStatus
	}
	return ""
}

func seeStatusOf(r revisions.Revisions) string {
	return fmt.Sprintf("see kubectl datapower status %s -n %s", r.Service.Name, r.Service.Namespace)
}

// harmOfRestart says which loss or outage a restart would cause, or returns "". Only Kubernetes' own rolling update
// causes an outage, because Kubernetes deletes the first pod before the operator can hold the update.
func harmOfRestart(ctx context.Context, c cli.Clients, r revisions.Revisions, now time.Time) (string, error) {
	replicas := rolloutstate.ReplicasOf(r.Set)
	if isPair := replicas == 2; !isPair && !r.ByKubernetes() {
		return "", nil
	}
	list := &corev1.PodList{}
	ofService := client.MatchingLabels{datapower.ServiceLabel: r.Service.Name}
	if err := c.Objects.List(ctx, list, client.InNamespace(c.Namespace), ofService); err != nil {
		return "", fmt.Errorf("list the pods of %s/%s: %w", c.Namespace, r.Service.Name, err)
	}
	var pods []rolloutstate.Pod
	for i := range list.Items {
		pods = append(pods, rolloutstate.PodOf(&list.Items[i]))
	}
	unready := unreadyPods(r.Service.Name, replicas, pods)
	if r.ByKubernetes() && replicas > 1 && len(unready) == int(replicas)-1 {
		return "only one gateway is ready, and Kubernetes would delete that gateway: first repair or delete " +
			strings.Join(unready, ", ") + "; " + seeStatusOf(r), nil
	}
	history, err := revisions.ReadHistory(ctx, c, r, "")
	if err != nil || history.Record == nil {
		return "", err
	}
	if expiry := rolloutrecord.RestartObstacle(*history.Record, pods, now); expiry != "" && r.ByKubernetes() {
		return cli.OneLine(expiry) + ": renew the certificate, which restarts the gateways too", nil
	}
	return rolloutrecord.RestartLoss(*history.Record, rolloutrecord.Observation{
		Service: r.Service.Name, Replicas: replicas, Pods: pods,
		AllowsPeeringLoss: operating.Of(r.Service.Annotations).AllowPeeringLoss,
	}), nil
}

// unreadyPods names the pods of a service that are missing or do not serve.
func unreadyPods(service string, replicas int32, pods []rolloutstate.Pod) (names []string) {
	for ordinal := range replicas {
		name := fmt.Sprint(service, "-", ordinal)
		serves := func(pod rolloutstate.Pod) bool { return pod.Name == name && pod.Serves() }
		if !slices.ContainsFunc(pods, serves) {
			names = append(names, name)
		}
	}
	return names
}
