// Package text bounds the texts of statuses and events, which users read in "kubectl describe".
package text

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// MaxNote is the API's limit of an event's note in bytes (k8s.io/kubernetes, pkg/apis/core/validation/events.go).
const MaxNote = 1024

// Cut returns a text of at most limit bytes, which ends with "..." where something is missing. It never cuts within a
// character.
func Cut(text string, limit int) string {
	const mark = "..."
	if len(text) <= limit {
		return text
	}
	end := max(0, limit-len(mark))
	for end > 0 && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + mark
}

// OneLine replaces each run of white space by one blank, and cuts.
func OneLine(text string, limit int) string {
	return Cut(strings.ToValidUTF8(strings.Join(strings.Fields(text), " "), "?"), limit)
}

// Join makes one message of several: at most so many, each on one line of at most limit bytes. It says how many it left
// out.
func Join(all []string, most, limit int) string {
	shown := all[:min(len(all), most)]
	parts := make([]string, 0, len(shown)+1)
	for _, text := range shown {
		parts = append(parts, OneLine(text, limit))
	}
	if left := len(all) - len(shown); left > 0 {
		parts = append(parts, fmt.Sprintf("and %d more", left))
	}
	return strings.Join(parts, "; ")
}

// ForTerminal returns a text on one line, without control characters.
func ForTerminal(s string) string {
	return strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f {
			return ' '
		}
		return r
	}, s)), " ")
}
