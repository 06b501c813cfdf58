// SPDX-License-Identifier: Apache-2.0

package guide

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

var (
	codeBlock   = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	fileComment = regexp.MustCompile(`\A# (\S+)\n`)
)

// Section is the part of a page from one second-level heading to the next. The introduction has the page's title.
type Section struct {
	Heading, Text string
	// Blocks leaves out the indented blocks of lists.
	Blocks []Block
}

// Block is a block of code.
type Block struct {
	Language string
	// File is the path that a comment in the first line names, if any. Text does not contain that line.
	File, Text string
}

// Hunk is one replacement of a diff. Before is empty for a new file.
type Hunk struct{ Before, After string }

// Page returns the text of a document, whose path is relative to the repository.
func Page(t testing.TB, document string) string {
	t.Helper()
	text, err := os.ReadFile(env.File(t, document))
	require.NoError(t, err)
	return string(text)
}

// Sections reads a document.
func Sections(t testing.TB, document string) (sections []Section) {
	t.Helper()
	for text := range strings.SplitSeq(Page(t, document), "\n## ") {
		heading, _, _ := strings.Cut(text, "\n")
		section := Section{Heading: strings.TrimPrefix(heading, "# "), Text: text}
		for _, found := range codeBlock.FindAllStringSubmatch(text, -1) {
			block := Block{Language: found[1], Text: found[2]}
			if comment := fileComment.FindStringSubmatch(block.Text); comment != nil {
				block.File = comment[1]
				block.Text = strings.TrimPrefix(block.Text, comment[0])
			}
			section.Blocks = append(section.Blocks, block)
		}
		sections = append(sections, section)
	}
	return sections
}

// FirstBlock returns the text of the first block of code below a heading.
func FirstBlock(t testing.TB, document, heading string) string {
	t.Helper()
	for _, section := range Sections(t, document) {
		if section.Heading == heading && len(section.Blocks) > 0 {
			return section.Blocks[0].Text
		}
	}
	t.Fatalf("%s has no block of code below the heading %q", document, heading)
	return ""
}

// Hunks reads a diff of the manual, in which a line "@@" separates the hunks.
func Hunks(diff string) (hunks []Hunk) {
	for text := range strings.SplitSeq(diff, "@@\n") {
		var before, after strings.Builder
		for line := range strings.Lines(text) {
			if line == "\n" { // Editors remove the space of an empty line of context.
				line = " \n"
			}
			if line[0] != '+' {
				before.WriteString(line[1:])
			}
			if line[0] != '-' {
				after.WriteString(line[1:])
			}
		}
		hunks = append(hunks, Hunk{Before: before.String(), After: after.String()})
	}
	return hunks
}
