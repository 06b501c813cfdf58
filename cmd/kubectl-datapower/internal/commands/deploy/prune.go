// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// olderVersions returns the live ConfigMaps whose names differ from that of a built one only in Kustomize's hash. Call
// it before the apply, because a ConfigMap that appears later may belong to another deployment.
func olderVersions(live configMaps, built []object) []string {
	names := sets.New[string]()
	stems := sets.New[string]()
	for _, o := range built {
		if stem, isHashed := manifest.CutHash(o.GetName()); isHashed && isConfigMap(o.Unstructured) {
			names.Insert(o.GetName())
			stems.Insert(stem)
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(live)), func(name string) bool {
		stem, isHashed := manifest.CutHash(name)
		isOlderVersion := isHashed && stems.Has(stem) && !names.Has(name)
		return !isOlderVersion
	})
}

// prune deletes the older versions of the folder's ConfigMaps, unless a service names them.
func (d *deployment) prune(ctx context.Context) error {
	if d.target.label == "" {
		fmt.Fprintf(d.Out, "Old ConfigMaps stay, because the project's ConfigMaps share no label %s.\n",
			domainfiles.Label)
	}
	if len(d.outdated) == 0 {
		return nil
	}
	if found, err := d.target.compare(ctx, d.target.objects); err != nil || found.changed != "" {
		reason := "the cluster no longer matches " + d.folder
		if err != nil {
			reason = "the comparison with the cluster has failed: " + err.Error()
		}
		fmt.Fprintf(d.ErrOut, "Warning: the old ConfigMaps stay, because %s.\n", cli.OneLine(reason))
		return nil
	}
	for _, name := range d.outdated {
		// Another deployment can begin to use an old ConfigMap at any time, so each deletion reads the services again.
		isNamed, err := d.target.isNamedByService(ctx, name)
		if err != nil {
			return err
		}
		if isNamed {
			continue
		}
		old := &corev1.ConfigMap{Namespace: d.target.Namespace, Name: name}
		if err := d.target.Objects.Delete(ctx, old); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete ConfigMap %s: %w", name, err)
		}
		fmt.Fprintf(d.Out, "configmap %q deleted\n", name)
	}
	return nil
}

// isNamedByService searches each whole spec, so that it also finds the name in a field that this plugin does not know.
func (t target) isNamedByService(ctx context.Context, name string) (bool, error) {
	services := &unstructured.UnstructuredList{}
	services.SetGroupVersionKind(chart.Kind.GroupVersion().WithKind(chart.Kind.Kind + "List"))
	if err := t.Objects.List(ctx, services, client.InNamespace(t.Namespace)); err != nil {
		return false, fmt.Errorf("list the services: %w", err)
	}
	return slices.ContainsFunc(services.Items, func(service unstructured.Unstructured) bool {
		spec, _ := json.Marshal(service.Object["spec"]) // The spec was JSON before.
		return strings.Contains(string(spec), strconv.Quote(name))
	}), nil
}
