package datapowerservice

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

const serviceAccountKind = "ServiceAccount"

// unwanted returns the chart's objects that a pod cannot be created without, and that the spec does not ask for.
func unwanted(svc *v1beta3.DataPowerService) []revision.Ref {
	var refs []revision.Ref
	snmp := ptr.Deref(svc.Spec.SNMP, v1beta3.SNMP{})
	if snmp.Exporter == nil || !snmp.Exporter.Enabled || snmp.Generator != nil && snmp.Generator.Config != "" {
		refs = append(refs, revision.Ref{Kind: revision.ConfigMap, Name: svc.Name + "-snmp"})
	}
	if svc.Spec.ServiceAccountName != "" {
		refs = append(refs, revision.Ref{Kind: serviceAccountKind, Name: svc.Name + "-datapower"})
	}
	return refs
}

// leftovers returns the value operator.revision.leftovers: the kinds of the unwanted objects that the chart must still
// render, because a partition or a hold may create pods from an earlier template.
func (r *operatorRun) leftovers(ctx context.Context, svc *v1beta3.DataPowerService) ([]string, error) {
	var kinds []string
	for _, ref := range unwanted(svc) {
		object := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: ref.Kind}}
		err := r.kind.cached.Get(ctx, client.ObjectKey{Namespace: svc.Namespace, Name: ref.Name}, object)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
		isOurs := err == nil && apply.RelationOf(object, svc.UID) == apply.Ours
		if wasHibernated := err != nil; (isOurs || wasHibernated) && r.stableNeeds(svc, ref) {
			kinds = append(kinds, ref.Kind)
			continue
		}
		if !isOurs {
			continue
		}
		if isNeeded, err := r.setMayNeed(ctx, svc, ref); err != nil {
			return nil, err
		} else if isNeeded {
			kinds = append(kinds, ref.Kind)
		}
	}
	if len(svc.Spec.Peering) == 0 && r.stableHasPeering() {
		kinds = append(kinds, MonitorKind.Kind)
	}
	if r.scalesRemovedSidecar(svc) {
		kinds = append(kinds, "HorizontalPodAutoscaler")
	}
	return kinds, nil
}

// scalesRemovedSidecar reports whether the HPA must go on measuring only the gateway's container, because the stable
// revision has a sidecar that the spec no longer asks for.
func (r *operatorRun) scalesRemovedSidecar(svc *v1beta3.DataPowerService) bool {
	hasHPA := svc.Spec.PodAutoScaling != nil && svc.Spec.PodAutoScaling.Method == "HPA"
	stable := r.stager.Record().Stable
	if !hasHPA || stable == nil || len(svc.Spec.ExtraInitContainers) > 0 {
		return false
	}
	template, err := stable.PodTemplate()
	isSidecar := func(c corev1.Container) bool { return c.RestartPolicy != nil }
	return err == nil && slices.ContainsFunc(template.Spec.InitContainers, isSidecar)
}

// setMayNeed reports whether the StatefulSet may still create a pod that needs an object.
func (r *operatorRun) setMayNeed(ctx context.Context, svc *v1beta3.DataPowerService, ref revision.Ref) (bool, error) {
	// The cache has no pod template. So it shows only that an update is under way.
	for _, from := range []client.Reader{r.kind.cached, r.kind.live} {
		set := &appsv1.StatefulSet{}
		if err := from.Get(ctx, client.ObjectKeyFromObject(svc), set); client.IgnoreNotFound(err) != nil {
			return false, fmt.Errorf("read the StatefulSet: %w", err)
		}
		if isUpdating(set) || slices.Contains(neededBy(&set.Spec.Template), ref) {
			return true, nil
		}
	}
	return false, nil
}

// stableHasPeering reports whether the default monitor must go on healing the peering of the stable revision.
func (r *operatorRun) stableHasPeering() bool {
	var spec struct{ Peering []struct{} }
	record := r.stager.Record()
	return record.Policy.Operated && record.Stable != nil &&
		json.Unmarshal(record.Stable.Spec, &spec) == nil && len(spec.Peering) > 0
}

// stableNeeds reports whether pods of the stable revision need an object that the spec no longer asks for.
func (r *operatorRun) stableNeeds(svc *v1beta3.DataPowerService, ref revision.Ref) bool {
	stable := r.stager.Record().Stable
	if stable == nil || (ref.Kind == serviceAccountKind && ref.Name == svc.Spec.ServiceAccountName) {
		return false
	}
	template, err := stable.PodTemplate()
	return err == nil && slices.Contains(neededBy(template), ref)
}

func isUpdating(set *appsv1.StatefulSet) bool {
	return set.Status.ObservedGeneration != set.Generation || set.Status.CurrentRevision != set.Status.UpdateRevision
}

func neededBy(pod *corev1.PodTemplateSpec) []revision.Ref {
	return append(revision.NamedBy(pod.Annotations, &pod.Spec), revision.Ref{Kind: serviceAccountKind, Name: pod.Spec.ServiceAccountName})
}
