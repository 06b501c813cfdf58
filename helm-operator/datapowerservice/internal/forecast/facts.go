// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/rollouts"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// Facts are the results of the operator's steps.
type Facts struct {
	// Service has the effective spec.
	Service *v1beta3.DataPowerService
	// Rendered are the objects at the end of the rollout, and Staged are those of its first stage.
	Rendered []*unstructured.Unstructured
	Staged   rollouts.Staged
	// HeldVersion says why the gateways keep their version. IsVersionBlocked is true if the user wants another one.
	HeldVersion      string
	IsVersionBlocked bool
	// IsMonitored is true if the monitor watches gateway peering.
	IsMonitored bool

	// changed names the objects that would be written. keepsTemplate is true if the API server stores the same pod
	// template as before, for example because the change only spells out a default.
	changed       []string
	keepsTemplate bool
}

// Check makes the dry runs, and returns the first refusal. deleted are the objects that are no longer rendered.
func (f *Facts) Check(ctx context.Context, writer apply.Writer, deleted []metav1.PartialObjectMetadata) error {
	if f.Staged.Record.HasCandidate() { // A rollout does not begin if its end would be refused.
		err := f.dryRun(ctx, writer, f.Rendered)
		if err != nil || f.restarts() > 0 {
			return err
		}
	}
	f.changed = nil // Without a restart, only the writes of the present stage count.
	err := f.dryRun(ctx, writer, f.Staged.Objects)
	for _, object := range deleted {
		f.changed = append(f.changed, "deletes "+apply.RefOf(&object).String())
	}
	return err
}

func (f *Facts) dryRun(ctx context.Context, writer apply.Writer, objects []*unstructured.Unstructured) error {
	writer.HasFallback = f.Staged.Set != nil
	for _, object := range objects {
		isWorkload := object.GetKind() == "StatefulSet"
		isReplaced := isWorkload && f.isForeign() // The move deletes the StatefulSet first.
		if f.hibernates() || isReplaced {
			continue
		}
		plan, err := writer.Check(ctx, object, f.Staged.Set != nil)
		if err != nil {
			return err
		}
		if plan.Changes("") {
			f.changed = append(f.changed, plan.Ref.String())
		}
		if isWorkload && slices.Contains(f.Rendered, object) { // A stage may have the stable template.
			f.keepsTemplate = !plan.Changes("spec.template")
		}
	}
	return nil
}

func (f Facts) hibernates() bool {
	return f.Service.Annotations[datapower.HibernateAnnotation] == "true"
}

// gateways returns the number of gateways after the change.
func (f Facts) gateways() int32 {
	if f.hibernates() {
		return 0
	}
	return f.Staged.Observation.Replicas
}

// restarts counts the pods that stay, and that do not run the desired revision.
func (f Facts) restarts() (count int32) {
	if f.isForeign() {
		return min(f.gateways(), rolloutstate.ReplicasOf(f.Staged.Set))
	}
	desired := f.Staged.Record.Desired.Name
	if f.keepsTemplate {
		desired = f.Staged.Set.Status.UpdateRevision
	}
	for _, pod := range f.Staged.Observation.Pods {
		ordinal := gatewaypod.Ordinal(pod.Name)
		isDue := ordinal >= f.Staged.Record.Policy.Partition && ordinal < f.gateways()
		if isDue && !pod.Terminating && pod.Revision != desired {
			count++
		}
	}
	return count
}
