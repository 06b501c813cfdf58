// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/diff"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// WriteDiffs prints how a resource, its ConfigMaps and its rendered objects would change, and which would be deleted.
func (p Previewer) WriteDiffs(ctx context.Context, c Change, out io.Writer) error {
	if c.live != nil { // in the StatefulSet, users and domains are only a hash
		if err := p.writeInputDiffs(ctx, c, out); err != nil {
			return err
		}
	}
	existing, forbidden, err := p.existing(ctx, p.Client, c.resource)
	if err != nil {
		return err
	}
	for _, kind := range forbidden {
		fmt.Fprintf(p.Warnings, "Warning: you may not list the kind %s, so its deletions are not shown.\n", kind)
	}
	differences, refusals := reconciler.Preview(ctx, p.writerOf(c.resource), c.Objects, existing)
	for _, d := range differences {
		absent := &unstructured.Unstructured{}
		before := cmp.Or(d.Before, absent)
		// The operator adds the plan to the rendered StatefulSet, so the plan is not a difference.
		unstructured.RemoveNestedField(before.Object, "metadata", "annotations", datapower.RolloutPlanAnnotation)
		text, err := diff.Objects(nameOf(cmp.Or(d.Before, d.After)), before, cmp.Or(d.After, absent))
		if err != nil {
			return fmt.Errorf("compare %s: %w", d.Ref, err)
		}
		fmt.Fprint(out, text)
	}
	return refusals
}

func (p Previewer) writeInputDiffs(ctx context.Context, c Change, out io.Writer) error {
	text, err := diff.Objects(nameOf(c.resource), c.live, c.resource)
	fmt.Fprint(out, text)
	if err != nil || !chart.IsService(c.resource) {
		return err
	}
	service, err := p.Chart.Decode(c.resource) // The chart values can name ConfigMaps too.
	if err != nil {
		return err
	}
	before := &v1beta3.DataPowerService{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(c.live.Object, before); err != nil {
		return err
	}
	texts, err := cli.ReadEach(v1beta3.References(service), func(ref v1beta3.Reference) (string, error) {
		object, found := manifest.Find(p.Files, ref.Kind, service.Namespace, ref.Name)
		if !found || ref.Kind != v1beta3.KindConfigMap {
			return "", nil
		}
		key := client.ObjectKey{Namespace: service.Namespace, Name: manifest.Predecessor(before, ref.Name)}
		text, err := p.configMapDiff(ctx, key, object)
		if err != nil {
			return "", fmt.Errorf("compare ConfigMap %s: %w", ref.Name, err)
		}
		return text, nil
	})
	fmt.Fprint(out, strings.Join(texts, ""))
	return err
}

// configMapDiff compares the content of a live ConfigMap, which may be absent, with that of a file.
func (p Previewer) configMapDiff(ctx context.Context, key client.ObjectKey, file manifest.Object) (string, error) {
	live := &corev1.ConfigMap{}
	data, err := manifest.Data(file.Unstructured)
	if err := errors.Join(err, client.IgnoreNotFound(p.Client.Get(ctx, key, live))); err != nil {
		return "", err
	}
	return diff.Content("live/"+key.Namespace+"/ConfigMap/"+key.Name,
		"file/"+key.Namespace+"/ConfigMap/"+file.GetName(), revision.DataOf(live), data), nil
}

// nameOf names an object in the heading of a diff.
func nameOf(u *unstructured.Unstructured) string {
	return u.GetNamespace() + "/" + u.GetKind() + "/" + u.GetName()
}
