// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// This file finds the settings that are lost because one layer replaces the file of another layer. An overlay may
// replace a file of the project on purpose, so only the files of overlays and components count.

// replacedFile is a file of commands that a layer lists, but that the build does not have.
type replacedFile struct {
	manifest.GeneratedFile
	// at is the key that the file would have.
	at   finding.Place
	data []byte
}

// replacedFiles returns the files of a domain that later layers have replaced.
func (in *inputs) replacedFiles(domain v1beta3.Domain) (replaced []replacedFile) {
	for _, name := range domain.DPApp.Config {
		at := finding.Place{Kind: v1beta3.KindConfigMap, Name: name}
		configMap, isKnown := in.source(at)
		if !isKnown {
			continue
		}
		for _, file := range configMap.History() {
			at.Key = file.Key
			built, hasKey := in.content[at.Kind][name][file.Key]
			if !hasKey && file.DroppedBy == nil {
				continue // A patch has removed the key on purpose.
			}
			data, err := os.ReadFile(file.Path)
			if err == nil && !bytes.Equal(data, built) {
				replaced = append(replaced, replacedFile{GeneratedFile: file, at: at, data: data})
			}
		}
	}
	return replaced
}

// reportReplaced warns of each replaced file of an overlay or a component that has a setting which no later file makes.
func (l *Linter) reportReplaced(domain v1beta3.Domain, replaced []replacedFile, in *inputs) {
	for _, file := range replaced {
		if !file.IsOfOverlay {
			continue
		}
		lost := lostSettings(file.data, in.filesAfter(file, domain))
		if len(lost) == 0 {
			continue
		}
		loss := fmt.Sprintf("%s, so %s in line %d is lost", file.Path, lost[0].title(), lost[0].at.Line)
		if file.DroppedBy != nil {
			l.warn(manifest.Position{File: file.DroppedBy.File}, RuleDiscardedSetting, fmt.Sprintf(
				`"behavior: replace" drops %s: use "behavior: merge", or make the setting again`, loss))
			continue
		}
		folder, depth := in.layerOf(file.at)
		l.warn(in.position(file.at), RuleDiscardedSetting, fmt.Sprintf(
			"this file replaces %s: use the name %s, so that both files run, or make the setting again",
			loss, layerFileAfter(file.Key, folder, depth)))
	}
}

func (s setting) title() string {
	if s.object == "" {
		return fmt.Sprintf("the command %.100s", s.name)
	}
	return fmt.Sprintf("the setting %.100s of %.200s", s.name, s.object)
}

// filesAfter returns the files of a domain that run in the place of a replaced file or later, or that belong to a more
// specific layer.
func (in *inputs) filesAfter(file replacedFile, domain v1beta3.Domain) (files [][]byte) {
	configMap, _ := in.source(file.at)
	depth := configMap.DepthOf(file.Layer)
	runsLater := false
	for at, data := range in.keysOf(domain.DPApp.Config) {
		takesPlace := at.Key == file.Key || file.DroppedBy != nil
		runsLater = runsLater || (at.Name == file.at.Name && takesPlace)
		if runsLater || in.depth(at) > depth {
			files = append(files, in.filesOf(at, data)...)
		}
	}
	return files
}

// lostSettings returns the settings of a file that none of the later files makes, with any value. The first result
// belongs to an object, if any result does.
func lostSettings(file []byte, later [][]byte) []setting {
	if slices.ContainsFunc(later, loadsObjects) {
		return nil
	}
	made := madeSettings{settings: map[[2]string]bool{}, names: map[string]bool{}, unindented: map[[2]string]bool{}}
	for _, data := range later {
		made.add(data)
	}
	return slices.DeleteFunc(settingsIn(file), made.has)
}

// madeSettings has the settings of some files. Without indentation, the object of a command is not certain. Such a
// command therefore counts for every object.
type madeSettings struct {
	// settings has pairs of object and name, and names has the names of all commands.
	settings map[[2]string]bool
	names    map[string]bool
	// unindented has pairs of name and value.
	unindented map[[2]string]bool
}

func (m madeSettings) add(text []byte) {
	for _, s := range settingsIn(text) {
		m.settings[[2]string{s.object, s.name}] = true
	}
	for c := range command.All(string(text)) {
		s := newSetting("", c, finding.Place{}).asEntry()
		m.names[s.name] = true
		if !c.Indented {
			m.unindented[[2]string{s.name, s.value}] = true
		}
	}
}

func (m madeSettings) has(s setting) bool {
	if s.object == "" {
		return m.names[s.name]
	}
	list, _, _ := strings.Cut(s.name, " ") // "no" without an entry empties a list on purpose.
	isMade := m.settings[[2]string{s.object, s.name}] || m.settings[[2]string{s.object, list}]
	mayBeMade := m.settings[[2]string{"", s.name}] || m.unindented[[2]string{s.name, s.value}]
	return isMade || mayBeMade
}

// noSettings are the commands that only choose a mode or a condition, or that leave the configuration as it is.
var noSettings = []string{
	"top", "co", "config", "configure", "crypto", "exit", "reset", "switch", "write", "echo",
	"%if%", "%else%", "%endif%",
}

// settingsIn returns the settings of a file's objects by their lines, and then the other commands, without an object.
func settingsIn(data []byte) (settings []setting) {
	text, _ := textfile.Decode(data) // A file that is not text has no commands.
	isOfObject := map[int]bool{}
	objects := objectsOfText(text)
	for _, byName := range objects {
		for _, entries := range byName {
			settings = append(settings, entries...)
		}
	}
	slices.SortFunc(settings, func(a, b setting) int {
		return cmp.Or(a.at.Line-b.at.Line, cmp.Compare(a.name, b.name))
	})
	for _, s := range settings {
		isOfObject[s.at.Line] = true
	}
	for c := range command.All(text) {
		s := newSetting("", c, finding.Place{Line: c.Line})
		_, opensObject := objects[objectOf(c)]
		if !opensObject && !isOfObject[c.Line] && !slices.Contains(noSettings, s.name) {
			settings = append(settings, s)
		}
	}
	for i, s := range settings {
		settings[i] = s.asEntry()
	}
	return settings
}

// listCommand describes a command that adds an entry to a list.
type listCommand struct {
	// identifying is the number of arguments that identify the entry. Any further arguments are its value.
	identifying int
	ignoresCase bool
}

// listCommands has only commands that set no single value in any common class.
var listCommands = map[string]listCommand{
	"allow": {1, true}, "deny": {1, true}, // an address range
	"inject": {2, true}, "suppress": {2, true}, // a direction and the name of a header
	"name-server": {1, true}, "search-domain": {1, true}, "static-host": {1, true},
	"front-protocol": {1, false}, "visible-domain": {1, false},
}

// asEntry makes each entry of a list a setting of its own. "no" before the command names the same entry.
func (s setting) asEntry() setting {
	parts := strings.Fields(strings.TrimPrefix(s.name+" "+s.value, "no "))
	if len(parts) == 0 || s.value == "off" {
		return s
	}
	list, isList := listCommands[parts[0]]
	if !isList || len(parts) <= list.identifying {
		return s
	}
	s.name = strings.Join(parts[:1+list.identifying], " ")
	if list.ignoresCase {
		s.name = strings.ToLower(s.name)
	}
	return s
}
