// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
)

// checkRoots warns if the APIs and VirtualServices among objects close an API for "/".
func (l *Linter) checkRoots(objects []manifest.Object) {
	isRoot := func(o manifest.Object) bool {
		return o.GroupVersionKind().Group == oda.Group && oda.Read(o.Unstructured).Path == "/"
	}
	if !slices.ContainsFunc(objects, isRoot) {
		return
	}
	routing := exposedapi.NewPreview(nil, l.chart.APIs)
	var apis []manifest.Object
	for _, object := range objects {
		object.Unstructured = object.DeepCopy()
		object.SetNamespace(cmp.Or(object.GetNamespace(), metav1.NamespaceDefault))
		dropNulls(object.Object)
		routing.Add(object.Unstructured)
		if object.GroupVersionKind().Group == oda.Group && l.chart.Renders(object.Unstructured) {
			apis = append(apis, object)
		}
	}
	apis = slices.DeleteFunc(apis, func(api manifest.Object) bool { return routing.HasConflict(api.Unstructured) })
	for _, api := range apis {
		isClosed := exposedapi.WhyClosed(api.Unstructured, l.chart.APIs[api.GetKind()]) != ""
		values := map[string]any{"name": api.GetName(), "closed": isClosed}
		rendered, _ := l.chart.Render(api.Unstructured, chart.Cluster{Values: values}) // check reports an error.
		for _, route := range rendered {
			apply.OwnerOf(api.Unstructured).Label(route)
			routing.AddRendered(api.Unstructured, route)
		}
	}
	warnings := routing.RootWarnings()
	for _, api := range apis {
		if why := warnings[oda.Read(api.Unstructured).Key]; why != "" {
			l.warn(api.Field("spec.path"), RuleAdmission, why)
		}
	}
}
