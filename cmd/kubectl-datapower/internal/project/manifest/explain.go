// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/cli-runtime/pkg/resource"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// This file finds the cause of a failed read, where the error of kubectl or Kustomize hides that cause.

// listError is a mistake in a kustomization.
type listError struct {
	Position
	problem string
}

func (e listError) Error() string { return e.problem }

// explain returns a better error than that of kubectl's reader, or nil.
func explain(source string, recursive bool, err error) error {
	if _, isExplained := errors.AsType[listError](err); isExplained {
		return err
	}
	if !IsKustomization(source) {
		if recursive || !hasManifests(source) {
			return KustomizationsBelow(source)
		}
		return nil
	}
	layers := Layers(source)
	for i, layer := range layers {
		if unknown := layer.unknownField(); unknown != nil {
			return unknown
		}
		if literal := layer.misplacedLiteral(); literal != nil {
			return literal
		}
		if missing := layer.missingFile(); missing != nil {
			return missing
		}
		if repeated := layer.repeatedKey(); repeated != nil {
			return repeated
		}
		if wrong := layer.wrongBehavior(layers[:i], err); wrong != nil {
			return wrong
		}
	}
	if strings.Contains(err.Error(), "env source files") {
		return envMistake(layers)
	}
	return nil
}

func hasManifests(folder string) bool {
	entries, _ := os.ReadDir(folder) // A file has no entries.
	return slices.ContainsFunc(entries, func(entry fs.DirEntry) bool {
		return slices.Contains(resource.FileExtensions, filepath.Ext(entry.Name()))
	})
}

// KustomizationsBelow returns an error that names the kustomizations below a folder, or nil if there is none.
func KustomizationsBelow(folder string) error {
	const maxVisited, maxShown = 20_000, 10
	var found []string
	visited := 0
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		visited++
		switch below := filepath.Join(folder, name); {
		case visited > maxVisited:
			return fs.SkipAll
		case err != nil, name == ".", !entry.IsDir():
		case strings.HasPrefix(entry.Name(), "."), entry.Name() == "node_modules":
			return fs.SkipDir
		case IsKustomization(below):
			found = append(found, below)
			return fs.SkipDir
		}
		return nil
	})
	if len(found) == 0 {
		return nil
	}
	return fmt.Errorf("the folder %q is not a kustomization: name a kustomization below that folder instead: %s",
		folder, strings.Join(text.First(found, maxShown), ", "))
}

// unknownFieldError captures the name of the field in an error of the JSON decoder.
var unknownFieldError = regexp.MustCompile(`unknown field "([^"]+)"`)

// unknownField returns an error for a field that Kustomize does not know, such as "behaviour".
func (l Layer) unknownField() error {
	data, _ := os.ReadFile(l.File) // Without the text, no field is unknown.
	err := new(types.Kustomization).Unmarshal(data)
	match := unknownFieldError.FindStringSubmatch(fmt.Sprint(err))
	if match == nil {
		return nil
	}
	return listError{l.positionOf(match[1] + ":"), fmt.Sprintf(
		"%s has the unknown field %q: correct the field's name or indentation", l.File, match[1])}
}

// notAPath matches the entries of a kustomization that are inline YAML, or the URL of a remote base.
var notAPath = regexp.MustCompile(`[\n:]|^(git@|github\.com/)`)

// missingFile returns an error for the first listed file that does not exist.
func (l Layer) missingFile() error {
	files := l.paths(slices.DeleteFunc(l.entries(), notAPath.MatchString))
	for _, generator := range l.DataGenerators() {
		files = append(files, l.filesOf(generator)...)
	}
	for _, file := range files {
		if exists(file) {
			continue
		}
		entry, err := filepath.Rel(l.Folder, file)
		if err != nil {
			entry = file
		}
		entry = filepath.ToSlash(entry)
		return listError{l.positionOf(entry), fmt.Sprintf(
			"%s lists %s, which does not exist: correct the path, or remove the entry", l.File, entry)}
	}
	return nil
}

// repeatedKey returns an error for two files with the same key. Kustomize's error cannot show the key, because a line
// of an env file can become a key too.
func (l Layer) repeatedKey() error {
	for _, generator := range l.DataGenerators() {
		seen := sets.New[string]()
		for _, file := range generator.Keys {
			if seen.Has(file.Key) {
				return listError{l.positionOf(generator.Name), fmt.Sprintf("the generator %s in %s has two files with "+
					"the key %q: rename one file, or list it as KEY=PATH", generator.Name, l.File, file.Key)}
			}
			seen.Insert(file.Key)
		}
	}
	return nil
}

// wrongBehavior returns an error for the generator that Kustomize could not combine with those of the bases.
func (l Layer) wrongBehavior(bases []Layer, cause error) error {
	message := strings.ReplaceAll(cause.Error(), `\`, "") // Kustomize quotes the error of a component.
	for _, generator := range l.DataGenerators() {
		if !strings.Contains(message, fmt.Sprintf("Name:%q", generator.Name)) {
			continue
		}
		names := generatorNames(bases, generator.Kind)
		isInherited := slices.Contains(names, generator.Name)
		changesBase := generator.Behavior == "merge" || generator.Behavior == "replace"
		switch at := l.positionOf(generator.Name); {
		case isInherited && !changesBase:
			return listError{at, fmt.Sprintf(`a base already generates the %s %s: add "behavior: merge" to that `+
				"generator in %s", generator.Kind, generator.Name, l.File)}
		case changesBase && len(names) == 0:
			return listError{at, fmt.Sprintf("%s changes the %s %s, but no base generates a %[2]s: "+
				"move the entry to the right list of generators, or remove the behavior",
				l.File, generator.Kind, generator.Name)}
		case !isInherited && changesBase:
			return listError{at, fmt.Sprintf("%s changes the %s %s, but the bases generate only %q: "+
				"correct the name, or remove the behavior", l.File, generator.Kind, generator.Name, names)}
		}
	}
	return nil
}

func generatorNames(layers []Layer, kind string) (names []string) {
	for _, layer := range layers {
		for _, generator := range layer.DataGenerators() {
			if generator.Kind == kind && !slices.Contains(names, generator.Name) {
				names = append(names, generator.Name)
			}
		}
	}
	return names
}

// positionOf returns the first line of the kustomization that has a word outside of a comment.
func (l Layer) positionOf(word string) Position {
	data, _ := os.ReadFile(l.File) // Without the text, the position has no line.
	content, _ := textfile.Decode(data)
	at := slices.IndexFunc(strings.Split(content, "\n"), func(line string) bool {
		line, _, _ = strings.Cut(line, "#")
		return strings.Contains(line, word)
	})
	return Position{File: l.File, Line: at + 1}
}
