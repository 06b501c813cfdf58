// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"sort"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// source is a file of dpApp.config. One that exceeds a ConfigMap may be split over several keys, at any line.
type source struct {
	// origin is the first key.
	origin
	text   string
	pieces []piece
	// included is true if another file runs it. written is true once it is in the output.
	included, written bool
}

// piece is a key that holds a part of a source.
type piece struct {
	origin
	linesBefore int
}

// at returns the key and the line in it for a line of the text.
func (s *source) at(line int) origin {
	p := s.pieces[sort.Search(len(s.pieces), func(i int) bool { return s.pieces[i].linesBefore >= line })-1]
	return p.withLine(line - p.linesBefore)
}

func (a *assembler) readSources(domain v1beta3.Domain) []*source {
	var keys []origin
	var texts []string
	for _, name := range deref(domain.DPApp).Config {
		o := a.configMap(name)
		if o.absent {
			a.unknown[configArea.path(domain.Name, "")] = true
		} else if len(o.data) == 0 {
			a.warnf(o.origin, RuleInvalidFile, "has no keys: add the commands of domain %s", domain.Name)
		}
		for _, key := range o.keys() {
			data, ok := a.read(o, key)
			if !ok {
				return nil
			}
			text, err := DecodeText(data)
			if err != nil {
				a.errorf(o.withKey(key), RuleInvalidFile, "%v; archives belong in dpApp.local", err)
				a.unknown[configArea.path(domain.Name, "")] = true
			}
			if !a.chargeCommands(o.withKey(key), text) {
				return nil
			}
			keys, texts = append(keys, o.withKey(key)), append(texts, text)
		}
	}
	if len(texts) == 1 && strings.TrimSpace(texts[0]) == "" && !a.failed() {
		a.warnf(keys[0], RuleInvalidFile, "is empty, so domain %s has no commands: add them", domain.Name)
	}
	sources := joinPieces(keys, texts)
	for _, file := range sources {
		a.chargeObjects(file)
	}
	return sources
}

// chargeCommands counts the bytes, the commands and the words of a key.
func (a *assembler) chargeCommands(at origin, text string) bool {
	if !a.charge(at, commandBytesLimit, len(text)) {
		return false
	}
	commands, words := 0, 0
	for c := range Commands(text) {
		commands, words = commands+1, words+len(c.Words)
	}
	return a.charge(at, commandsLimit, commands) && a.charge(at, wordsLimit, words)
}

// chargeObjects counts the names that the linter will remember, and refuses an object with too many settings.
func (a *assembler) chargeObjects(file *source) {
	for s := range statements(file.text) {
		if s.words > maxObjectWords {
			a.overLimit = true
			a.errorf(file.at(s.Line), RuleLimit, "%v of %d words for one object or command: check that exit closes "+
				"the object, or remove settings", ErrLimit, maxObjectWords)
		}
		if definedClass(s) != "" || testedURL(s.Command) != "" {
			a.charge(file.at(s.Line), definitionsLimit, 1)
		}
		if a.stopped() {
			return
		}
	}
}

// joinPieces makes one source of each text and those that continue it.
func joinPieces(keys []origin, texts []string) []*source {
	var sources []*source
	for i := 0; i < len(texts); {
		file := &source{origin: keys[i]}
		var joined []string
		var open nesting
		for lines, more := 0, true; more; {
			text := strings.TrimSuffix(texts[i], "\n")
			file.pieces, joined = append(file.pieces, piece{keys[i], lines}), append(joined, text)
			lines += strings.Count(text, "\n") + 1
			i++
			more = i < len(texts) && open.after(text).closedBy(texts[i])
		}
		joined[len(joined)-1] = texts[i-1]
		file.text = strings.Join(joined, "\n")
		sources = append(sources, file)
	}
	return sources
}

// nesting is what commands have left open, judged by the indentation of a saved file. It indents settings, but not the
// conditions in the mode crypto, nor the objects within these.
type nesting struct {
	object, crypto bool
	conditions     int
}

func (n *nesting) after(text string) *nesting {
	for c := range Commands(text) {
		n.follow(c)
	}
	return n
}

func (n *nesting) follow(c Command) {
	switch name := c.Word(0); {
	case name == "%if%":
		n.conditions++
	case name == "%endif%":
		n.conditions = max(0, n.conditions-1)
	case c.Indented, name == "%else%":
	case name == "exit":
		n.object, n.crypto = false, n.crypto && n.object
	case name == "crypto", name == "top":
		n.object, n.crypto = false, name == "crypto"
	default:
		n.object = !isBoundary(c)
	}
}

// closedBy reports whether a text closes something that it did not open, and that is open in n.
func (n *nesting) closedBy(text string) bool {
	var own nesting
	inObject := n.object
	for c := range Commands(text) {
		switch name := c.Word(0); {
		case name == "top", *n == nesting{}:
			return false
		case name == "%endif%" && own.conditions == 0 && n.conditions > 0:
			return true
		case c.Indented:
		case name == "exit" && !own.object && !own.crypto:
			return inObject || n.crypto
		default:
			inObject = false
		}
		own.follow(c)
	}
	return false
}
