// SPDX-License-Identifier: Apache-2.0

package domainfiles

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

// maxChoices bounds the alternatives that one advice lists.
const maxChoices = 3

// howToChangeBase returns the steps with which an overlay's file patches the service or replaces a file. It returns ""
// for other files.
func (f File) howToChangeBase() string {
	if f.IsPacked() {
		return f.howToOverride(f.packedPaths())
	}
	if configMaps := slices.DeleteFunc(f.withSameKey(), f.isListedFor); len(configMaps) > 0 {
		return f.howToMerge(configMaps, f.name)
	}
	if originals := f.packedOriginals(); len(originals) > 0 {
		return f.howToReplacePacked(originals)
	}
	switch f.patchType() {
	case manifest.MergePatch:
		return fmt.Sprintf(`add the line "- {path: %s}" to patches in %s`, inFlow(f.name), f.layer.File)
	case manifest.TargetedPatch:
		return fmt.Sprintf(`add the line "- {path: %s, target: {kind: %s}}" to patches in %s`,
			inFlow(f.name), manifest.ServiceKind, f.layer.File)
	}
	return ""
}

// isListedFor reports whether the file's layer already lists the file for a ConfigMap.
func (f File) isListedFor(c configMap) bool {
	isOwn := func(key manifest.KeyFile) bool { return key.Path == f.Path() }
	return slices.ContainsFunc(f.layer.DataGenerators(), func(generator manifest.Generator) bool {
		return generator.Name == c.name && slices.ContainsFunc(generator.Keys, isOwn)
	})
}

// howToMerge returns the step that adds an entry to the files of an inherited ConfigMap. If there are several
// ConfigMaps, the user must choose one.
func (f File) howToMerge(configMaps []configMap, entry string) string {
	var lines []string
	for _, c := range configMaps {
		namespace := ""
		if c.namespace != "" {
			namespace = fmt.Sprintf(", namespace: '%s'", c.namespace)
		}
		lines = append(lines,
			fmt.Sprintf(`"- {name: %s%s, behavior: merge, files: [%s]}"`, c.name, namespace, inFlow(entry)))
	}
	return fmt.Sprintf("add the line %s to configMapGenerator in %s", choices(lines), f.layer.File)
}

// howToReplacePacked returns the steps that pack a copy of a packed file into an archive of the overlay.
func (f File) howToReplacePacked(originals []string) string {
	var targets []string
	for _, original := range originals {
		targets = append(targets, filepath.Join(f.layer.Folder, original))
	}
	steps := "run " + RepackCommand(f.layer.Folder)
	if !slices.Contains(targets, f.Path()) {
		steps = fmt.Sprintf("move %s to %s, and %s", f.Path(), choices(targets), steps)
	}
	domain := File{name: originals[0]}.Domain()
	if _, err := os.Stat(filepath.Join(f.layer.Folder, Folder, domain, Local+".tgz")); err == nil {
		return steps
	}
	return steps + "; then add the line that this command prints"
}

// howToOverride returns the step that lets an overlay's archive replace inherited files. It returns "" if the archive
// has only new paths.
func (f File) howToOverride(paths []string) string {
	var target configMap
	isReplaced := false
	for _, c := range f.layer.configMaps {
		if c.domain != f.Domain() || c.hasCommands {
			continue
		}
		hasPath := func(name string) bool { return slices.Contains(c.keys, name) || slices.Contains(c.packed, name) }
		isReplaced = isReplaced || slices.ContainsFunc(paths, hasPath)
		if len(c.packed) > 0 || len(target.packed) == 0 { // A project lists its archives last.
			target = c
		}
	}
	if !isReplaced {
		return ""
	}
	// The key of an overlay's overlay must differ from the key of its base, and must follow that key.
	level := ""
	if bases := len(manifest.Layers(f.layer.Folder)) - 1; bases > 1 {
		level = strconv.Itoa(bases)
	}
	number := strings.TrimPrefix(path.Base(identity(f.Path())), Local)
	return f.howToMerge([]configMap{target}, gatewayconfig.OverridePrefix+level+number+"="+f.name)
}

// mergeTargets returns the inherited ConfigMaps that can take a new file: the last one of the file's kind in each
// domain. The domain default comes last, because it has no applications.
func (f File) mergeTargets() (targets []configMap) {
	for _, c := range f.layer.configMaps {
		fitsDomain := f.Domain() == "" || f.Domain() == c.domain
		if fitsDomain && c.hasCommands == f.IsCommands() {
			targets = slices.DeleteFunc(targets, func(earlier configMap) bool { return earlier.domain == c.domain })
			targets = append(targets, c)
		}
	}
	if at := slices.IndexFunc(targets, func(c configMap) bool { return c.domain == command.DefaultDomain }); at >= 0 {
		targets = slices.Concat(targets[:at], targets[at+1:], targets[at:at+1])
	}
	return targets
}

func choices(all []string) string {
	if len(all) > maxChoices {
		return fmt.Sprintf("%s (or one of %d similar choices)", strings.Join(all[:maxChoices], " or "),
			len(all)-maxChoices)
	}
	return strings.Join(all, " or ")
}

// inFlow quotes a path if YAML would misread that path between brackets.
func inFlow(name string) string {
	if plainWord.MatchString(strings.ReplaceAll(name, "=", "")) {
		return name
	}
	return "'" + strings.ReplaceAll(name, "'", "''") + "'"
}
