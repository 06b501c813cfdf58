// SPDX-License-Identifier: Apache-2.0

// Package revisions reads the revisions of a service: its rollouts, its record and the inputs of each revision.
package revisions

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// Revisions are a service, its StatefulSet and its rollouts.
type Revisions struct {
	Service  *v1beta3.DataPowerService
	Set      *appsv1.StatefulSet        // empty while there is none
	Rollouts []v1beta1.DataPowerRollout // newest first
}

// Read reads the causes before the effects, so that an effect is never older than its cause.
func Read(ctx context.Context, c cli.Clients, name string) (Revisions, error) {
	service, err := c.ReadService(ctx, name)
	if err != nil {
		return Revisions{}, err
	}
	set := &appsv1.StatefulSet{}
	if err := client.IgnoreNotFound(c.Objects.Get(ctx, client.ObjectKeyFromObject(service), set)); err != nil {
		return Revisions{}, fmt.Errorf("read StatefulSet %s/%s: %w", c.Namespace, name, err)
	}
	rollouts, err := ReadRollouts(ctx, c, service)
	if err != nil {
		return Revisions{}, err
	}
	return Revisions{service, rolloutstate.TowardsDesired(set, nil), rollouts}, nil
}

// ReadRollouts returns the rollouts of a service, the newest first.
func ReadRollouts(
	ctx context.Context, c cli.Clients, service *v1beta3.DataPowerService,
) ([]v1beta1.DataPowerRollout, error) {
	list := &v1beta1.DataPowerRolloutList{}
	ofService := client.MatchingLabels{datapower.ServiceLabel: service.Name}
	if err := c.Objects.List(ctx, list, client.InNamespace(c.Namespace), ofService); err != nil {
		return nil, fmt.Errorf("list DataPowerRollouts in %s: %w", c.Namespace, err)
	}
	return rolloutstate.History(service, list.Items), nil
}

// Names returns the names of the stable and the desired revision. A name is empty if it is unknown.
func Names(set *appsv1.StatefulSet) (stable, desired string) {
	if plan := rolloutstate.PlanOf(set); plan.HasState() {
		return plan.Stable, plan.Desired
	}
	return set.Status.CurrentRevision, set.Status.UpdateRevision
}

// NewestOfUser returns the name of the revision that has the user's latest change. That is the desired revision, unless
// the desired revision is a site change that waits.
func NewestOfUser(set *appsv1.StatefulSet) string {
	stable, desired := Names(set)
	if rolloutstate.PlanOf(set).State == rolloutstate.Waiting {
		return stable
	}
	return desired
}

// Manual reports whether the user sets the partition, in the spec or through the operator's chart values.
func (r Revisions) Manual() bool {
	return rolloutstate.Manual(r.Service) || rolloutstate.PlanOf(r.Set).Policy.Manual
}

// ByKubernetes reports whether Kubernetes replaces the gateways by itself.
func (r Revisions) ByKubernetes() bool { return rolloutstate.HasOpenRollingUpdate(r.Set) }

// Holds returns a condition of the service if it is true for the present spec.
func (r Revisions) Holds(conditionType string) *metav1.Condition {
	c := meta.FindStatusCondition(r.Service.Status.Conditions, conditionType)
	if c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration < r.Service.Generation {
		return nil
	}
	return c
}

// Failure returns why the operator does not apply the last change, or nil.
func (r Revisions) Failure() *metav1.Condition {
	return cmp.Or(r.Holds(datapower.ConditionIrreconcilable), r.Holds(datapower.ConditionReleaseFailed))
}

// Applied reports whether the StatefulSet has the revision of the service's spec.
func (r Revisions) Applied() bool {
	return r.isSpecDeployed() && r.Set.Status.ObservedGeneration >= r.Set.Generation
}

// AwaitsKubernetes reports whether the operator has deployed the spec, but Kubernetes has not observed the last write
// of the StatefulSet. Each step of a rollout causes such a moment.
func (r Revisions) AwaitsKubernetes() bool { return r.isSpecDeployed() && !r.Applied() }

// isSpecDeployed reports whether the operator has deployed the spec. Kubernetes may not have observed the result yet.
func (r Revisions) isSpecDeployed() bool {
	ready := meta.FindStatusCondition(r.Service.Status.Conditions, datapower.ConditionReady)
	return ready != nil && ready.ObservedGeneration >= r.Service.Generation
}

// Current returns the rollout of the service's spec, nil when it has not begun.
func (r Revisions) Current() *v1beta1.DataPowerRollout {
	if !r.Applied() || len(r.Rollouts) == 0 || r.Rollouts[0].Name != r.Set.Status.UpdateRevision {
		return nil
	}
	return &r.Rollouts[0]
}

// Rejected reports whether the rollout gate has rejected the revision of the service's spec.
func (r Revisions) Rejected() bool { return rolloutstate.PlanOf(r.Set).Verdict.Rejected() }

func NextStep(service *v1beta3.DataPowerService) string {
	next := "status"
	if rolloutstate.PauseRequested(service) {
		next = "resume"
	}
	return "Go on with " + rolloutstate.Command(next, service)
}

// AwaitsRetry reports whether the user has asked to repeat the check, and the statuses still describe the rejection.
func (r Revisions) AwaitsRetry() bool {
	plan := rolloutstate.PlanOf(r.Set)
	return plan.AwaitsRetry(r.Service) || rolloutstate.VerdictOf(r.Current()).IsRetried(plan.Policy)
}
