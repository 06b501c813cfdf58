// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
)

// peeringField is the only field of a monitor's spec that the chart depends on.
const peeringField = "monitorGatewayPeering"

// withDefaultMonitor adds the existing default monitor of a service to objects. Its peeringField has the value that
// the field gets from the files and the chart values.
func (p Previewer) withDefaultMonitor(ctx context.Context, c Change, objects overlay) (overlay, error) {
	if p.Client == nil {
		return objects, nil
	}
	key, live := client.ObjectKeyFromObject(c.resource), &unstructured.Unstructured{}
	live.SetGroupVersionKind(datapowerservice.MonitorKind)
	err := p.Client.Get(ctx, key, live)
	isDefault := apply.IsRendered(live)
	if err != nil || !isDefault {
		return objects, client.IgnoreNotFound(err)
	}
	file := objects.filesOf(datapowerservice.MonitorKind.GroupKind(), key.Namespace)[key.Name]
	if file != nil && len(file.GetManagedFields()) > 0 { // A dry run has merged the file already.
		live = file.DeepCopy()
	} else if file != nil {
		if err := applyPeeringField(file, live); err != nil {
			return objects, err
		}
	}
	isSet, err := apply.IsSetByUser(live, "/spec/"+peeringField)
	if err == nil && !isSet {
		err = unstructured.SetNestedField(live.Object, p.Chart.MonitorsPeering(), "spec", peeringField)
	}
	objects.files = append(slices.Clone(objects.files), live)
	return objects, err
}

// applyPeeringField changes a live monitor as `kubectl apply` of a file would.
func applyPeeringField(file, live *unstructured.Unstructured) error {
	applied, err := file.MarshalJSON()
	if err != nil {
		return err
	}
	live.SetAnnotations(map[string]string{corev1.LastAppliedConfigAnnotation: string(applied)})
	if value, found, _ := unstructured.NestedBool(file.Object, "spec", peeringField); found {
		return unstructured.SetNestedField(live.Object, value, "spec", peeringField)
	}
	return nil
}

// hasForeignMonitorCRD reports whether defaults.monitor is set, and the API server drops a field that only this
// operator's CRD has. It uses a dry run, because most users may not read CRDs. If the dry run is refused, the preview
// assumes this operator's CRD.
func (p Previewer) hasForeignMonitorCRD(ctx context.Context, c Change) bool {
	if p.Client == nil || len(p.Chart.MonitorDefaults()) == 0 {
		return false
	}
	known, isKnown := p.foreignCRD.Load(c.resource.GetNamespace())
	if isKnown {
		return known == true
	}
	probe := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"metrics": map[string]any{}}}}
	probe.SetGroupVersionKind(datapowerservice.MonitorKind)
	probe.SetNamespace(c.resource.GetNamespace())
	probe.SetGenerateName("preview-")
	err := p.Client.Create(ctx, probe, client.DryRunAll, client.FieldValidation(metav1.FieldValidationIgnore))
	_, isKept, _ := unstructured.NestedFieldNoCopy(probe.Object, "spec", "metrics")
	if err == nil {
		p.foreignCRD.Store(c.resource.GetNamespace(), !isKept)
	}
	return err == nil && !isKept
}
