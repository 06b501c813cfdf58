// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/diff"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// admit validates the resources of the files, and returns the services and APIs as the API server would store them.
func (p Previewer) admit(ctx context.Context) (changes []Change, err error) {
	linter, err := lint.New(p.Chart)
	if err != nil {
		return nil, err
	}
	for _, object := range p.Files {
		var c Change
		if p.Client == nil || !p.Chart.Renders(object.Unstructured) {
			c.resource = linter.Spec(object)
		} else if admitted, err := p.admitInCluster(ctx, object.Unstructured); err != nil {
			c = Change{resource: object.Unstructured, failure: err}
		} else {
			c = admitted
		}
		if c.resource != nil {
			changes = append(changes, c)
		}
	}
	for _, f := range linter.Findings() {
		if f.Severity == finding.Error {
			err = errors.Join(err, errors.New(f.String()))
		} else {
			fmt.Fprintln(p.Warnings, f)
		}
	}
	return changes, err
}

func (p Previewer) admitInCluster(ctx context.Context, written *unstructured.Unstructured) (Change, error) {
	if !chart.IsService(written) {
		c, err := p.dryRun(ctx, written.DeepCopy())
		if meta.IsNoMatchError(err) {
			fmt.Fprintf(p.Warnings, "Warning: %s %s is not rendered: install the CRD of %s, or use --local.\n",
				written.GetKind(), written.GetName(), written.GetAPIVersion())
			return Change{}, nil
		}
		return c, err
	}
	service, err := p.Chart.Convert(written)
	if err != nil {
		return Change{}, err
	}
	return p.dryRun(ctx, service)
}

// dryRun returns the resource as the API server would store it: validated and with defaults.
func (p Previewer) dryRun(ctx context.Context, resource *unstructured.Unstructured) (Change, error) {
	key, live := client.ObjectKeyFromObject(resource), &unstructured.Unstructured{}
	kind := resource.GetKind()
	live.SetGroupVersionKind(resource.GroupVersionKind())
	err := p.Client.Get(ctx, key, live)
	switch {
	case apierrors.IsNotFound(err):
		live, resource = nil, diff.Plain(resource)
		err = p.Client.Create(ctx, resource, client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict))
		resource.SetUID("") // a dry run returns a random one
	case err != nil:
		return Change{}, fmt.Errorf("read %s %s: %w", kind, key, err)
	default:
		// Server-side apply would keep what the file no longer has, because another field manager owns it.
		resource = replaced(live, resource)
		err = p.Client.Patch(ctx, resource, client.MergeFrom(live), client.DryRunAll,
			client.FieldValidation(metav1.FieldValidationStrict))
	}
	if err != nil {
		return Change{}, fmt.Errorf("the API server refuses %s %s: %w", kind, key, err)
	}
	return Change{live: live, resource: resource}, nil
}

// replaced returns the live resource with the spec of the file. Replicas and annotations that others set stay.
func replaced(live, file *unstructured.Unstructured) *unstructured.Unstructured {
	out := live.DeepCopy()
	out.Object["spec"] = file.Object["spec"]
	var applied v1beta3.DataPowerService
	annotations := live.GetAnnotations()
	// The annotation is absent after server-side apply.
	_ = json.Unmarshal([]byte(annotations[corev1.LastAppliedConfigAnnotation]), &applied)
	for name := range applied.Annotations {
		delete(annotations, name)
	}
	out.SetAnnotations(labels.Merge(annotations, file.GetAnnotations()))
	out.SetLabels(labels.Merge(live.GetLabels(), file.GetLabels()))
	spec, hasSpec := out.Object["spec"].(map[string]any)
	if hasSpec && chart.IsService(live) && spec["replicas"] == nil && applied.Spec.Replicas == nil {
		spec["replicas"], _, _ = unstructured.NestedFieldCopy(live.Object, "spec", "replicas")
	}
	return out
}
