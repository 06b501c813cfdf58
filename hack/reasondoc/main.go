// SPDX-License-Identifier: Apache-2.0

// Reasondoc writes the manual's page of reasons from the catalogue in internal/service/reasons. Run it with make generate.
package main

import (
	_ "embed" // for the page
	"fmt"
	"log"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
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

// table returns one row for each next step, with all reasons that have that step. A list of the reasons that need no
// action follows the table.
func table(c reasons.Catalogue, rows map[string]reasons.Row) string {
	var steps, harmless []string
	groups := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		entry := fmt.Sprintf("`%s`: %s", name, rows[name].Meaning)
		step := c.Text(rows[name])
		if step == "" {
			harmless = append(harmless, entry)
			continue
		}
		if groups[step] == nil {
			steps = append(steps, step)
		}
		groups[step] = append(groups[step], entry)
	}
	var out strings.Builder
	for _, step := range steps {
		fmt.Fprintf(&out, "| %s | %s |\n", strings.Join(groups[step], "<br>"), formatStep(step))
	}
	if len(harmless) > 0 {
		fmt.Fprintf(&out, "\nThese reasons need no action:\n\n- %s\n", strings.Join(harmless, "\n- "))
	}
	return out.String()
}

func formatStep(step string) string {
	format := strings.NewReplacer("SELECTOR", datapower.ServiceLabel+"=NAME", reasons.Separator, "<br>")
	return format.Replace(command.ReplaceAllString(step, "`$0`"))
}
