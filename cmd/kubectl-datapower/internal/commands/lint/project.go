// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/importer"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// This file finds the files that would not reach the cluster.

// project is a kustomization with its bases.
type project struct {
	layers []manifest.Layer
	// files are those of the domains. listed has the files of the generators by their paths.
	files  []domainfiles.File
	listed map[string]domainfiles.File
}

// fitsLimits reports the files of a kustomization that are too large, and returns true if there is none.
func (l *Linter) fitsLimits(path string) bool {
	oversized := manifest.Oversized(path)
	for _, one := range oversized {
		l.Error(manifest.Position{File: one.File}, finding.Limit, one.Problem)
	}
	return len(oversized) == 0
}

// kustomization is [Linter.Objects] for the objects that a folder builds. It also checks the folder's files.
func (l *Linter) kustomization(folder string, objects []manifest.Object) (checked int) {
	for _, file := range domainfiles.Unlisted(folder) {
		at := manifest.Position{File: file.Path()}
		if file.IsPacked() {
			l.Error(at, RuleOutdatedArchive, "this archive is not applied: "+file.HowToList())
		} else {
			l.warn(at, RuleUnlistedFile, "this file is not applied: "+file.HowToListOrExempt())
		}
	}
	l.project = project{manifest.Layers(folder), domainfiles.Of(folder), domainfiles.Listed(folder)}
	defer func() { l.project = project{} }()
	l.reportUnused(objects)
	if len(objects) > 0 {
		l.reportIdlePatches()
	}
	return l.Objects(objects)
}

// reportIdlePatches warns of the patches that select no service. A component may have patches for several projects.
func (l *Linter) reportIdlePatches() {
	for _, layer := range l.project.layers {
		if layer.IsComponent() {
			continue
		}
		for _, at := range layer.IdlePatches() {
			l.warn(at, RuleDiscardedSetting, "this patch has no effect, because its target selects no service: "+
				"correct the target, and leave out any prefix, suffix, namespace or label that this kustomization adds")
		}
	}
}

// reportUnused reports the generated ConfigMaps that no other object names. An overlay may leave out a ConfigMap of its
// base on purpose, so that is only a note, unless the overlay itself lists a file for that ConfigMap.
func (l *Linter) reportUnused(objects []manifest.Object) {
	specs := specsOf(objects...)
	for _, object := range objects {
		if object.GetKind() != v1beta3.KindConfigMap || strings.Contains(specs, object.GetName()) {
			continue
		}
		isWanted := func(name string) bool { return slices.Contains(strings.FieldsFunc(specs, endsName), name) }
		if slices.ContainsFunc(object.EarlierNames(l.project.layers), isWanted) {
			continue // The finding about the reference has the cause.
		}
		if object.GetLabels()[domainfiles.Label] == "" {
			l.reportUnusedOfOverlay(object)
			continue
		}
		l.reportMergeIntoUnused(object)
		l.note(object.Field(""), RuleUnlistedFile, fmt.Sprintf("no gateway gets the files of ConfigMap %s: "+
			"add the name of its generator to dpApp.config or dpApp.local of a domain", object.GetName()))
	}
}

// reportMergeIntoUnused warns of the files that the linted overlay lists for an unused ConfigMap of the project. For
// example, the overlay's patch has replaced the list of domains, and lacks that ConfigMap.
func (l *Linter) reportMergeIntoUnused(configMap manifest.Object) {
	overlay := l.project.layers[len(l.project.layers)-1]
	data, _ := manifest.Data(configMap.Unstructured) // Invalid data has no keys.
	for _, generator := range overlay.DataGenerators() {
		for _, key := range generator.Keys {
			_, hasKey := data[key.Key]
			if !hasKey || configMap.Key(key.Key, 0).File != key.Path {
				continue
			}
			if file, isListed := l.project.listed[key.Path]; isListed && file.IsMeantForGateways() {
				l.warn(manifest.Position{File: key.Path}, RuleMisplacedFile, fmt.Sprintf(
					"no gateway gets this file, because the service does not name its ConfigMap: add %s to "+
						"dpApp.config or dpApp.local of the domain, also in each patch that sets domains",
					generator.Name))
			}
		}
	}
}

// reportUnusedOfOverlay warns of the files that an overlay lists in a ConfigMap of its own, which nothing uses.
func (l *Linter) reportUnusedOfOverlay(configMap manifest.Object) {
	data, _ := manifest.Data(configMap.Unstructured) // Invalid data has no keys.
	for key := range data {
		at := configMap.Key(key, 0)
		file, isListed := l.project.listed[at.File]
		if !isListed || !file.IsMeantForGateways() {
			continue
		}
		// Without a hash in its name, the ConfigMap may be meant for an object outside of the build.
		if configMap.IsHashed() || file.IsCopy() || file.IsPacked() {
			l.warn(at, RuleMisplacedFile,
				"no gateway gets this file, because no object names its ConfigMap: "+l.howToRelist(at, ""))
		}
	}
}

