// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"iter"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

// setting is a property of a running object.
type setting struct{ property, value string }

// isAlwaysSaved reports whether a saved file must have the value of a property. It is true for ports, URLs and the
// names of users' objects. The plugin cannot compare other values, because a saved file leaves out defaults.
func (s setting) isAlwaysSaved(isReference bool) bool {
	switch {
	case isReference:
		return s.value != "" && !command.IsFirmwareName(s.value)
	case s.property == "LocalPort", s.property == "RemotePort":
		return !slices.Contains([]string{"", "0", "21", "22", "80", "443", "514", "3000", "4000", "16380"}, s.value)
	}
	return strings.HasPrefix(s.value, "local:") || (s.property == "BackendUrl" && s.value != "")
}

// unsaved returns the objects that the commands do not mention, and the settings that the commands lack.
func (x *index) unsaved(commands string) (objects, settings []string) {
	// missing has the values of the objects of each name that no command has shown so far.
	missing := map[string]map[string]bool{}
	for _, o := range x.objects {
		if missing[o.name] == nil {
			missing[o.name] = map[string]bool{}
		}
		missing[o.name][o.name] = o.name != "default"
		for _, s := range o.settings {
			missing[o.name][s.value] = true
		}
	}
	for words := range blocks(commands) {
		for word := range words {
			removeAll(missing[word], words)
		}
	}
	for _, o := range x.objects {
		isMissing := func(s setting) bool { return missing[o.name][s.value] }
		if missing[o.name][o.name] {
			objects = append(objects, o.class+" "+o.name)
		} else if at := slices.IndexFunc(o.settings, isMissing); at >= 0 {
			settings = append(settings, o.class+" "+o.name+": "+o.settings[at].property)
		}
	}
	return objects, settings
}

// removeAll goes through the smaller set, so that a name in many blocks does not multiply the work.
func removeAll(values, words map[string]bool) {
	smaller := words
	if len(values) < len(words) {
		smaller = values
	}
	for value := range smaller {
		if words[value] {
			delete(values, value)
		}
	}
}

// blocks yields the words of each object of a saved file. All objects of the mode crypto form one block.
func blocks(commands string) iter.Seq[map[string]bool] {
	return func(yield func(map[string]bool) bool) {
		words := map[string]bool{}
		for c := range command.All(commands) {
			for _, word := range c.Words {
				words[word.Text] = true
			}
			if c.Word(0) == "exit" && !c.Indented {
				if !yield(words) {
					return
				}
				words = map[string]bool{}
			}
		}
		yield(words)
	}
}
