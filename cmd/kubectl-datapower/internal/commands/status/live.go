// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	"github.com/mitchellh/go-wordwrap"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// ANSI sequences that redraw a screen without flicker.
const (
	cursorHome   = "\x1b[H"
	clearLine    = "\x1b[K"
	clearBelow   = "\x1b[J"
	colouredText = "\x1b[%dm%s\x1b[0m"
)

// maxTextWidth is the width of the live view, unless the terminal is narrower.
const maxTextWidth = 100

// liveView returns the function that shows each frame of status --watch.
func liveView(o cli.Options) func(Screen, error) {
	var printed []string
	var drawn string
	return func(s Screen, failure error) {
		sections := sectionsOf(s)
		if failure != nil {
			sections = slices.Insert(sections, 0, []line{newLine("Outdated", red, "trying again: "+failure.Error())})
		}
		qualify(sections, o.Target)
		width, height := cli.TerminalSize(o.Out)
		if width <= 2*cli.LabelWidth || height <= 2 {
			printed = printChanges(o.Out, slices.Concat(sections...), printed, o.Clock.Now())
			return
		}
		frame := draw(sections, width, height, os.Getenv("NO_COLOR") == "", o.Clock.Now())
		if frame != drawn {
			drawn = frame
			fmt.Fprint(cli.Verbatim(o.Out), cursorHome+frame+clearBelow)
		}
	}
}

// qualify makes the commands name the cluster. That must happen before the lines are wrapped.
func qualify(sections [][]line, target cli.Target) {
	for _, l := range slices.Concat(sections...) {
		for i := range l.cells {
			l.cells[i] = target.Qualify(l.cells[i])
		}
	}
}

// sectionsOf begins with the lines that matter most, because a low terminal loses the last lines.
func sectionsOf(s Screen) [][]line {
	problems, shown := problemLines(s, true)
	return [][]line{append(serviceLines(s), rolloutLines(s)...), problems, checkLines(s, shown), gatewayLines(s)}
}

// printChanges prints the lines that the previous frame lacked. It returns the lines without their countdowns.
func printChanges(w io.Writer, lines []line, previous []string, now time.Time) (printed []string) {
	for _, l := range lines {
		fact := fmt.Sprint(l.label, l.cells, l.deadline)
		if !slices.Contains(previous, fact) {
			fmt.Fprintln(cli.Verbatim(w), now.Format(time.TimeOnly), cli.Label(l.label)+l.text("  ", now))
		}
		printed = append(printed, fact)
	}
	return printed
}

// draw returns one screen. It leaves out the last rows if the terminal is too low.
func draw(sections [][]line, width, height int, isColoured bool, now time.Time) string {
	var rows []string
	var heights []int // The terminal itself breaks a long word.
	for _, lines := range slices.DeleteFunc(sections, func(lines []line) bool { return len(lines) == 0 }) {
		for i, text := range align(lines, now) {
			for _, row := range wrap(lines[i].label, text, min(width, maxTextWidth)) {
				heights = append(heights, 1+(utf8.RuneCountInString(row)-1)/width)
				if isColoured && lines[i].colour != 0 {
					row = fmt.Sprintf(colouredText, lines[i].colour, row)
				}
				rows = append(rows, row)
			}
		}
		rows = append(rows, "")
		heights = append(heights, 1)
	}
	fitting := 0
	room := height - 2 // The count and the cursor need a row each.
	for fitting < len(rows) && heights[fitting] <= room {
		room -= heights[fitting]
		fitting++
	}
	rows = text.First(rows[:len(rows)-1], fitting)
	return strings.Join(rows, clearLine+"\n") + clearLine + "\n"
}

// wrap breaks a text between words. The first row begins with the label, and the other rows are indented as far.
func wrap(label, text string, width int) (rows []string) {
	wrapped := wordwrap.WrapString(text, uint(width-cli.LabelWidth))
	for row := range strings.SplitSeq(wrapped, "\n") {
		rows = append(rows, cli.Label(label)+row)
		label = ""
	}
	return rows
}

// align returns the texts of lines whose cells form columns.
func align(lines []line, now time.Time) []string {
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, 2, ' ', 0)
	for _, l := range lines {
		fmt.Fprintln(table, l.text("\t", now))
	}
	_ = table.Flush() // A builder does not fail.
	return strings.Split(out.String(), "\n")[:len(lines)]
}
