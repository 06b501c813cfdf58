// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
)

// renderAPIs sets the objects of all APIs. They are rendered together, because their paths depend on each other.
func (p Previewer) renderAPIs(ctx context.Context, apis []Change, objects overlay) error {
	if len(apis) == 0 {
		return nil
	}
	routing := exposedapi.NewPreview(objects, p.Chart.APIs)
	if err := p.addRivals(ctx, routing); err != nil {
		return err
	}
	for _, file := range objects.files {
		if file.GroupVersionKind().GroupKind() == routeKind {
			routing.Add(file)
		}
	}
	for _, c := range apis {
		routing.Add(c.resource)
	}
	// A route copies rules from the routes of longer paths, which exist only after the first round.
	for _, warnings := range []io.Writer{io.Discard, p.Warnings} {
		for i := range apis {
			if err := p.renderAPI(ctx, &apis[i], routing, warnings); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p Previewer) renderAPI(ctx context.Context, c *Change, routing exposedapi.Preview, warnings io.Writer) error {
	values, err := routing.Values(ctx, c.resource)
	if err != nil {
		return c.cannotBeRendered(err)
	}
	api := oda.Read(c.resource)
	if _, exposure := p.Chart.APIs[api.Kind].Route(api); exposure != oda.Routed {
		fmt.Fprintf(warnings, "%s gets no route, because its segment is internal or its implementation is external.\n",
			api.Key)
	} else if conflict, found := values["conflict"]; found {
		fmt.Fprintf(warnings, "Warning: %s gets no route: %s.\n", api.Key, conflict)
	}
	c.Objects, err = p.Chart.Render(c.resource, chart.Cluster{Values: values, Capabilities: p.Capabilities})
	for _, object := range c.owned() {
		routing.Add(object)
	}
	return err
}

// addRivals adds the cluster's APIs and routes, which may already have a path.
func (p Previewer) addRivals(ctx context.Context, routing exposedapi.Preview) error {
	if p.Client == nil {
		return nil
	}
	kinds := []schema.GroupKind{routeKind}
	for _, kind := range slices.Sorted(maps.Keys(p.Chart.APIs)) {
		kinds = append(kinds, schema.GroupKind{Group: oda.Group, Kind: kind})
	}
	for _, kind := range kinds {
		rivals, err := p.listVisible(ctx, kind)
		if meta.IsNoMatchError(err) && kind == routeKind {
			fmt.Fprintln(p.Warnings, "Warning: the cluster has no CRD for VirtualServices, so no route is rendered.")
		} else if err != nil && !meta.IsNoMatchError(err) {
			return fmt.Errorf("list %s: %w", kind.Kind, err)
		}
		for i := range rivals {
			routing.Add(&rivals[i])
		}
	}
	return nil
}

var routeKind = schema.GroupKind{Group: "networking.istio.io", Kind: "VirtualService"}

// listVisible returns the objects of all namespaces, or those of the user's namespace if the user may list only these.
func (p Previewer) listVisible(ctx context.Context, kind schema.GroupKind) ([]unstructured.Unstructured, error) {
	served, err := p.Client.RESTMapper().RESTMapping(kind)
	if err != nil {
		return nil, err
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(served.GroupVersionKind)
	if err = p.Client.List(ctx, list); apierrors.IsForbidden(err) {
		fmt.Fprintf(p.Warnings, "Warning: you may not list the kind %s in all namespaces, "+
			"so a conflict of paths may not be shown.\n", kind.Kind)
		if err = p.Client.List(ctx, list, client.InNamespace(p.Namespace)); apierrors.IsForbidden(err) {
			return nil, nil
		}
	}
	return list.Items, err
}
