// Package rollouts is the helm-operator's side of the protocol in [rolloutstate]. It observes the cluster, keeps the
// record of each service, and gives the StatefulSet the template and the update strategy that the plan calls for.
package rollouts

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

var statefulSetKind = appsv1.SchemeGroupVersion.WithKind("StatefulSet").GroupKind()

// Services provides what the stager needs to know about a service.
type Services interface {
	// Effective returns the service with its effective spec.
	Effective(cr *unstructured.Unstructured) (*v1beta3.DataPowerService, error)
	// Mistakes returns the lint findings of the revision that was assembled last.
	Mistakes(cr metav1.Object) []rolloutstate.Mistake
	// Checkpoint returns the new [rolloutstate.Record.Checkpoint], or nil to keep the stored one. recordChanges is true
	// if the record is written in any case.
	Checkpoint(cr metav1.Object, stored json.RawMessage, recordChanges bool) json.RawMessage
	// SealKey returns the secret key of the service. It is empty while the key is being generated.
	SealKey(ctx context.Context, cr metav1.Object, cluster values.Cluster) (string, error)
}

// Stager implements [values.Stager] for DataPowerService.
type Stager struct {
	// Cached reads from the manager's cache, and Live from the API server.
	Cached, Live client.Reader
	Writer       client.Writer
	Services     Services

	// records has a *storedRecord for the namespaced name of each service.
	records sync.Map
}

var _ values.Stager = (*Stager)(nil)

// Forget implements [values.Stager].
func (s *Stager) Forget(name types.NamespacedName) { s.records.Delete(name) }

// Record returns the record of a service. It is empty before [Stager.Load], and for a new service.
func (s *Stager) Record(cr metav1.Object) rolloutstate.Record { return s.storedFor(cr).record }

// recordFor returns the record of a service, unless the record is stale. That is the case after a downgrade: an earlier
// version of the operator has written the StatefulSet without a plan, and has not kept the record up to date.
func (s *Stager) recordFor(cr metav1.Object, set *appsv1.StatefulSet) rolloutstate.Record {
	stored := s.storedFor(cr)
	if set != nil && !stored.current && rolloutstate.PlanOf(set).Hash == "" {
		return rolloutstate.Record{}
	}
	return stored.record
}

// Stage implements [values.Stager].
func (s *Stager) Stage(
	ctx context.Context, in values.Staging, rendered []*unstructured.Unstructured, isRepair bool,
) ([]*unstructured.Unstructured, func(context.Context) error, error) {
	at := slices.IndexFunc(rendered, func(u *unstructured.Unstructured) bool {
		return u.GroupVersionKind().GroupKind() == statefulSetKind && u.GetName() == in.Resource.GetName()
	})
	if at < 0 { // An administrator's copy of the chart may name its workload differently.
		return rendered, func(context.Context) error { return nil }, nil
	}
	if err := s.Load(ctx, in); err != nil { // The key of a new service did not exist at the first attempt.
		return nil, nil, err
	}
	set, err := s.newestSet(ctx, in)
	if err != nil {
		return nil, nil, err
	}
	record, observed, err := s.observe(ctx, in, set)
	if err != nil {
		return nil, nil, err
	}
	if !isRepair || record.StatefulSet == nil {
		if record, err = s.desire(record, in.Resource, rendered[at]); err != nil {
			return nil, nil, err
		}
		observed.Replicas = desiredReplicas(record, observed.Set)
		record = record.Observe(observed)
	}
	if set == nil {
		if record, err = s.withoutUnusableStable(ctx, record); err != nil {
			return nil, nil, err
		}
	}
	staged := slices.Clone(rendered)
	staged[at], err = statefulSetFor(record, rolloutstate.Decide(record, observed), set)
	if err == nil && set == nil {
		err = keepScale(staged[at], observed.Pods)
	}
	return staged, func(ctx context.Context) error { return s.save(ctx, in, record) }, err
}

