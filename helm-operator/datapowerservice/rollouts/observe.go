package rollouts

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// setOf returns the StatefulSet of a service, or nil if it does not exist.
func setOf(ctx context.Context, from client.Reader, cr client.Object) (*appsv1.StatefulSet, error) {
	set := &appsv1.StatefulSet{}
	switch err := from.Get(ctx, client.ObjectKeyFromObject(cr), set); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read the StatefulSet: %w", err)
	}
	return set, nil
}

// newestSet reads the StatefulSet from the API server, unless the caches agree that it does not exist.
func (s *Stager) newestSet(ctx context.Context, in kind.Staging) (*appsv1.StatefulSet, error) {
	cached, err := setOf(ctx, s.Cached, in.Resource)
	if err != nil || (cached == nil && in.Objects.UID(statefulSetKind, in.Resource.GetName()) == "") {
		return nil, err
	}
	return setOf(ctx, cmp.Or(in.Live, s.Live), in.Resource)
}

// observe returns the record and the state of the cluster. It recovers a lost stable revision. set may be nil.
func (s *Stager) observe(
	ctx context.Context, in kind.Staging, set *appsv1.StatefulSet,
) (rolloutrecord.Record, rolloutrecord.Observation, error) {
	cr := in.Resource
	record := s.recordFor(in, set)
	asked := operating.Of(cr.GetAnnotations())
	o := rolloutrecord.Observation{
		Service:  cr.GetName(),
		Paused:   asked.PauseRollout,
		Accepted: asked.AcceptRevision,
		Promoted: asked.PromoteRevision,
		Aborted:  asked.AbortRevision,
		Retry:    rolloutstate.RequestedRetry(cr),
		Now:      time.Now(),
	}
	o.AllowsPeeringLoss = asked.AllowPeeringLoss
	o.IsSpecRefused = in.IsRefused
	if set != nil {
		o.IsRefused, o.RefusedSince = refusalIn(in.Objects.Conditions())
		o.Set = rolloutrecord.SetOf(set)
		o.Set.MaybeEdited = !in.Unedited(statefulSetKind, set)
	}
	o.Replicas = desiredReplicas(record.StatefulSet, set, in.Ignored)
	o.HasOwnStrategy = in.Ignored.Covers(statefulSetKind.Kind, "/spec/updateStrategy/type") ||
		in.Ignored.Covers(statefulSetKind.Kind, "/spec/updateStrategy/rollingUpdate/partition")
	var err error
	if o.Pods, err = s.pods(ctx, cr); err != nil {
		return record, o, err
	}
	if err := s.observeVerdict(ctx, cr, &o); err != nil {
		return record, o, err
	}
	if err := s.observeRuleRemoval(ctx, in, record, set, &o); err != nil {
		return record, o, err
	}
	if rolloutrecord.NeedsRecovery(record, o) {
		record, err = s.recoverStable(ctx, cr, record, o)
	}
	return record, o, err
}

// refusalIn returns the fields IsRefused and RefusedSince of an observation. Only events say that Kubernetes cannot
// create a pod, and the service's conditions already have that fact.
func refusalIn(conditions []metav1.Condition) (isRefused bool, since time.Time) {
	fault := meta.FindStatusCondition(conditions, datapower.ConditionError)
	available := meta.FindStatusCondition(conditions, datapower.ConditionAvailable)
	isRefused = fault != nil && fault.Reason == datapower.ReasonFailedCreate
	if !isRefused || available == nil || available.Status != metav1.ConditionFalse {
		return isRefused, time.Time{}
	}
	times := []time.Time{fault.LastTransitionTime.Time, available.LastTransitionTime.Time}
	return true, slices.MaxFunc(times, time.Time.Compare)
}

func ofService(cr client.Object) []client.ListOption {
	return []client.ListOption{
		client.InNamespace(cr.GetNamespace()), client.MatchingLabels{datapower.ServiceLabel: cr.GetName()},
	}
}

// pods returns the pods that the StatefulSet owns or would adopt.
func (s *Stager) pods(ctx context.Context, cr client.Object) ([]rolloutstate.Pod, error) {
	list := &corev1.PodList{}
	if err := s.Cached.List(ctx, list, append(ofService(cr), client.UnsafeDisableDeepCopy)...); err != nil {
		return nil, fmt.Errorf("list the pods: %w", err)
	}
	var pods []rolloutstate.Pod
	for i := range list.Items {
		ordinal, found := strings.CutPrefix(list.Items[i].Name, cr.GetName()+"-")
		if _, err := strconv.ParseUint(ordinal, 10, 31); found && err == nil {
			pods = append(pods, rolloutstate.PodOf(&list.Items[i]))
		}
	}
	return pods, nil
}

// observeVerdict notes the verdict and the soak of the newest DataPowerRollout. The verdicts of older rollouts do
// not count, because a revision that returns is verified again.
func (s *Stager) observeVerdict(ctx context.Context, cr client.Object, o *rolloutrecord.Observation) error {
	list := &v1beta1.DataPowerRolloutList{}
	err := s.Cached.List(ctx, list, client.InNamespace(cr.GetNamespace()), client.UnsafeDisableDeepCopy)
	if err != nil && !meta.IsNoMatchError(err) {
		return fmt.Errorf("list the rollouts: %w", err)
	}
	history := rolloutstate.History(cr, list.Items)
	if len(history) > 0 {
		o.VerdictFor = history[0].Name
		o.Verdict = rolloutstate.VerdictOf(&history[0])
		o.Soak = rolloutstate.SoakOf(&history[0])
	}
	return nil
}

// recoverStable finds the stable revision among the ControllerRevisions of the StatefulSet.
func (s *Stager) recoverStable(
	ctx context.Context, cr *unstructured.Unstructured, record rolloutrecord.Record, o rolloutrecord.Observation,
) (rolloutrecord.Record, error) {
	history, err := s.controllerRevisions(ctx, cr)
	if err != nil {
		return record, err
	}
	history = slices.DeleteFunc(history, func(one rolloutrecord.Revision) bool { return !fitsClaims(one, record) })
	gated := record.Policy.Gate != nil
	if service, err := s.Services.Effective(cr); err == nil && record.StatefulSet == nil {
		gated = rolloutstate.PolicyOf(service, false).Gate != nil
	}
	return rolloutrecord.Recover(record, o, gated, history), nil
}

// controllerRevisions returns the pod templates that Kubernetes has stored for the StatefulSet, the oldest first.
func (s *Stager) controllerRevisions(ctx context.Context, cr client.Object) ([]rolloutrecord.Revision, error) {
	list := &appsv1.ControllerRevisionList{}
	if err := s.Live.List(ctx, list, ofService(cr)...); err != nil {
		return nil, fmt.Errorf("list the revisions of the StatefulSet: %w", err)
	}
	slices.SortFunc(list.Items, func(a, b appsv1.ControllerRevision) int { return cmp.Compare(a.Revision, b.Revision) })
	var history []rolloutrecord.Revision
	for _, stored := range list.Items {
		var patch struct {
			Spec struct{ Template map[string]any }
		}
		if json.Unmarshal(stored.Data.Raw, &patch) != nil || patch.Spec.Template == nil {
			continue // Kubernetes cannot create a pod from this revision either.
		}
		delete(patch.Spec.Template, "$patch")
		template, err := json.Marshal(patch.Spec.Template)
		if err != nil {
			return nil, fmt.Errorf("encode the template of revision %s: %w", stored.Name, err)
		}
		revision := rolloutrecord.NewRevision(template)
		revision.Name = stored.Name
		history = append(history, revision)
	}
	return history, nil
}
