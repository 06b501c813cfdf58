// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// This file finds an overlay that changes an object under a name which the project lacks, for example after the project
// has renamed the object. DataPower then creates a second object, and the real one keeps the settings of the base.

// referencedClasses open the objects that have an effect only if another object or a script names them.
var referencedClasses = []string{"action", "matching", "rule", "stylepolicy", "wsm-rule", "wsm-stylepolicy"}

// wholeName matches a name that [words] yields as one word.
var wholeName = regexp.MustCompile(`^[\w.-]+$`)

// newObject is an object of one of the [referencedClasses] in an overlay's file.
type newObject struct {
	class, name string
	at          finding.Place
}

func (o newObject) isRule() bool { return o.class == "rule" || o.class == "wsm-rule" }

// callsRules matches a script that can call rules, and an action that takes the name of its rule from a variable.
var callsRules = regexp.MustCompile("[\"'`]multistep[\"'`]|callRule|rule[ \t]+\"?var://")

// mayComputeRuleNames reports whether one of the texts can call a rule whose name is not written out.
func mayComputeRuleNames(texts iter.Seq[[]byte]) bool {
	for text := range texts {
		if callsRules.Match(text) {
			return true
		}
	}
	return false
}

// reportUnusedObjects warns of the objects of overlays whose name occurs nowhere else in a domain. The caller must know
// that the gateway gets no commands from outside of the inputs.
func (l *Linter) reportUnusedObjects(domain v1beta3.Domain, replaced []replacedFile, in *inputs) {
	var objects []newObject
	hasBase := len(replaced) > 0
	for at, data := range in.keysOf(domain.DPApp.Config) {
		if _, isOfOverlay := l.fileOfOverlay(at, in); isOfOverlay {
			objects = append(objects, referencedObjectsIn(at, data)...)
		} else {
			hasBase = true
		}
	}
	// A domain that only an overlay has cannot miss an object of the base.
	if len(objects) == 0 || !hasBase || !in.hasAllFilesOf(domain) {
		return
	}
	unused := withSingleName(objects, in.textsOf(domain, replaced))
	if len(unused) == 0 || in.mayLoadObjects(domain) {
		return
	}
	if mayComputeRuleNames(in.textsOf(domain, nil)) {
		unused = slices.DeleteFunc(unused, newObject.isRule)
	}
	for _, object := range unused[:min(len(unused), finding.MaxListed)] {
		l.warn(in.position(object.at), RuleDiscardedSetting, fmt.Sprintf(
			"%s %.200q has no effect, because it is a new object that no command or script of the domain %s names: "+
				"correct the name, or remove the object", object.class, object.name, domain.Name))
	}
}

func referencedObjectsIn(file finding.Place, data []byte) (objects []newObject) {
	text, _ := textfile.Decode(data) // Assemble reports a file that is not text.
	for s := range command.Objects(text) {
		name := s.Word(1)
		needsReference := s.IsObject && slices.Contains(referencedClasses, s.Word(0))
		if needsReference && wholeName.MatchString(name) && !command.IsFirmwareName(name) {
			objects = append(objects, newObject{class: s.Word(0), name: name, at: file.WithLine(s.Line)})
		}
	}
	return objects
}

// hasAllFilesOf reports whether each ConfigMap of a domain is present and not encrypted.
func (in *inputs) hasAllFilesOf(domain v1beta3.Domain) bool {
	isUnknown := func(name string) bool { return in.content[v1beta3.KindConfigMap][name] == nil }
	return !slices.ContainsFunc(slices.Concat(domain.DPApp.Config, domain.DPApp.Local), isUnknown)
}

// textsOf yields the commands of a domain without their comments, and then the files of local:. It also yields the
// project's replaced files, because an object in an overlay's copy of such a file is not new.
func (in *inputs) textsOf(domain v1beta3.Domain, replaced []replacedFile) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		var texts [][]byte
		for at, data := range in.keysOf(domain.DPApp.Config) {
			texts = append(texts, in.filesOf(at, data)...)
		}
		for _, file := range replaced {
			if text, _ := textfile.Decode(file.data); !file.IsOfOverlay {
				texts = append(texts, []byte(text))
			}
		}
		for _, text := range texts {
			if !yield(withoutComments(text)) {
				return
			}
		}
		for at, data := range in.keysOf(domain.DPApp.Local) {
			if !yield(bytes.Join(in.filesOf(at, data), []byte("\n"))) {
				return
			}
		}
	}
}

func withoutComments(commands []byte) (rest []byte) {
	for line := range bytes.Lines(commands) {
		if !bytes.HasPrefix(bytes.TrimLeft(line, " \t"), []byte("#")) {
			rest = append(rest, line...)
		}
	}
	return rest
}

// withSingleName returns the objects whose name occurs only once in some texts. It reads each text once, and stops when
// it has seen each name twice.
func withSingleName(objects []newObject, texts iter.Seq[[]byte]) []newObject {
	isSeen := map[string]bool{}
	for _, object := range objects {
		isSeen[object.name] = false
	}
	for text := range texts {
		for word := range words(text) {
			switch wasSeen, isWanted := isSeen[string(word)]; {
			case wasSeen:
				delete(isSeen, string(word))
			case isWanted:
				isSeen[string(word)] = true
			}
		}
		if len(isSeen) == 0 {
			return nil
		}
	}
	return slices.DeleteFunc(objects, func(object newObject) bool { return !isSeen[object.name] })
}

// words yields the parts of a text that can be the name of an object.
func words(text []byte) iter.Seq[[]byte] {
	return bytes.FieldsFuncSeq(text, func(r rune) bool {
		isPunctuation := r == '_' || r == '-' || r == '.'
		return !isPunctuation && !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

// loadsObjects reports whether a file has a command that creates objects from other sources.
func loadsObjects(data []byte) bool {
	for c := range command.All(string(data)) {
		name := c.Word(0)
		isImport := name == "import-package" || strings.HasPrefix(name, "import-exec")
		if isImport || name == "exec" || name == "include-config" {
			return true
		}
	}
	return false
}
