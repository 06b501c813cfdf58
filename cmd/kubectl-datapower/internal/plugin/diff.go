// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/pmezard/go-difflib/difflib"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// writeDiffs prints how the service, its ConfigMaps and its rendered objects would change, and which would be deleted.
func (p previewer) writeDiffs(ctx context.Context, c change, out io.Writer) error {
	if c.live != nil { // in the StatefulSet, users and domains are only a hash
		if err := p.writeInputDiffs(ctx, c, out); err != nil {
			return err
		}
	}
	for _, desired := range c.objects {
		text, err := diffOf(ctx, p.Clients, c.service.GetNamespace(), desired)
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

func (p previewer) writeInputDiffs(ctx context.Context, c change, out io.Writer) error {
	text, err := unified(chart.Kind.Kind+"/"+c.service.GetName(), c.live, c.service)
	service := &v1beta3.DataPowerService{}
	if err := errors.Join(err, runtime.DefaultUnstructuredConverter.FromUnstructured(c.service.Object, service)); err != nil {
		return err
	}
	fmt.Fprint(out, text)
	for _, ref := range v1beta3.References(service) {
		object, found := manifest.Find(p.files, ref.Kind, service.Namespace, ref.Name)
		if !found || ref.Kind != v1beta3.KindConfigMap {
			continue
		}
		live, key := &corev1.ConfigMap{}, client.ObjectKey{Namespace: service.Namespace, Name: ref.Name}
		data, err := manifest.Data(object.Unstructured)
		if err = errors.Join(err, client.IgnoreNotFound(p.Objects.Get(ctx, key, live))); err == nil {
			text, err = diffContent("live/ConfigMap/"+ref.Name, "file/ConfigMap/"+ref.Name, revision.DataOf(live), data)
		}
		if err != nil {
			return fmt.Errorf("compare ConfigMap %s: %w", ref.Name, err)
		}
		fmt.Fprint(out, text)
	}
	return nil
}

// writePruned prints the objects of the service that are no longer rendered. Those of revisions stay while pods use them.
func (p previewer) writePruned(ctx context.Context, c change, out io.Writer) error {
	selector, err := labels.Parse(fmt.Sprintf("%s=%s,!%s", apply.OwnerUIDLabel, c.live.GetUID(), revision.Label))
	if err != nil {
		return err
	}
	for _, kind := range p.chart.Kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		err := p.Objects.List(ctx, list, client.InNamespace(c.live.GetNamespace()), client.MatchingLabelsSelector{Selector: selector})
		if apierrors.IsForbidden(err) {
			fmt.Fprintf(p.warnings, "Warning: you may not list the kind %s, so its deletions are not shown.\n", kind.Kind)
		} else if err != nil && !meta.IsNoMatchError(err) {
			return fmt.Errorf("list %s: %w", kind.Kind, err)
		}
		for _, live := range list.Items {
			same := func(u *unstructured.Unstructured) bool {
				return u.GetKind() == kind.Kind && u.GetName() == live.GetName()
			}
			if !metav1.IsControlledBy(&live, c.live) || slices.ContainsFunc(c.objects, same) {
				continue
			}
			text, err := unified(kind.Kind+"/"+live.GetName(), &live, &unstructured.Unstructured{})
			if err != nil {
				return err
			}
			fmt.Fprint(out, text)
		}
	}
	return nil
}

func diffOf(ctx context.Context, c Clients, namespace string, desired *unstructured.Unstructured) (string, error) {
	if desired.GetNamespace() == "" { // the chart renders namespaced objects only
		desired.SetNamespace(namespace)
	}
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(desired.GroupVersionKind())
	err := c.Objects.Get(ctx, client.ObjectKeyFromObject(desired), live)
	if apierrors.IsNotFound(err) {
		live.Object = nil
	} else if err != nil {
		return "", fmt.Errorf("read it: %w", err)
	}
	after := desired.DeepCopy()
	// The operator adds the plan to the rendered StatefulSet, so the plan is not a difference.
	unstructured.RemoveNestedField(live.Object, "metadata", "annotations", datapower.RolloutPlanAnnotation)
	err = c.Objects.Apply(ctx, client.ApplyConfigurationFromUnstructured(after),
		client.DryRunAll, client.ForceOwnership, client.FieldOwner(datapower.HelmFieldManager))
	if err != nil {
		return "", fmt.Errorf("apply it as a dry run: %w", err)
	}
	return unified(desired.GetKind()+"/"+desired.GetName(), live, after)
}

// unified returns the unified diff of the fields that a chart can render, "" for no difference.
func unified(name string, before, after *unstructured.Unstructured) (string, error) {
	texts := make([]string, 2)
	for i, u := range []*unstructured.Unstructured{before, after} {
		if u.Object == nil {
			continue
		}
		data, err := yaml.Marshal(plain(u).Object)
		if err != nil {
			return "", fmt.Errorf("write it: %w", err)
		}
		texts[i] = string(data)
	}
	return diffTexts("live/"+name, "rendered/"+name, texts[0], texts[1])
}

func diffTexts(from, to, before, after string) (string, error) {
	text, err := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{
		A: linesOf(before), B: linesOf(after), FromFile: from, ToFile: to, Context: 3,
	})
	if err != nil {
		return "", fmt.Errorf("compare: %w", err)
	}
	return text, nil
}

// linesOf gives an empty text no line, where the library gives it one.
func linesOf(text string) []string {
	if text == "" {
		return nil
	}
	return difflib.SplitLines(text)
}

// plain removes the fields that the API server sets, and the owner label and reference of the operator. It hides the
// values of Secrets.
func plain(u *unstructured.Unstructured) *unstructured.Unstructured {
	out := u.DeepCopy()
	delete(out.Object, "status")
	for _, field := range []string{"managedFields", "resourceVersion", "uid", "generation", "creationTimestamp", "ownerReferences"} {
		unstructured.RemoveNestedField(out.Object, "metadata", field)
	}
	labels, annotations := out.GetLabels(), out.GetAnnotations()
	delete(labels, apply.OwnerUIDLabel)
	maps.DeleteFunc(annotations, func(k, _ string) bool {
		return k == "meta.helm.sh/release-name" || k == "meta.helm.sh/release-namespace" || k == corev1.LastAppliedConfigAnnotation
	})
	out.SetLabels(labels)
	out.SetAnnotations(annotations)
	for field, left := range map[string]map[string]string{"labels": labels, "annotations": annotations} {
		if len(left) == 0 {
			unstructured.RemoveNestedField(out.Object, "metadata", field)
		}
	}
	if out.GetKind() == "Secret" {
		support.HideData(out)
	}
	return out
}
