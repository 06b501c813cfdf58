// SPDX-License-Identifier: Apache-2.0

// Ruledoc writes the manual's page of findings from the table finding.Rules. Run it with make generate.
package main

import (
	"cmp"
	_ "embed" // for the page
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

const target = "docs/reference/findings.md"

//go:embed page.md.tmpl
var page string

var effects = map[finding.Effect]string{
	finding.Reported: "reported", finding.LeftToCanary: "left to the canary", finding.Blocked: "blocked",
	finding.Refused: "refused", finding.Invalid: "invalid",
}

func main() {
	var rows strings.Builder
	for _, rule := range finding.Rules {
		if causes[rule.Rule] == "" {
			log.Fatalf("the rule %s has no cause: add it to hack/ruledoc/causes.go", rule.Rule)
		}
		fmt.Fprintf(&rows, "| `%s` | %s | %s | %s | %s |\n",
			rule.Rule, causes[rule.Rule], effects[rule.Effect], rule.Certain, cmp.Or(rule.Doubtful, "-"))
	}
	if err := os.WriteFile(target, []byte(strings.Replace(page, "ROWS\n", rows.String(), 1)), 0o600); err != nil {
		log.Fatalf("write %s: %v", target, err)
	}
}
