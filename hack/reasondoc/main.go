// SPDX-License-Identifier: Apache-2.0

// Reasondoc writes the manual's page of reasons from the catalogue in internal/reasons. Run it with make generate.
package main

import (
	"cmp"
	_ "embed" // for the page
	"fmt"
	"log"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/reasons"
)

const target = "docs/reference/reasons.md"

//go:embed page.md.tmpl
var page string

// command matches the command at the end of a step.
var command = regexp.MustCompile(`kubectl [^;]+`)

func main() {
	c, err := reasons.Load()
	if err != nil {
		log.Fatalf("read the catalogue of reasons: %v", err)
	}
	tables := strings.NewReplacer(
		"SERVICE\n", table(c, c.Service), "WARNINGS\n", table(c, c.Warnings), "APIS\n", table(c, c.API))
	if err := os.WriteFile(target, []byte(tables.Replace(page)), 0o600); err != nil {
		log.Fatalf("write %s: %v", target, err)
	}
}

func table(c reasons.Catalogue, rows map[string]reasons.Row) string {
	var out strings.Builder
	format := strings.NewReplacer("SELECTOR", datapower.ServiceLabel+"=NAME", reasons.Separator, "<br>")
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		steps := format.Replace(command.ReplaceAllString(c.Text(rows[name]), "`$0`"))
		fmt.Fprintf(&out, "| `%s` | %s | %s |\n", name, rows[name].Meaning, cmp.Or(steps, "-"))
	}
	return out.String()
}
