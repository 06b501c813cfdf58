// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
)

// renderAPIs sets the objects of all APIs. They are rendered together, because their paths depend on each other.
func (p Previewer) renderAPIs(ctx context.Context, apis []Change, objects overlay) error {
	if len(apis) == 0 {
		return nil
	}
	routing := exposedapi.NewPreview(indexed(objects), p.Chart.APIs)
	if err := p.addRivals(ctx, routing); err != nil {
		return err
	}
	former := routing.RootWarnings()
	for _, file := range objects.files {
		if file.GroupVersionKind().GroupKind() == routeKind {
			routing.Add(file)
		}
	}
	for _, c := range apis {
		routing.Add(c.resource)
	}
	values := make([]map[string]any, len(apis))
	for range maxRounds {
		hasChanged, err := p.renderRound(ctx, apis, values, routing)
		if err != nil {
			return err
		}
		if !hasChanged {
			break
		}
	}
	for i, c := range apis {
		p.warnOfRoute(c.resource, values[i])
		delete(former, oda.Read(c.resource).Key)
	}
	p.warnOfRoots(routing.RootWarnings(), former)
	return nil
}

// warnOfRoots prints the warnings, except those that APIs outside of the files had before.
func (p Previewer) warnOfRoots(warnings, former map[oda.Key]string) {
	byName := func(a, b oda.Key) int { return strings.Compare(a.String(), b.String()) }
	for _, key := range slices.SortedFunc(maps.Keys(warnings), byName) {
		if former[key] == "" {
			fmt.Fprintf(p.Warnings, "Warning: %s: %s\n", key, warnings[key])
		}
	}
}

// indexedOverlay is an overlay whose Get does not search all files, because each API reads a Service.
type indexedOverlay struct {
	overlay
	byName map[string][]*unstructured.Unstructured
}

func indexed(objects overlay) indexedOverlay {
	out := indexedOverlay{objects, map[string][]*unstructured.Unstructured{}}
	for _, file := range objects.files {
		out.byName[file.GetName()] = append(out.byName[file.GetName()], file)
	}
	return out
}

// Get implements [client.Reader].
func (o indexedOverlay) Get(ctx context.Context, key client.ObjectKey, to client.Object, _ ...client.GetOption) error {
	named := o.overlay
	named.files = o.byName[key.Name]
	return named.Get(ctx, key, to)
}

// maxRounds is enough for an API to leave a path, for another API to take it, and for a shorter path to copy that rule.
const maxRounds = 4

// renderRound renders each API whose values differ from those in values. It then adds the new routes, because a route
// copies rules from the routes of longer paths.
func (p Previewer) renderRound(
	ctx context.Context, apis []Change, values []map[string]any, routing exposedapi.Preview,
) (hasChanged bool, _ error) {
	var rendered []*Change
	for i := range apis {
		c := &apis[i]
		present, err := routing.Values(ctx, c.resource)
		if err != nil {
			return false, c.cannotBeRendered(err)
		}
		if reflect.DeepEqual(present, values[i]) {
			continue
		}
		values[i] = present
		c.Objects, err = p.Chart.Render(c.resource, chart.Cluster{Values: present, Capabilities: p.Capabilities})
		if err != nil {
			return false, err
		}
		rendered = append(rendered, c)
	}
	for _, c := range rendered {
		for _, object := range c.owned() {
			routing.AddRendered(c.resource, object)
			hasChanged = true
		}
	}
	return hasChanged, nil
}

// warnOfRoute says why the requests for an API will not reach its Service.
func (p Previewer) warnOfRoute(resource *unstructured.Unstructured, values map[string]any) {
	api := oda.Read(resource)
	settings := p.Chart.APIs[api.Kind]
	if why := exposedapi.WhyUnrouted(resource, settings); why != "" {
		fmt.Fprintf(p.Warnings, "%s gets no route. %s\n", api.Key, why)
	} else if conflict, found := values["conflict"]; found {
		fmt.Fprintf(p.Warnings, "Warning: %s gets no route: %s.\n", api.Key, conflict)
	} else if why := exposedapi.WhyClosed(resource, settings); why != "" {
		fmt.Fprintf(p.Warnings, "Warning: %s: %s\n", api.Key, why)
	}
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
