package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
)

// figure is one measured number. The label contains its unit.
type figure struct {
	label string
	value float64
}

// column has the figures of one subject.
type column struct {
	subject
	figures []figure
}

func (c column) value(label string) (value float64, found bool) {
	at := slices.IndexFunc(c.figures, func(f figure) bool { return f.label == label })
	if at < 0 {
		return 0, false
	}
	return c.figures[at].value, true
}

// ratio is a column that divides the figures of two subjects.
type ratio struct{ numerator, denominator column }

func ratiosOf(columns []column) (ratios []ratio) {
	for _, a := range columns {
		for _, b := range columns {
			againstFloor := a.program == ours && b.program == bare
			againstStock := a.program == stock && b.String() == ours
			againstEarlier := a.program == b.program && a.commit == "" && b.commit != ""
			if againstFloor || againstStock || againstEarlier {
				ratios = append(ratios, ratio{a, b})
			}
		}
	}
	return ratios
}

// printTable prints the figures for n custom resources as a Markdown table.
func printTable(w io.Writer, n int, columns []column) error {
	t := tabwriter.NewWriter(w, 0, 0, 1, ' ', 0)
	line := func(cells []string) { fmt.Fprintf(t, "| %s\t|\n", strings.Join(cells, "\t| ")) }
	head, ratios := []string{fmt.Sprintf("N = %d", n)}, ratiosOf(columns)
	var labels []string
	for _, c := range columns {
		head = append(head, c.String())
		for _, f := range c.figures {
			if !slices.Contains(labels, f.label) {
				labels = append(labels, f.label)
			}
		}
	}
	for _, r := range ratios {
		head = append(head, r.numerator.String()+" / "+r.denominator.String())
	}
	line(head)
	line(strings.Fields("---" + strings.Repeat(" ---:", len(head)-1)))
	for _, label := range labels {
		line(rowOf(label, columns, ratios))
	}
	fmt.Fprintln(t)
	return t.Flush()
}

// rowOf leaves a cell empty if its subject lacks the figure.
func rowOf(label string, columns []column, ratios []ratio) []string {
	cells := make([]string, 1+len(columns)+len(ratios))
	cells[0] = label
	for i, c := range columns {
		if value, found := c.value(label); found {
			cells[1+i] = fmt.Sprintf("%.1f", value)
		}
	}
	for i, r := range ratios {
		a, _ := r.numerator.value(label)
		if b, _ := r.denominator.value(label); a > 0 && b > 0 {
			cells[1+len(columns)+i] = fmt.Sprintf("%.2f", a/b)
		}
	}
	return cells
}
