// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"io"
	"strings"

	"k8s.io/cli-runtime/pkg/printers"
)

// Table prints an empty line, a header and rows in columns.
func Table(w io.Writer, header string, rows func(row func(...any))) {
	fmt.Fprintln(w)
	Columns(w, header, rows)
}

// cellEscaper escapes the characters that [Printable] keeps, but that would end a cell or a row.
var cellEscaper = strings.NewReplacer("\t", `\t`, "\n", `\n`)

// Columns prints a header and rows in columns, as kubectl does. Each row is one line.
func Columns(w io.Writer, header string, rows func(row func(...any))) {
	table := printers.GetNewTabWriter(Verbatim(w))
	fmt.Fprintln(table, header)
	rows(func(cells ...any) {
		texts := make([]string, len(cells))
		for i, cell := range cells {
			qualified := qualifyFor(w, fmt.Sprint(cell)) // The added flags count for the width of the column.
			texts[i] = cellEscaper.Replace(Printable(qualified))
		}
		fmt.Fprintln(table, strings.Join(texts, "\t"))
	})
	_ = table.Flush() // As with any other message, a failed write does not fail the command.
}
