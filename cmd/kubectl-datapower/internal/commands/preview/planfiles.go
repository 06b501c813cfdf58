// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// readPlanned reads the files of a plan. Each path must have an object, and each object must have a name.
func readPlanned(flags planFlags, stdin io.Reader) ([]manifest.Object, error) {
	all := slices.Clone(flags.built)
	if err := flags.CheckKustomizations(); err != nil {
		return nil, err
	}
	for _, path := range flags.Paths() {
		if slices.Contains(konfig.RecognizedKustomizationFileNames(), filepath.Base(path)) {
			return nil, errKustomization(path)
		}
		objects, err := manifest.Read(manifest.Sources{Files: []string{path}, Recursive: flags.Recursive, Stdin: stdin})
		if err != nil {
			return nil, err
		}
		if len(objects) == 0 {
			return nil, fmt.Errorf("%s has no objects: check the command that has written it", sourceName(path))
		}
		all = append(all, objects...)
	}
	var problems []error
	for _, object := range all {
		problems = append(problems, checkName(object))
	}
	return all, errors.Join(problems...)
}

func errKustomization(path string) error {
	return fmt.Errorf("%s is a kustomization, and no manifest: use -k %s", sourceName(path), filepath.Dir(path))
}

func sourceName(path string) string {
	if path == "-" {
		return "standard input"
	}
	return path
}

func checkName(object manifest.Object) error {
	isHook := object.GetGenerateName() != "" && !chart.IsService(object.Unstructured) // Argo CD creates such objects.
	switch {
	case object.GroupVersionKind().Group == "kustomize.config.k8s.io":
		return errKustomization(object.Field("").File)
	case object.GetName() == "" && !isHook:
		return fmt.Errorf("%s: a %s has no name: set metadata.name",
			sourceName(object.Field("").File), object.GetKind())
	}
	return nil
}

// checkKinds returns an error for each object that may be a misspelt service, input or API.
func (p Previewer) checkKinds() error {
	var problems []error
	for _, object := range p.Files {
		kind := object.GroupVersionKind()
		isOfOurGroup := slices.Contains([]string{datapower.Group, oda.Group, ""}, kind.Group)
		isOurs := isOfOurGroup || strings.HasPrefix(kind.Kind, "DataPower")
		if !isOurs || p.definesKind(kind.Kind) {
			continue
		}
		_, err := p.Client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
		if err != nil && !meta.IsNoMatchError(err) {
			return fmt.Errorf("look up the kind %s: %w", kind.Kind, err)
		}
		// The mapper also knows each kind in lower case, but only ODA really has such kinds.
		isLowerCase := kind.Kind == strings.ToLower(kind.Kind) && kind.Group != oda.Group
		if err != nil || isLowerCase {
			problems = append(problems, fmt.Errorf(
				"%s: %s: the cluster has no kind %s in %s: correct kind and apiVersion, or install the CRD",
				sourceName(object.Field("kind").File), object.GetName(), kind.Kind, object.GetAPIVersion()))
		}
	}
	return errors.Join(problems...)
}

// definesKind reports whether the files have the CRD of a kind.
func (p Previewer) definesKind(kind string) bool {
	return slices.ContainsFunc(p.Files, func(file manifest.Object) bool {
		defined, _, _ := unstructured.NestedString(file.Object, "spec", "names", "kind")
		return file.GetKind() == "CustomResourceDefinition" && defined == kind
	})
}

// hasFile reports whether the files have an object of a kind without a namespace.
func (p Previewer) hasFile(kind, name string) bool {
	return slices.ContainsFunc(p.Files, func(file manifest.Object) bool {
		return file.GetKind() == kind && file.GetName() == name
	})
}

// chartValuesFile returns the operator's ConfigMap of chart values if the files have it, and otherwise nil.
func (p Previewer) chartValuesFile() *unstructured.Unstructured {
	namespace := "" // Unless the operator was found, the ConfigMap may be in any namespace.
	if p.site.IsInstalled {
		namespace = p.site.Namespace()
	}
	file, found := manifest.Find(p.Files, v1beta3.KindConfigMap, namespace, config.ChartValuesConfigMap)
	if !found || isEncrypted(file.Unstructured) {
		return nil
	}
	return file.Unstructured
}

// isEncrypted reports whether SOPS has encrypted an object.
func isEncrypted(file *unstructured.Unstructured) bool { return file.Object["sops"] != nil }
