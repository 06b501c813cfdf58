// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"io"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/kubectl/pkg/cmd/apply"
	"k8s.io/kubectl/pkg/util"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/ownership"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
)

// This file compares built objects with live ones. A hash in a name proves nothing, because anyone can edit the data.

// comparison is what an apply would do.
type comparison struct {
	// changed names the first object that the apply would change. It is empty if there is none.
	changed string
	// leftovers has the results of [ownership.Leftovers]. It is empty if the apply would change an object.
	leftovers []string
}

// objectsOf returns the folder's service, and its ConfigMaps that the live service uses. The other objects are no part
// of the service's revision, and a Job may even delete itself.
func (t target) objectsOf(live *v1beta3.DataPowerService) []object {
	used := configMapNamesOf(live)
	own := []object{t.service}
	for _, o := range t.objects {
		if isConfigMap(o.Unstructured) && used.Has(o.GetName()) {
			own = append(own, o)
		}
	}
	return own
}

// lacksConfigMapOf reports whether the live service uses a ConfigMap that is not in the folder.
func (t target) lacksConfigMapOf(live *v1beta3.DataPowerService) bool {
	inFolder := t.objectsOf(live)[1:]
	return len(inFolder) < configMapNamesOf(live).Len()
}

func configMapNamesOf(service *v1beta3.DataPowerService) sets.Set[string] {
	names := sets.New[string]()
	for _, ref := range revisions.ConfigMapsOf(service) {
		names.Insert(ref.Name)
	}
	return names
}

// compare finds out whether an apply would change one of the objects, as kubectl diff does.
func (t target) compare(ctx context.Context, objects []object) (found comparison, _ error) {
	dryRun, err := t.kubectlApply(genericiooptions.IOStreams{Out: io.Discard, ErrOut: io.Discard}, "server")
	if err != nil {
		return found, err
	}
	configMaps, err := t.listConfigMaps(ctx)
	if err != nil {
		return found, err
	}
	for _, o := range objects {
		if configMaps.hasContentOf(o) {
			continue
		}
		live, err := t.readUnchanged(ctx, dryRun, o)
		if live == nil {
			return comparison{changed: cli.OneLine(preview.Title(o.Unstructured))}, err
		}
		found.leftovers = append(found.leftovers, ownership.Leftovers(live, o.Unstructured)...)
	}
	return found, nil
}

// readUnchanged returns the live object, or nil if an apply would change or create the object.
func (t target) readUnchanged(
	ctx context.Context, dryRun *apply.ApplyOptions, o object,
) (*unstructured.Unstructured, error) {
	const tries = 5
	for range tries { // The operator may remove an annotation between the two requests.
		before, err := t.readLive(ctx, o)
		if before == nil || t.hidesRemovals(before) {
			return nil, err
		}
		after, err := t.send(dryRun, o)
		switch {
		case err != nil:
			return nil, err
		case t.haveSameContent(before, after):
			return before, nil
		case before.GetResourceVersion() == after.GetResourceVersion():
			return nil, nil
		}
	}
	return nil, nil
}

// hidesRemovals reports whether the apply would be a service's first one on the server. Its dry run removes no field of
// the plain applies before it.
func (t target) hidesRemovals(live *unstructured.Unstructured) bool {
	return t.isServerSide && chart.IsService(live) && dryrun.MethodOf(live, nil).Strategy == dryrun.ClientSide
}

// hasContentOf reports whether an object is a ConfigMap whose data, labels and annotations equal the live ones. It is
// false if the object has any further field.
func (c configMaps) hasContentOf(o object) bool {
	live := c[o.GetName()]
	if live == nil || !isConfigMap(o.Unstructured) {
		return false
	}
	var built corev1.ConfigMap
	if runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, &built, true) != nil {
		return false
	}
	annotations := maps.Clone(live.Annotations)
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	return equality.Semantic.DeepEqual(built, corev1.ConfigMap{
		TypeMeta:  built.TypeMeta,
		Namespace: live.Namespace, Name: live.Name, Labels: live.Labels, Annotations: annotations,
		Data: live.Data, BinaryData: live.BinaryData, Immutable: live.Immutable,
	})
}

// wasAppliedAs reports whether a live ConfigMap already has the marks that this apply would leave. kubectl needs those
// marks to remove a key later.
func wasAppliedAs(live *corev1.ConfigMap, o object, kubectl *apply.ApplyOptions) bool {
	if kubectl.ServerSideApply {
		return len(live.ManagedFields) == 1 && isApplyOf(live.ManagedFields[0], kubectl.FieldManager)
	}
	text, err := util.GetModifiedConfiguration(o.DeepCopy(), false, unstructured.UnstructuredJSONScheme)
	return err == nil && live.Annotations[corev1.LastAppliedConfigAnnotation] == string(text)
}

func isApplyOf(entry metav1.ManagedFieldsEntry, manager string) bool {
	return entry.Manager == manager && entry.Operation == metav1.ManagedFieldsOperationApply
}

// haveSameContent ignores the status, and the bookkeeping of the API server and of kubectl.
func (t target) haveSameContent(live, applied *unstructured.Unstructured) bool {
	a := live.DeepCopy()
	b := applied.DeepCopy()
	for _, u := range []*unstructured.Unstructured{a, b} {
		delete(u.Object, "status")
		if ownership.IsScaled(live) && !t.countsScaling {
			unstructured.RemoveNestedField(u.Object, "spec", "replicas")
		}
		for _, field := range []string{"managedFields", "resourceVersion", "generation"} {
			unstructured.RemoveNestedField(u.Object, "metadata", field)
		}
		annotations := map[string]string{}
		maps.Copy(annotations, u.GetAnnotations())
		delete(annotations, corev1.LastAppliedConfigAnnotation)
		u.SetAnnotations(annotations)
	}
	return equality.Semantic.DeepEqual(a.Object, b.Object)
}
