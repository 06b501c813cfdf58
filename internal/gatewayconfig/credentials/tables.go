// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"slices"
	"strings"
	"unicode"
)

const (
	cellSeparators = ",;\t|"
	cellPadding    = "\"' \ufeff"
)

// secretColumns returns the offset of a table's header if one of its cells is a secret name, and if data follow. The
// header is the first line with several cells. Each line above it is a title, or the header of a single column.
func secretColumns(table string) []int {
	for at := 0; at < len(table); {
		length := strings.IndexAny(table[at:], "\r\n")
		if length < 0 {
			break
		}
		cells := cellsOf(table[at : at+length])
		if slices.ContainsFunc(cells, secretName.MatchString) && hasCells(table[at+length:]) {
			return []int{at}
		}
		if len(cells) > 1 {
			break
		}
		at += length + 1
	}
	return nil
}

// cellsOf returns the cells of a line that are not empty, each as its words with underscores between them.
func cellsOf(line string) (cells []string) {
	isSeparator := func(r rune) bool { return strings.ContainsRune(cellSeparators, r) }
	endsWord := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for cell := range strings.FieldsFuncSeq(line, isSeparator) {
		if words := strings.FieldsFunc(cell, endsWord); len(words) > 0 {
			cells = append(cells, strings.Join(words, "_"))
		}
	}
	return cells
}

func hasCells(lines string) bool {
	return strings.TrimLeft(lines, cellSeparators+cellPadding+"\r\n") != ""
}
