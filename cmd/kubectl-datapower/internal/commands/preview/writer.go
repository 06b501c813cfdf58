// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// newOwnerUID stands for the UID of a new resource in dry runs, because an owner reference needs one.
const newOwnerUID = "00000000-0000-0000-0000-000000000000"

// writerOf returns the writer for the operator's check of a resource.
func (p Previewer) writerOf(resource *unstructured.Unstructured) apply.Writer {
	watch := p.Chart.Watch(resource)
	owner := apply.OwnerOf(resource)
	owner.UID = cmp.Or(owner.UID, newOwnerUID)
	// The operator ignores an invalid annotation too.
	ignored, _ := config.ParseIgnoreRules(operating.Of(resource.GetAnnotations()).IgnoreDrift)
	return apply.Writer{
		Client: earlyClient{p.Client, p}, Owner: owner, PrunedManagers: watch.DriftManagers,
		Ignored: slices.Concat(watch.IgnoreDrift, ignored), IgnoredIfRendered: new(apply.Ignored(ignored)),
	}
}

// earlyClient sends the operator's dry runs before the files are applied, and with the user's permissions. It avoids
// the refusals that the operator would not get.
type earlyClient struct {
	client.Client
	preview Previewer
}

// Patch implements [client.Writer].
func (c earlyClient) Patch(ctx context.Context, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
	if c.preview.newNamespaces.Has(o.GetNamespace()) {
		return nil
	}
	patch, err := withoutLock(o, patch)
	if err != nil {
		return err
	}
	err = c.Client.Patch(ctx, o, patch, opts...)
	if !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "cannot set blockOwnerDeletion") {
		return err
	}
	// On OpenShift, this field of a new object needs a permission that the role edit lacks.
	data, err := patch.Data(o)
	if err != nil {
		return err
	}
	data = bytes.Replace(data, []byte(`"blockOwnerDeletion":true`), []byte(`"blockOwnerDeletion":false`), 1)
	return c.Client.Patch(ctx, o, client.RawPatch(patch.Type(), data), opts...)
}

// withoutLock removes the resourceVersion from the apply of a monitor, because the sidecar writes the monitor's status
// at any time. The operator would try again after a conflict, but a preview would fail.
func withoutLock(o client.Object, patch client.Patch) (client.Patch, error) {
	isMonitor := o.GetObjectKind().GroupVersionKind().Kind == datapowerservice.MonitorKind.Kind
	if !isMonitor || patch.Type() != types.ApplyPatchType {
		return patch, nil
	}
	data, err := patch.Data(o)
	if err != nil {
		return nil, err
	}
	applied := &unstructured.Unstructured{}
	if err := applied.UnmarshalJSON(data); err != nil {
		return nil, err
	}
	applied.SetResourceVersion("")
	data, err = applied.MarshalJSON()
	return client.RawPatch(patch.Type(), data), err
}

// Create implements [client.Writer].
func (c earlyClient) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	err := c.Client.Create(ctx, o, opts...)
	pod, isPod := o.(*corev1.Pod)
	lacksClass := apierrors.IsForbidden(err) && strings.Contains(err.Error(), "no PriorityClass with name")
	if !isPod || !lacksClass || !c.preview.hasFile("PriorityClass", pod.Spec.PriorityClassName) {
		return err
	}
	pod.Spec.PriorityClassName = ""
	return c.Client.Create(ctx, pod, opts...)
}

// existing returns the rendered objects that a resource owns now, and the kinds that the user may not list.
func (p Previewer) existing(
	ctx context.Context, from client.Reader, resource *unstructured.Unstructured,
) (found []metav1.PartialObjectMetadata, forbidden []string, _ error) {
	selector, err := labels.Parse(apply.OwnerUIDLabel + ",!" + revision.Label)
	if err != nil || resource.GetUID() == "" {
		return nil, nil, err
	}
	kinds := p.Chart.Watch(resource).Kinds
	lists, err := cli.ReadEach(kinds, func(kind schema.GroupVersionKind) (*metav1.PartialObjectMetadataList, error) {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		err := from.List(ctx, list, client.InNamespace(resource.GetNamespace()),
			client.MatchingLabelsSelector{Selector: selector})
		switch {
		case apierrors.IsForbidden(err):
			return nil, nil
		case err != nil && !meta.IsNoMatchError(err):
			return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
		}
		return list, nil
	})
	if err != nil {
		return nil, nil, err
	}
	for at, list := range lists {
		kind := kinds[at]
		if list == nil {
			forbidden = append(forbidden, kind.Kind)
			continue
		}
		for i := range list.Items {
			if apply.RelationOf(&list.Items[i], resource.GetUID()) == apply.Ours {
				found = append(found, list.Items[i])
				found[len(found)-1].SetGroupVersionKind(kind)
			}
		}
	}
	return found, forbidden, nil
}
