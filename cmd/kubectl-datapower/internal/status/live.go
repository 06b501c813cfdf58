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

	"github.com/mitchellh/go-wordwrap"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// maxWidth is the width of the live view, unless the terminal is narrower.
const maxWidth = 100

// ANSI sequences that redraw a screen without flicker.
const (
	cursorHome   = "\x1b[H"
	clearLine    = "\x1b[K"
	clearBelow   = "\x1b[J"
	colouredText = "\x1b[%dm%s\x1b[0m"
)

// liveView returns the function that shows each frame of status --watch.
func liveView(o cli.Options) func(Screen, error) {
	var printed []string
	var drawn string
	return func(s Screen, failure error) {
		sections := sectionsOf(s)
		if failure != nil {
			sections = slices.Insert(sections, 0, []line{newLine("Outdated", red, "trying again: "+failure.Error())})
		}
		width, height := cli.TerminalSize(o.Out)
		if width <= 2*labelWidth || height <= 2 {
			printed = printChanges(o.Out, slices.Concat(sections...), printed, o.Clock.Now())
			return
		}
		frame := draw(sections, min(width, maxWidth), height, os.Getenv("NO_COLOR") == "", o.Clock.Now())
		if frame != drawn {
			drawn = frame
			fmt.Fprint(o.Out, cursorHome+frame+clearBelow)
		}
	}
}

// sectionsOf begins with the lines that matter most, because a low terminal loses the last lines.
func sectionsOf(s Screen) [][]line {
	return [][]line{append(serviceLines(s), rolloutLines(s)...), problemLines(s, true), checkLines(s), gatewayLines(s)}
}

// printChanges prints the lines that the previous frame lacked. It returns the lines without their countdowns.
func printChanges(w io.Writer, lines []line, previous []string, now time.Time) (printed []string) {
	for _, l := range lines {
		fact := fmt.Sprint(l.label, l.cells, l.deadline)
		if !slices.Contains(previous, fact) {
			fmt.Fprintln(w, now.Format(time.TimeOnly), l.text("  ", now))
		}
		printed = append(printed, fact)
	}
	return printed
}

// draw returns one screen. It leaves out the last rows if the terminal is too low.
func draw(sections [][]line, width, height int, isColoured bool, now time.Time) string {
	var rows []string
	for _, lines := range slices.DeleteFunc(sections, func(lines []line) bool { return len(lines) == 0 }) {
		for i, text := range align(lines, now) {
			for _, row := range wrap(text, width) {
				if isColoured && lines[i].colour != 0 {
					row = fmt.Sprintf(colouredText, lines[i].colour, row)
				}
				rows = append(rows, row)
			}
		}
		rows = append(rows, "")
	}
	rows = text.First(rows[:len(rows)-1], height-2) // The count and the cursor need a row each.
	return strings.Join(rows, clearLine+"\n") + clearLine + "\n"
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

// wrap breaks a long line between words, and indents its further rows. A command begins a new row, and can be pasted
// even if it needs several rows.
func wrap(line string, width int) []string {
	if len(line) <= width {
		return []string{line}
	}
	const continuation = " \\"
	room := uint(width - labelWidth - len(continuation)) //nolint:gosec // The terminal is wider.
	words, command, hasCommand := strings.Cut(line[labelWidth:], " kubectl ")
	body := wordwrap.WrapString(words, room)
	if hasCommand {
		body += "\n" + strings.ReplaceAll(wordwrap.WrapString("kubectl "+command, room), "\n", continuation+"\n")
	}
	rows, label := strings.Split(body, "\n"), line[:labelWidth]
	for i := range rows {
		rows[i], label = text.Cut(label+rows[i], width), strings.Repeat(" ", labelWidth)
	}
	return rows
}