// Advance implements [values.Stager]. It sends no request while the plan and the record stay the same.
func (s *Stager) Advance(ctx context.Context, in values.Staging) (*unstructured.Unstructured, error) {
	set, err := setOf(ctx, s.Cached, in.Resource)
	if err != nil || !isSettled(set, in) {
		return nil, err // The next change of the StatefulSet starts another reconcile.
	}
	// A rollback must not wait for the assembly of large inputs, which precedes the repair of drift.
	if in.Deployed && !in.Busy && !in.Unedited(statefulSetKind, set) {
		return nil, nil // The next reconcile sees the drift, and repairs it.
	}
	if s.recordFor(in.Resource, set).StatefulSet == nil {
		return nil, values.ErrNotStaged
	}
	record, observed, err := s.observe(ctx, in, set)
	if err != nil {
		return nil, err
	}
	// A record that cannot be written, for example because of a quota, must not keep the pods from going back.
	saveErr := s.save(ctx, in, record)
	plan := rolloutstate.Decide(record, observed)
	isPromotion := plan.Stable != observed.Set.Plan.Stable && plan.Stage == rolloutstate.UseDesired
	needsRepair := observed.Set.MaybeEdited && !in.Busy
	isUpToDate := !needsRepair && equality.Semantic.DeepEqual(plan, observed.Set.Plan)
	isSaved := saveErr == nil && !s.storedFor(in.Resource).lacksKey
	if isUpToDate || (!isSaved && isPromotion) {
		return nil, saveErr
	}
	log.FromContext(ctx).V(1).Info("Advancing the rollout",
		"state", plan.State, "stage", plan.Stage, "stable", plan.Stable, "desired", plan.Desired)
	next, err := statefulSetFor(record, plan, set)
	return next, errors.Join(saveErr, err)
}

// isSettled reports whether a cached StatefulSet belongs to the service, and shows the effect of the last write.
func isSettled(set *appsv1.StatefulSet, in values.Staging) bool {
	return set != nil && set.DeletionTimestamp == nil && apply.OwnerOf(in.Resource).MayWrite(set) == nil &&
		set.Status.ObservedGeneration == set.Generation && !in.Objects.Outdated(statefulSetKind, set)
}

// statefulSetFor returns the StatefulSet to apply. The UID makes the write fail if the observed StatefulSet was deleted
// in the meantime, because a new StatefulSet needs another plan.
func statefulSetFor(
	record rolloutstate.Record, plan rolloutstate.Plan, observed *appsv1.StatefulSet,
) (*unstructured.Unstructured, error) {
	set, err := record.StatefulSetFor(plan)
	if err == nil && observed != nil {
		set.SetUID(observed.UID)
	}
	return set, err
}

// keepScale gives a new StatefulSet of an autoscaled service as many replicas as its predecessor has left pods behind.
// Kubernetes would otherwise scale it to one. The next write hands the field over to the autoscaler.
func keepScale(set *unstructured.Unstructured, pods []rolloutstate.Pod) error {
	_, isRendered, _ := unstructured.NestedFieldNoCopy(set.Object, "spec", "replicas")
	if isRendered || len(pods) == 0 {
		return nil
	}
	return unstructured.SetNestedField(set.Object, int64(len(pods)), "spec", "replicas")
}

// desire returns the record with a newly rendered StatefulSet.
func (s *Stager) desire(
	record rolloutstate.Record, cr, rendered *unstructured.Unstructured,
) (rolloutstate.Record, error) {
	service, err := s.Services.Effective(cr)
	if err != nil {
		return record, err
	}
	rest := rendered.DeepCopy()
	template, _, _ := unstructured.NestedFieldNoCopy(rest.Object, "spec", "template")
	unstructured.RemoveNestedField(rest.Object, "spec", "template")
	templateJSON, templateErr := json.Marshal(template)
	restJSON, restErr := json.Marshal(rest.Object)
	specJSON, specErr := json.Marshal(cr.Object["spec"])
	if err := errors.Join(templateErr, restErr, specErr); err != nil {
		return record, fmt.Errorf("encode the rendered StatefulSet: %w", err)
	}
	revision := rolloutstate.NewRevision(templateJSON)
	revision.Spec, revision.Mistakes = specJSON, s.Services.Mistakes(cr)
	strategy, _, _ := unstructured.NestedString(rest.Object, "spec", "updateStrategy", "type")
	onDelete := strategy == string(appsv1.OnDeleteStatefulSetStrategyType)
	record.Namespace, record.StatefulSet = cr.GetNamespace(), restJSON
	return record.Desire(revision, rolloutstate.PolicyOf(service, onDelete)), nil
}
