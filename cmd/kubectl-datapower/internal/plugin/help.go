// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"strings"

	"github.com/spf13/cobra"
)

// examples has the arguments of the examples for each command that does not set Example itself.
var examples = map[string][]string{
	"": {
		"init shop --accept-license ID   # Start a project.",
		"status -A                       # Find problems.",
		"rollout status shop -w          # Wait for a change.",
	},
	"certs":  {"certs shop", "certs shop --within 30d"},
	"export": {"export shop --domain orders > orders.yaml"},
	"help":   {"help rollout undo"},
	"lint": {
		"lint shop               # Check a project.",
		"lint --strict -k prod   # Fail on warnings too.",
	},
	"logs": {
		"logs shop --since 10m   # Read all gateways.",
		"logs shop-0 --follow    # Follow one pod.",
		"logs shop -c shipper    # Read another container.",
		"logs shop --rejected    # Why did the canary fail?",
	},
	"migrate":              {"migrate shop"},
	"must-gather":          {"must-gather shop --file shop.tar.gz"},
	"must-gather download": {"must-gather download incident"},
	"peering":              {"peering shop"},
	"render": {
		"render -k shop --local   # Print the objects.",
		"render -k shop --diff    # Compare with the cluster.",
	},
	"reset-peering":   {"reset-peering shop"},
	"rollout":         {"rollout status shop --timeout 15m", "rollout undo shop"},
	"rollout accept":  {"rollout accept shop"},
	"rollout history": {"rollout history shop"},
	"rollout pause":   {"rollout pause shop"},
	"rollout abort":   {"rollout abort shop --revision=3"},
	"rollout promote": {"rollout promote shop --revision=3"},
	"rollout restart": {"rollout restart shop"},
	"rollout resume":  {"rollout resume shop"},
	"rollout retry":   {"rollout retry shop"},
	"rollout status": {
		"rollout status shop                 # Show the state.",
		"rollout status shop --timeout 15m   # Wait for the end.",
	},
	"rollout undo": {
		"rollout undo shop", "rollout undo shop --to-revision=previous", "rollout undo shop --to-revision 3",
	},
	"status": {
		"status shop      # Show one service.",
		"status shop -w   # Watch a rollout.",
		"status -A        # List all services, with problems first.",
	},
	"test": {
		"test shop --show-response   # Print the responses too.",
		"test shop -f shop.yaml      # Try requests from a file.",
	},
	"top":     {"top shop --services"},
	"version": {"version"},
	"versions": {
		"versions shop                  # To what can shop upgrade?",
		"versions --use nonproduction   # List all versions.",
	},
}

// The help of a subcommand has globalFlagsLine in place of globalFlagsList, which is a part of Cobra's template.
const (
	globalFlagsList = "Global Flags:\n{{.InheritedFlags.FlagUsages | trimTrailingWhitespaces}}"
	globalFlagsLine = `Use "kubectl datapower --help" for the global flags, such as -n and --context.`
)

// completeHelp gives each command its examples, and lists kubectl's flags only in the help of the root.
func completeHelp(root *cobra.Command) {
	edits := strings.NewReplacer(globalFlagsList, globalFlagsLine, ".FlagUsages ", ".FlagUsagesWrapped 80 ")
	root.SetUsageTemplate(edits.Replace(root.UsageTemplate()))
	root.InitDefaultHelpCmd()
	addExamples(root, "")
}

func addExamples(cmd *cobra.Command, path string) {
	const prefix = "  kubectl datapower "
	if lines, found := examples[path]; found && cmd.Example == "" {
		cmd.Example = prefix + strings.Join(lines, "\n"+prefix)
	}
	for _, child := range cmd.Commands() {
		addExamples(child, strings.TrimSpace(path+" "+child.Name()))
	}
}
