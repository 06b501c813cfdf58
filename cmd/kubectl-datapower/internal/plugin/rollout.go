// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

var (
	// ErrStopped is returned by rollout status when the operator replaces no further gateway.
	ErrStopped = errors.New("the rollout is stopped")
	// ErrNotPausable is returned when the operator does not replace the gateways.
	ErrNotPausable = errors.New("the rollout cannot be paused")
)

// byKubernetes says who replaces the gateways while the StatefulSet has a rolling update.
const byKubernetes = "replaced by Kubernetes itself, because peering is not monitored or spec.updateStrategy.mode is manual"

// progressing is the condition of a DataPowerRollout that says what it waits for.
const progressing = datapower.ConditionProgressing

func newRollout(o Options) *cobra.Command {
	cmd := &cobra.Command{
		Use: "rollout", Short: "Show, pause, resume, accept or undo the rollout of a change",
		// A group that cannot run would accept unknown commands.
		Args: noCommand, RunE: showHelp,
	}
	const pause, resume = "Pause the rollout after the current gateway", "Resume a paused rollout"
	cmd.AddCommand(newRolloutStatus(o), newRolloutHistory(o), newUndo(o), newAccept(o),
		newCommand(o, "pause NAME", pause, func(ctx context.Context, c Clients, name string) error {
			r, err := readRevisions(ctx, c, name)
			if err != nil {
				return err
			}
			if r.manual() {
				return fmt.Errorf("%w: spec.updateStrategy.mode of %s/%s is manual: set its partition instead", ErrNotPausable,
					c.Namespace, name)
			}
			if err := annotate(ctx, c, r.service, datapower.PauseRolloutAnnotation, "true"); err != nil {
				return err
			}
			fmt.Fprintf(o.Out, "The operator replaces no further gateway of %s/%s. "+
				"A deleted pod returns with the stable revision.\n"+
				"To continue, run kubectl datapower rollout resume %s -n %s\n", c.Namespace, name, name, c.Namespace)
			return nil
		}),
		newCommand(o, "resume NAME", resume, func(ctx context.Context, c Clients, name string) error {
			service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: name}}
			if err := annotate(ctx, c, service, datapower.PauseRolloutAnnotation, nil); err != nil {
				return err
			}
			fmt.Fprintf(o.Out, "The operator replaces the remaining gateways of %s/%s.\n", c.Namespace, name)
			return nil
		}))
	return cmd
}

// revisions are a service, its StatefulSet and its rollouts.
type revisions struct {
	service  *v1beta3.DataPowerService
	set      *appsv1.StatefulSet        // empty while there is none
	rollouts []v1beta1.DataPowerRollout // newest first
}

// readRevisions reads the causes before the effects, so that an effect is never older than its cause.
func readRevisions(ctx context.Context, c Clients, name string) (revisions, error) {
	r := revisions{service: &v1beta3.DataPowerService{}, set: &appsv1.StatefulSet{}}
	key := client.ObjectKey{Namespace: c.Namespace, Name: name}
	if err := c.Objects.Get(ctx, key, r.service); err != nil {
		return r, explain(err, c.Namespace, name)
	}
	if err := client.IgnoreNotFound(c.Objects.Get(ctx, key, r.set)); err != nil {
		return r, fmt.Errorf("read StatefulSet %s/%s: %w", c.Namespace, name, err)
	}
	r.set = rolloutstate.TowardsDesired(r.set, nil)
	var err error
	r.rollouts, err = rolloutsOf(ctx, c, r.service)
	return r, err
}

// rolloutsOf returns the rollouts that the service controls, newest first.
func rolloutsOf(ctx context.Context, c Clients, service *v1beta3.DataPowerService) ([]v1beta1.DataPowerRollout, error) {
	list := &v1beta1.DataPowerRolloutList{}
	if err := c.Objects.List(ctx, list, client.InNamespace(c.Namespace)); err != nil {
		return nil, fmt.Errorf("list DataPowerRollouts in %s: %w", c.Namespace, err)
	}
	return rolloutstate.History(service, list.Items), nil
}

// numberOf returns the number of the rollout's revision, 0 for none.
func numberOf(r v1beta1.DataPowerRollout) int64 { return rolloutstate.Number(&r) }

// manual reports whether the user sets the partition, in the spec or through the operator's chart values.
func (r revisions) manual() bool {
	return rolloutstate.Manual(r.service) || rolloutstate.PlanOf(r.set).Policy.Manual
}

func (r revisions) byKubernetes() bool {
	plan := rolloutstate.PlanOf(r.set)
	return r.set.Spec.UpdateStrategy.Type == appsv1.RollingUpdateStatefulSetStrategyType &&
		plan.Stage == rolloutstate.UseDesired
}

// recorded reports whether the newest revision of the StatefulSet has a rollout.
func (r revisions) recorded() bool {
	return len(r.rollouts) > 0 && r.rollouts[0].Name == r.set.Status.UpdateRevision
}

// holds returns a condition of the service if it is true for the present spec.
func (r revisions) holds(conditionType string) *metav1.Condition {
	c := meta.FindStatusCondition(r.service.Status.Conditions, conditionType)
	if c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration < r.service.Generation {
		return nil
	}
	return c
}

// failure returns why the operator does not apply the last change, or nil.
func (r revisions) failure() *metav1.Condition {
	return cmp.Or(r.holds(datapower.ConditionIrreconcilable), r.holds(datapower.ConditionReleaseFailed))
}

// applied reports whether the StatefulSet has the revision of the service's spec.
func (r revisions) applied() bool {
	ready := meta.FindStatusCondition(r.service.Status.Conditions, datapower.ConditionReady)
	return ready != nil && ready.ObservedGeneration >= r.service.Generation && r.set.Status.ObservedGeneration >= r.set.Generation
}

// current returns the rollout of the service's spec, nil when it has not begun.
func (r revisions) current() *v1beta1.DataPowerRollout {
	if !r.applied() || !r.recorded() {
		return nil
	}
	return &r.rollouts[0]
}

// rejected reports whether the rollout gate has rejected the revision of the service's spec.
func (r revisions) rejected() bool {
	if plan := rolloutstate.PlanOf(r.set); plan.Hash != "" {
		return plan.Verdict.Rejected()
	}
	// An earlier version of the operator writes no plan.
	return rolloutstate.VerdictOf(r.current()).Under(rolloutstate.PolicyOf(r.service, false)).Rejected()
}
