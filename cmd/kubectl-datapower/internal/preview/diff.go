// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/diff"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

// WriteDiffs prints how a resource, its ConfigMaps and its rendered objects would change, and which would be deleted.
func (p Previewer) WriteDiffs(ctx context.Context, c Change, out io.Writer) error {
	if c.live != nil { // in the StatefulSet, users and domains are only a hash
		if err := p.writeInputDiffs(ctx, c, out); err != nil {
			return err
		}
	}
	for _, desired := range c.Objects {
		text, err := p.diffOf(ctx, c.resource, desired)
		if err != nil {
			return fmt.Errorf("compare %s %s: %w", desired.GetKind(), desired.GetName(), err)
		}
		fmt.Fprint(out, text)
	}
	if c.live == nil {
		return nil
	}
	return p.writePruned(ctx, c, out)
}

func (p Previewer) writeInputDiffs(ctx context.Context, c Change, out io.Writer) error {
	text, err := diff.Objects(nameOf(c.resource), c.live, c.resource)
	fmt.Fprint(out, text)
	if err != nil || !chart.IsService(c.resource) {
		return err
	}
	service, before := &v1beta3.DataPowerService{}, &v1beta3.DataPowerService{}
	convert := runtime.DefaultUnstructuredConverter.FromUnstructured
	if err := errors.Join(convert(c.resource.Object, service), convert(c.live.Object, before)); err != nil {
		return err
	}
	for _, ref := range v1beta3.References(service) {
		object, found := manifest.Find(p.Files, ref.Kind, service.Namespace, ref.Name)
		if !found || ref.Kind != v1beta3.KindConfigMap {
			continue
		}
		live := &corev1.ConfigMap{}
		key := client.ObjectKey{Namespace: service.Namespace, Name: manifest.Predecessor(before, ref.Name)}
		data, err := manifest.Data(object.Unstructured)
		if err = errors.Join(err, client.IgnoreNotFound(p.Client.Get(ctx, key, live))); err == nil {
			text, err = diff.Content("live/"+key.Namespace+"/ConfigMap/"+key.Name,
				"file/"+key.Namespace+"/ConfigMap/"+ref.Name,
				revision.DataOf(live), data)
		}
		if err != nil {
			return fmt.Errorf("compare ConfigMap %s: %w", ref.Name, err)
		}
		fmt.Fprint(out, text)
	}
	return nil
}

// writePruned prints the objects that would be deleted.
func (p Previewer) writePruned(ctx context.Context, c Change, out io.Writer) error {
	pruned, err := p.pruned(ctx, p.Client, c)
	for _, object := range pruned {
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(object.GroupVersionKind())
		if err := p.Client.Get(ctx, client.ObjectKeyFromObject(&object), live); err != nil {
			return fmt.Errorf("read %s %s: %w", object.Kind, object.Name, err)
		}
		text, err := diff.Objects(nameOf(live), live, &unstructured.Unstructured{})
		if err != nil {
			return err
		}
		fmt.Fprint(out, text)
	}
	return err
}

// pruned returns the objects of a resource that are no longer rendered. Those of revisions stay while pods use them.
func (p Previewer) pruned(
	ctx context.Context, from client.Reader, c Change,
) (found []metav1.PartialObjectMetadata, err error) {
	selector, err := labels.Parse(apply.OwnerUIDLabel + ",!" + revision.Label)
	if err != nil {
		return nil, err
	}
	owner := &metav1.ObjectMeta{UID: c.live.GetUID()}
	for _, kind := range p.Chart.Watch(c.resource).Kinds {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		err := from.List(ctx, list, client.InNamespace(c.live.GetNamespace()),
			client.MatchingLabelsSelector{Selector: selector})
		if apierrors.IsForbidden(err) {
			fmt.Fprintf(p.Warnings, "Warning: you may not list the kind %s, so its deletions are not shown.\n",
				kind.Kind)
		} else if err != nil && !meta.IsNoMatchError(err) {
			return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
		}
		for i := range list.Items {
			live := &list.Items[i]
			same := func(u *unstructured.Unstructured) bool {
				return u.GetKind() == kind.Kind && u.GetName() == live.Name
			}
			if metav1.IsControlledBy(live, owner) && !slices.ContainsFunc(c.Objects, same) {
				found = append(found, *live)
				found[len(found)-1].SetGroupVersionKind(kind)
			}
		}
	}
	return found, nil
}

// nameOf names an object in the heading of a diff.
func nameOf(u *unstructured.Unstructured) string {
	return u.GetNamespace() + "/" + u.GetKind() + "/" + u.GetName()
}

func (p Previewer) diffOf(ctx context.Context, owner, desired *unstructured.Unstructured) (string, error) {
	if desired.GetNamespace() == "" { // the chart renders namespaced objects only
		desired.SetNamespace(owner.GetNamespace())
	}
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(desired.GroupVersionKind())
	err := p.Client.Get(ctx, client.ObjectKeyFromObject(desired), live)
	if apierrors.IsNotFound(err) {
		live.Object = nil
	} else if err != nil {
		return "", fmt.Errorf("read it: %w", err)
	}
	after := desired.DeepCopy()
	if err := (apply.Writer{Ignored: p.Chart.Watch(owner).IgnoreDrift}).KeepOverrides(after, live); err != nil {
		return "", err
	}
	after.SetResourceVersion("") // A dry run reverts no edit, so it needs no precondition.
	// The operator adds the plan to the rendered StatefulSet, so the plan is not a difference.
	unstructured.RemoveNestedField(live.Object, "metadata", "annotations", datapower.RolloutPlanAnnotation)
	err = p.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(after),
		client.DryRunAll, client.ForceOwnership, client.FieldOwner(datapower.HelmFieldManager))
	if err != nil {
		return "", fmt.Errorf("apply it as a dry run: %w", err)
	}
	return diff.Objects(nameOf(desired), live, after)
}
