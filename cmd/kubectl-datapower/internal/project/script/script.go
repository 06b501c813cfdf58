// SPDX-License-Identifier: Apache-2.0

// Package script edits a file of gateway commands. What is not edited stays byte for byte.
package script

import (
	"cmp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

// Script is a text with pending edits. Commands are addressed by their index.
type Script struct {
	Commands []command.Command

	text  string
	edits []edit
}

type edit struct {
	start, end int
	with       string
}

// Parse reads a text whose lines end with LF.
func Parse(text string) *Script {
	const maxGuess = 1 << 16
	commands := make([]command.Command, 0, min(strings.Count(text, "\n")+1, maxGuess))
	return &Script{text: text, Commands: slices.AppendSeq(commands, command.All(text))}
}

// Name returns the first word of a command, "" if there is no such command.
func (s *Script) Name(i int) string {
	if i < 0 || i >= len(s.Commands) {
		return ""
	}
	return s.Commands[i].Word(0)
}

// beforeObjects are commands after which no object is open.
var beforeObjects = []string{"", "exit", "top", "configure", "config", "co", "exec", "%if%", "%endif%"}

// Object returns the last command of the object that command i opens. The caller knows that a command of this name can open one.
// It returns false for a setting of the same name inside another object.
func (s *Script) Object(i int) (last int, ok bool) {
	if s.Commands[i].Indented || i+1 == len(s.Commands) {
		return i, false
	}
	if s.Commands[i+1].Indented { // as gateways save it
		for last = i + 1; last+1 < len(s.Commands) && s.Commands[last+1].Indented; {
			last++
		}
		if s.Name(last+1) == "exit" {
			last++
		}
		return last, true
	}
	if !slices.Contains(beforeObjects, s.Name(i-1)) && (s.Name(i) != "password-alias" || s.Name(i+1) != "password") {
		return i, false
	}
	return s.Exit(i), true
}

// Exit returns the first exit after command i, or else the last command before top or the end.
func (s *Script) Exit(i int) int {
	for s.Name(i) != "exit" && s.Name(i+1) != "top" && i+1 < len(s.Commands) {
		i++
	}
	return i
}

// Setting returns the first argument of the last command of a name among the commands first to last.
func (s *Script) Setting(first, last int, name string) string {
	for ; last > first; last-- {
		if s.Name(last) == name {
			return s.Commands[last].Word(1)
		}
	}
	return ""
}

func (s *Script) bounds(first, last int) (start, end int) {
	words := s.Commands[last].Words
	return s.Commands[first].Words[0].Start, words[len(words)-1].End
}

// Text returns the commands first to last as they are written.
func (s *Script) Text(first, last int) string {
	start, end := s.bounds(first, last)
	return s.text[start:end]
}

// Replace puts whole lines, or nothing, in place of the commands first to last. An edit inside an earlier range is ignored.
func (s *Script) Replace(first, last int, lines string) {
	start, end := s.bounds(first, last)
	start = len(strings.TrimRight(s.text[:start], " \t"))
	end = len(s.text) - len(strings.TrimPrefix(strings.TrimLeft(s.text[end:], " \t;"), "\n"))
	if start > 0 && s.text[start-1] != '\n' {
		lines = "\n" + lines
	}
	s.edits = append(s.edits, edit{start, end, lines})
}

// String returns the edited text.
func (s *Script) String() string {
	slices.SortStableFunc(s.edits, func(a, b edit) int { return cmp.Compare(a.start, b.start) })
	var out strings.Builder
	done := 0
	for _, e := range s.edits {
		if e.end > done {
			out.WriteString(s.text[done:max(done, e.start)] + e.with)
			done = e.end
		}
	}
	return out.String() + s.text[done:]
}
