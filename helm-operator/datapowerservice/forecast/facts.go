// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"context"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply/check"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/move"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/rollouts"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// Facts are the results of the operator's steps.
type Facts struct {
	// Service has the effective spec.
	Service *v1beta3.DataPowerService
	// Recorded is the record before the change.
	Recorded rolloutrecord.Record
	// Rendered are the objects at the end of the rollout, and Staged are those of its first stage.
	Rendered []*unstructured.Unstructured
	Staged   rollouts.Staged
	// HeldVersion says why the gateways keep their version. IsVersionBlocked is true if the user wants another one.
	HeldVersion      string
	IsVersionBlocked bool
	// IsMonitored is true if the monitor watches gateway peering.
	IsMonitored bool
	// DefinesPeering is true if the user's files have a gateway peering with peers.
	DefinesPeering bool
	// Foreign has the gateways of another operator, if the service has no pod of ours.
	Foreign foreign.Gateways
	// Move is the comparison with what another operator has deployed, or nil.
	Move *move.Result
	// Unchecked names the refusals that could not be checked.
	Unchecked []string
	// Warnings are the first findings of the assembly.
	Warnings []string

	// differences has the objects before and after the change. keepsTemplate is true if the API server stores the same
	// pod template as before, for example because the change only spells out a default.
	differences   []check.Difference
	keepsTemplate bool
}

// Check makes the operator's check of the first stage and of the finished rollout, and returns all refusals.
// keptKinds are the kinds that hibernation does not delete.
func (f *Facts) Check(
	ctx context.Context, writer apply.Writer, existing check.Existing, keptKinds []schema.GroupKind,
) (err error) {
	writer.HasFallback = f.Staged.Set != nil && f.Foreign.Set == nil
	batch := check.Batch{Writer: writer, Objects: f.Staged.Objects, Existing: existing}
	switch {
	case f.hibernates():
		batch.Objects = nil
		maps.DeleteFunc(existing, func(ref apply.Ref, _ *metav1.PartialObjectMetadata) bool {
			return slices.Contains(keptKinds, ref.GroupKind)
		})
	case f.Foreign.Set != nil:
		batch.Objects = f.trialObjects()
		if err := f.checkNewPods(ctx, writer.Client); err != nil {
			return err
		}
	case f.Staged.Record.HasCandidate(), f.restarts() > 0:
		batch.Final = f.Rendered
	}
	result := check.Run(ctx, batch)
	if err := result.Err(); err != nil {
		return err
	}
	f.keepsTemplate = slices.ContainsFunc(result.Final.Writes, func(w check.Write) bool {
		return w.Ref == f.workload() && !w.Changes("spec.template")
	})
	outcome := result.Stage // Without a restart, the present stage is also the last one.
	if batch.Final != nil && f.restarts() > 0 && !f.verdict().Rejected() {
		outcome = result.Final
	}
	f.differences, err = outcome.Differences(ctx)
	return err
}

func (f Facts) workload() apply.Ref {
	return apply.Ref{GroupKind: schema.GroupKind{Group: "apps", Kind: "StatefulSet"}, Name: f.Service.Name}
}

func (f Facts) verdict() rolloutstate.Verdict {
	return rolloutrecord.Decide(f.Staged.Record, f.Staged.Observation).Verdict
}

// gatewaysBefore returns the number of gateways before the change.
func (f Facts) gatewaysBefore() int32 {
	if f.isForeign() {
		return f.Foreign.Replicas()
	}
	if f.Staged.Set == nil {
		return 0
	}
	return rolloutstate.ReplicasOf(f.Staged.Set)
}

func (f Facts) hibernates() bool {
	return operating.Of(f.Service.Annotations).Hibernate
}

// gateways returns the number of gateways after the change.
func (f Facts) gateways() int32 {
	if f.hibernates() {
		return 0
	}
	if f.isForeign() { // A new StatefulSet keeps the scale of orphaned pods.
		if set, err := f.adoptingSet(); err == nil {
			return *set.Spec.Replicas
		}
	}
	return f.Staged.Observation.Replicas
}

// restarts counts the pods that are replaced.
func (f Facts) restarts() (count int32) {
	if f.isForeign() {
		return min(f.gateways(), f.gatewaysBefore())
	}
	for _, pod := range f.Staged.Observation.Pods {
		if f.isReplaced(pod) {
			count++
		}
	}
	return count
}

// isReplaced reports whether a pod stays, and does not run the desired revision.
func (f Facts) isReplaced(pod rolloutstate.Pod) bool {
	desired := f.Staged.Record.Desired.Name
	if f.keepsTemplate {
		desired = f.Staged.Set.Status.UpdateRevision
	}
	ordinal := gatewaypod.Ordinal(pod.Name)
	isDue := ordinal >= f.Staged.Record.Policy.Partition && ordinal < f.gateways()
	return isDue && !pod.Terminating && pod.Revision != desired
}
