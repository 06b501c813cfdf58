// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// scriptName is the name of the script that init writes.
const scriptName = "deploy.sh"

// project is the kustomization on which the deployed folder builds.
type project struct {
	service manifest.Object
	// script is the project's deploy.sh, which need not exist. scriptInGit is its path in its repository, or empty.
	script, scriptInGit string
	// folder is the deployed folder, relative to the script.
	folder string
	// label is the value of [domainfiles.Label] on the project's ConfigMaps. It is empty if they have no such label.
	label string
}

// home returns the folder of the script.
func (p project) home() string { return filepath.Dir(p.script) }

// findProject returns the project of the script, or else the layer that has the service's file.
func findProject(ctx context.Context, r request, built []manifest.Object) (project, error) {
	isOther := func(object manifest.Object) bool { return !chart.IsService(object.Unstructured) }
	services := slices.DeleteFunc(slices.Clone(built), isOther)
	if len(services) != 1 {
		return project{}, fmt.Errorf("%s builds %d DataPowerServices: name a folder that builds exactly one",
			r.folder, len(services))
	}
	p := project{service: services[0]}
	p.script = cmp.Or(r.script, filepath.Join(p.service.Home(), scriptName))
	p.scriptInGit = pathInGit(ctx, p.script)
	p.folder = filepath.ToSlash(relativePath(p.home(), r.folder))

	labelOfScript := labelOf(p.home())
	p.label = cmp.Or(labelOfScript, labelOf(p.service.Home()), onlyLabelIn(built))
	isOfProject := func(object manifest.Object) bool {
		return isConfigMap(object.Unstructured) && object.GetLabels()[domainfiles.Label] == p.label
	}
	hasOwnScript := r.script != "" && labelOfScript != ""
	if hasOwnScript && !slices.ContainsFunc(built, isOfProject) {
		return project{}, fmt.Errorf("%s builds no ConfigMap with the label %s=%s: "+
			"use the deploy.sh of that folder's project", r.folder, domainfiles.Label, p.label)
	}
	return p, nil
}

// labelOf returns the project label that a folder's own generators set.
func labelOf(folder string) string {
	layer, _ := manifest.ReadLayer(folder)
	if layer.GeneratorOptions == nil {
		return ""
	}
	return layer.GeneratorOptions.Labels[domainfiles.Label]
}

// onlyLabelIn returns the project label of the built ConfigMaps, unless they belong to several projects.
func onlyLabelIn(built []manifest.Object) string {
	labels := sets.New[string]()
	for _, object := range built {
		if label := object.GetLabels()[domainfiles.Label]; label != "" && isConfigMap(object.Unstructured) {
			labels.Insert(label)
		}
	}
	if labels.Len() != 1 {
		return ""
	}
	return sets.List(labels)[0]
}

// relativePath returns the path from one folder to another, without symbolic links.
func relativePath(from, to string) string {
	to = manifest.RealPath(to)
	relative, _ := filepath.Rel(manifest.RealPath(from), to) // Only another drive has no relative path.
	return cmp.Or(relative, to)
}