// specsOf returns a text with all values in the specs of some objects.
func specsOf(objects ...manifest.Object) string {
	var specs strings.Builder
	for _, object := range objects {
		fmt.Fprintln(&specs, object.Object["spec"])
	}
	return specs.String()
}

// endsName reports whether a character separates the values in a text of [specsOf].
func endsName(r rune) bool { return strings.ContainsRune(" \n[]:", r) }

// lintArchives finds edits in a project, or in an overlay with archives, that would not reach the cluster.
func lintArchives(linter *Linter, path string) error {
	if !importer.IsImport(path) && !importer.HasPackedFolder(path) && !isPackingOverlay(path) {
		return nil
	}
	outdated, err := importer.Outdated(path)
	for _, local := range outdated {
		linter.Error(manifest.Position{File: local}, RuleOutdatedArchive,
			"this folder is not packed, or its archives have other files: run "+domainfiles.RepackCommand(path))
	}
	return err
}

// isPackingOverlay reports whether a folder builds on a project, and lists no single file of a folder local.
func isPackingOverlay(folder string) bool {
	layer, _ := manifest.ReadLayer(folder)
	isLocal := func(file string) bool {
		relative, _ := filepath.Rel(folder, file) // An absolute path is outside the folder.
		return strings.Contains(filepath.ToSlash(relative), "/"+domainfiles.Local+"/")
	}
	hasProject := slices.ContainsFunc(manifest.Folders(folder), importer.IsImport)
	return hasProject && !slices.ContainsFunc(layer.Files(), isLocal)
}

// keysAndSize checks a ConfigMap or a Secret as the API server does, also if no service uses the object.
func (l *Linter) keysAndSize(object manifest.Object) {
	hasKeys := object.GetKind() == v1beta3.KindConfigMap || object.GetKind() == v1beta3.KindSecret
	if !hasKeys || object.GetAPIVersion() != "v1" || object.Object["sops"] != nil {
		return
	}
	data, _ := manifest.Data(object.Unstructured) // The check of a service reports an input that cannot be decoded.
	title := object.GetKind() + " " + object.GetName()
	size := 0
	for _, key := range slices.Sorted(maps.Keys(data)) {
		size += len(data[key])
		if manifest.IsValidKey(key) {
			continue
		}
		at := object.Key(key, 0)
		remedy := domainfiles.KeyRule + ", so choose another name"
		source := slices.IndexFunc(l.project.files, func(f domainfiles.File) bool { return f.Path() == at.File })
		isInSubfolder := object.GetKind() == v1beta3.KindConfigMap && strings.Contains(key, "/")
		if isInSubfolder && source >= 0 && !l.project.files[source].IsCommands() {
			remedy = "to keep the subfolder, " + l.project.files[source].HowToKeepPath(key)
		}
		subject := fmt.Sprintf("the key %.260q", key)
		if object.GetKind() == v1beta3.KindSecret { // Kustomize takes a part of a password for a key if = is missing.
			subject = "a key"
		}
		l.Error(at, RuleAdmission, fmt.Sprintf("the API server refuses %s of %s: %s", subject, title, remedy))
	}
	if size > corev1.MaxSecretSize {
		l.Error(object.Field(""), finding.Limit, title+" is larger than 1 MiB: split it")
	}
	l.reportDoubleKeys(object)
}

// reportDoubleKeys reports the keys that are in both data and binaryData. Kustomize builds such a ConfigMap if one file
// replaces another, and only one of the two files is valid UTF-8.
func (l *Linter) reportDoubleKeys(configMap manifest.Object) {
	texts, _ := configMap.Object["data"].(map[string]any)
	binaries, _ := configMap.Object["binaryData"].(map[string]any)
	for key := range binaries {
		if _, isDouble := texts[key]; isDouble {
			l.Error(configMap.Key(key, 0), RuleAdmission, fmt.Sprintf("the API server refuses the key %.260q of "+
				"ConfigMap %s, because the key is in both data and binaryData: save the file as UTF-8",
				key, configMap.GetName()))
		}
	}
}

// withSubfolderAdvice rewords the finding of a missing file that the project has, but that would lose its subfolder.
func (l *Linter) withSubfolderAdvice(f finding.Finding) finding.Finding {
	missing := command.LocalPath(f.Subject.Name)
	isMissing := f.Rule == finding.MissingFile || f.Rule == finding.MissingImport
	if !isMissing || !strings.Contains(missing, "/") {
		return f
	}
	for _, file := range l.project.files {
		for _, name := range []string{missing, missing + ".js", missing + ".json"} { // require adds these extensions.
			if export.Name(file.Domain()) == export.Name(f.Subject.Domain) && file.EndsWith(name) {
				f.Message = fmt.Sprintf("no input has the file %.200q, because a ConfigMap has no subfolders",
					f.Subject.Name)
				f.Remedy = file.HowToKeepPath(name)
				return f
			}
		}
	}
	return f
}
