// SPDX-License-Identifier: Apache-2.0

// Package command reads and writes the command language of a gateway.
package command

import (
	"iter"
	"slices"
	"strings"
)

// DefaultDomain is the domain that every gateway has.
const DefaultDomain = "default"

// Word is the name or an argument of a command.
type Word struct {
	// Text has no quotes and escapes.
	Text string
	// Start and End are byte offsets in the input. They include the quotes.
	Start, End int
	Quoted     bool
}

// Command is one command of DataPower's command language.
type Command struct {
	// Words is never empty.
	Words []Word
	// Line counts from 1.
	Line int
	// Indented is true when the line begins with white space.
	Indented bool
	// Unclosed is true when the line ends within quotes.
	Unclosed bool
}

// Word returns the text of word i, or "" if there is none.
func (c Command) Word(i int) string {
	if i >= len(c.Words) {
		return ""
	}
	return c.Words[i].Text
}

// Start returns the byte offset of the command in the input.
func (c Command) Start() int { return c.Words[0].Start }

// End returns the byte offset after the command.
func (c Command) End() int { return c.Words[len(c.Words)-1].End }

var (
	escaper   = strings.NewReplacer(`\`, `\\`, `"`, `\"`)
	unescaper = strings.NewReplacer(`\\`, `\`, `\"`, `"`)
)

// Quote returns text as one argument. The language has no escape for control characters: callers must refuse them.
func Quote(text string) string { return `"` + escaper.Replace(text) + `"` }

// All returns the commands of a decoded text. A line end or a semicolon ends a command. A # in place of a command
// begins a comment.
func All(text string) iter.Seq[Command] {
	return func(yield func(Command) bool) {
		offset, number := 0, 0
		// Commands share blocks of words, because an allocation for each command would take most of the time.
		var free []Word
		for line := range strings.Lines(text) {
			number++
			end := offset + len(strings.TrimRight(line, "\r\n"))
			for at := offset; at < end; {
				if cap(free) < usualWords {
					free = make([]Word, 0, min(wordsPerBlock, usualWords+len(text)/usualWordBytes))
				}
				var c Command
				c, at = readCommand(text[:end], at, free)
				c.Words, free = slices.Clip(c.Words), c.Words[len(c.Words):]
				c.Line, c.Indented = number, isBlank(line[0])
				if len(c.Words) > 0 && !yield(c) {
					return
				}
			}
			offset += len(line)
		}
	}
}

const usualWords, wordsPerBlock, usualWordBytes = 4, 128, 16

// readCommand reads from an offset in the last line of text, and appends the words to the empty slice free. It also
// returns the offset of the next command.
func readCommand(text string, at int, free []Word) (c Command, next int) {
	c.Words = free
	for at < len(text) {
		switch {
		case isBlank(text[at]):
			at++
			continue
		case text[at] == ';':
			return c, at + 1
		case text[at] == '#' && len(c.Words) == 0:
			return c, len(text)
		case text[at] == '"':
			word, closed := readQuoted(text, at)
			c.Words, c.Unclosed = append(c.Words, word), !closed
		default:
			end := at
			for end < len(text) && !isBlank(text[end]) && text[end] != ';' && text[end] != '"' {
				end++
			}
			c.Words = append(c.Words, Word{Text: text[at:end], Start: at, End: end})
		}
		at = c.End()
	}
	return c, at
}

func readQuoted(text string, start int) (word Word, closed bool) {
	end := start + 1
	for end < len(text) && text[end] != '"' {
		if text[end] == '\\' {
			end++
		}
		end++
	}
	word = Word{Text: text[start+1 : min(end, len(text))], Start: start, End: min(end+1, len(text)), Quoted: true}
	if strings.Contains(word.Text, `\`) {
		word.Text = unescaper.Replace(word.Text)
	}
	return word, end < len(text)
}

func isBlank(b byte) bool { return b == ' ' || b == '\t' }

// Block returns the commands that configure one object.
func Block(opener string, settings ...string) string {
	return "\n" + opener + "\n  " + strings.Join(settings, "\n  ") + "\nexit\n"
}
