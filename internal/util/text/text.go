// Package text bounds the texts of statuses and events, which users read in "kubectl describe".
package text

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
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

// First returns the first entries of a list, followed by one entry that says how many are left out.
func First(all []string, most int) []string {
	if len(all) <= most {
		return all
	}
	return append(slices.Clone(all[:most]), fmt.Sprintf("and %d more", len(all)-most))
}

// Join makes one message of several: at most so many, each on one line of at most limit bytes. It says how many it left
// out.
func Join(all []string, most, limit int) string {
	var parts []string
	for _, text := range First(all, most) {
		parts = append(parts, OneLine(text, limit))
	}
	return strings.Join(parts, "; ")
}

// ForTerminal returns a text on one line, without control characters.
func ForTerminal(s string) string {
	return strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, s)), " ")
}
