// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"sort"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// source is a file of dpApp.config. One that exceeds a ConfigMap may be split over several keys, at any line.
type source struct {
	// Place is the first key.
	finding.Place
	text   string
	pieces []piece
	// included is true if another file runs it. written is true once it is in the output.
	included, written bool
}

// piece is a key that holds a part of a source.
type piece struct {
	finding.Place
	linesBefore int
}

// at returns the key and the line in it for a line of the text.
func (s *source) at(line int) finding.Place {
	p := s.pieces[sort.Search(len(s.pieces), func(i int) bool { return s.pieces[i].linesBefore >= line })-1]
	return p.WithLine(line - p.linesBefore)
}

func (a *assembler) readSources(domain v1beta3.Domain) []*source {
	var keys []finding.Place
	var texts []string
	for _, name := range deref(domain.DPApp).Config {
		o := a.configMap(name)
		if o.absent {
			a.Unknown[filetree.Config.Path(domain.Name, "")] = true
		} else if len(o.data) == 0 {
			a.Warnf(o.Place, finding.InvalidFile, "has no keys: add the commands of domain %s", domain.Name)
		}
		for _, key := range o.keys() {
			data, ok := a.read(o, key)
			if !ok {
				return nil
			}
			text, err := textfile.Decode(data)
			if err != nil {
				a.Errorf(o.WithKey(key), finding.InvalidFile, "%v; archives belong in dpApp.local", err)
				a.Unknown[filetree.Config.Path(domain.Name, "")] = true
			}
			if !a.chargeCommands(o.WithKey(key), text) {
				return nil
			}
			keys, texts = append(keys, o.WithKey(key)), append(texts, text)
		}
	}
	if len(texts) == 1 && strings.TrimSpace(texts[0]) == "" && !a.Failed() {
		a.Warnf(keys[0], finding.InvalidFile, "is empty, so domain %s has no commands: add them", domain.Name)
	}
	sources := joinPieces(keys, texts)
	for _, file := range sources {
		a.chargeObjects(file)
	}
	return sources
}

// chargeCommands counts the bytes, the commands and the words of a key.
func (a *assembler) chargeCommands(at finding.Place, text string) bool {
	if !a.charge(at, commandBytesLimit, len(text)) {
		return false
	}
	commands, words := 0, 0
	for c := range command.All(text) {
		commands, words = commands+1, words+len(c.Words)
	}
	return a.charge(at, commandsLimit, commands) && a.charge(at, wordsLimit, words)
}

// chargeObjects counts the names that the linter will remember, and refuses an object with too many settings.
func (a *assembler) chargeObjects(file *source) {
	for s := range command.Statements(file.text) {
		if s.WordCount > command.MaxObjectWords {
			a.overLimit = true
			a.Errorf(file.at(s.Line), finding.Limit, "%v of %d words for one object or command: check that exit "+
				"closes the object, or remove settings", archive.ErrLimit, command.MaxObjectWords)
		}
		if lint.Remembers(s) {
			a.charge(file.at(s.Line), definitionsLimit, 1)
		}
		if a.stopped() {
			return
		}
	}
}

// joinPieces makes one source of each text and those that continue it.
func joinPieces(keys []finding.Place, texts []string) []*source {
	var sources []*source
	for i := 0; i < len(texts); {
		file := &source{Place: keys[i]}
		var joined []string
		var open command.Nesting
		for lines, more := 0, true; more; {
			text := strings.TrimSuffix(texts[i], "\n")
			file.pieces, joined = append(file.pieces, piece{keys[i], lines}), append(joined, text)
			lines += strings.Count(text, "\n") + 1
			i++
			more = i < len(texts) && open.After(text).ClosedBy(texts[i])
		}
		joined[len(joined)-1] = texts[i-1]
		file.text = strings.Join(joined, "\n")
		sources = append(sources, file)
	}
	return sources
}
