// SPDX-License-Identifier: Apache-2.0

// Package preview implements the commands plan and render. It computes what the operator would apply if some files were
// applied, with the operator's own charts and values, and changes nothing in the cluster.
package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"

	"helm.sh/helm/v3/pkg/chartutil"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// Previewer has the inputs of a preview.
type Previewer struct {
	Chart *chart.Chart
	Files []manifest.Object
	// Namespace applies to the objects in the files that have none.
	Namespace string
	// Client and Capabilities are nil for a preview without a cluster.
	Client       client.Client
	Capabilities *chartutil.Capabilities
	Warnings     io.Writer

	// site is the operator's present configuration, as far as siteErr has let the plugin read it.
	site    chart.Site
	siteErr error
	// foreignCRD has the result of hasForeignMonitorCRD for each namespace. It is set together with Client.
	foreignCRD *sync.Map
	applyFlags dryrun.Flags
	// newNamespaces are the namespaces that the files of a plan create.
	newNamespaces sets.Set[string]
}

// Change is a resource before and after the files are applied.
type Change struct {
	// Objects are what the chart renders for the resource.
	Objects []*unstructured.Unstructured

	live     *unstructured.Unstructured // nil for a new resource
	resource *unstructured.Unstructured
	// method is how the resource is applied, and assumption is [dryrun.Result.Assumption].
	method     dryrun.Method
	assumption string
	// drifted is [dryrun.Result.Drifted].
	drifted [][]string
	// failure is why the API server does not take the resource.
	failure error
}

// overlay gives the files their namespaces, and returns the cluster with the files applied.
func (p Previewer) overlay() overlay {
	objects := overlay{cluster: p.Client}
	for _, file := range p.Files {
		// As in lint, a Secret or ConfigMap without a namespace is an input of the services in all namespaces.
		if kind := file.GetKind(); kind != v1beta3.KindSecret && kind != v1beta3.KindConfigMap {
			file.SetNamespace(cmp.Or(file.GetNamespace(), p.Namespace, metav1.NamespaceDefault))
		}
		objects.files = append(objects.files, file.Unstructured)
	}
	return objects
}

// Changes returns the changes of all services in the files, and then those of all APIs. If a resource cannot be
// rendered, the other changes are returned together with the error.
func (p Previewer) Changes(ctx context.Context) (_ []Change, failures error) {
	objects := p.overlay()
	admitted, err := p.admit(ctx)
	if err != nil {
		return nil, err
	}
	var services, apis []Change
	withRendered := objects // An API can lead to the Service of a gateway.
	for _, c := range admitted {
		if c.failure == nil && !chart.IsService(c.resource) {
			apis = append(apis, c)
			continue
		} else if c.failure == nil {
			c.Objects, c.failure = p.renderService(ctx, c, objects)
		}
		if c.failure != nil {
			failures = errors.Join(failures, c.failure)
			continue
		}
		use, _, _ := unstructured.NestedString(c.resource.Object, "spec", "license", "use")
		for _, warning := range p.Chart.IgnoredValues(v1beta3.LicenseUse(use)) {
			fmt.Fprintf(p.Warnings, "Warning: %s: %s.\n", c.resource.GetName(), warning)
		}
		services, withRendered.files = append(services, c), slices.Concat(withRendered.files, c.owned())
	}
	if err := p.renderAPIs(ctx, apis, withRendered); err != nil {
		return services, errors.Join(failures, err)
	}
	return append(services, apis...), failures
}

// owned returns the rendered objects with the namespace and the owner that the operator gives them.
func (c Change) owned() (objects []*unstructured.Unstructured) {
	for _, rendered := range c.Objects {
		object := rendered.DeepCopy()
		object.SetNamespace(c.resource.GetNamespace())
		object.SetCreationTimestamp(c.resource.GetCreationTimestamp())
		apply.OwnerOf(c.resource).Label(object)
		objects = append(objects, object)
	}
	return objects
}

func (c Change) cannotBeRendered(cause error) error {
	return fmt.Errorf("%s %s cannot be rendered: %w", c.resource.GetKind(), client.ObjectKeyFromObject(c.resource),
		cause)
}
